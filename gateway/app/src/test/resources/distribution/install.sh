# Installs, uses, removes and purges the package of $1 with dpkg, as root, in a throw-away copy of this machine: an
# overlay in a mount namespace of its own, with its changes in memory. $2 is an empty folder, and $3 a JDK. Exits with
# 77 where the copy cannot be made.
set -eu
mount -t tmpfs -o size=512m none "$2" || exit 77
mkdir "$2/changes" "$2/work" "$2/root"
mount -t overlay overlay -o "lowerdir=/,upperdir=$2/changes,workdir=$2/work" "$2/root" || exit 77
mount --rbind /dev "$2/root/dev" || exit 77
mount -t proc proc "$2/root/proc" || exit 77
mkdir -p "$2/root/tmp"
cp "$1" "$2/root/tmp/fencegate.deb"
cat >"$2/root/tmp/inside.sh" <<'INSIDE'
set -eu
PATH=/usr/sbin:/usr/bin:/sbin:/bin
export PATH FENCEGATE_CACHE= JAVA_HOME="$1"
cd /
dpkg -i /tmp/fencegate.deb >/dev/null
echo "user: $(getent passwd fencegate | cut -d: -f1,6)"
stat -c '%U:%G %a %n' /var/lib/fencegate /etc/fencegate/seal.key /usr/lib/systemd/system/fencegate-gateway.service
fencegate --help | head -n 1 | cut -c1-16
fencegate gateway --print-config --config /etc/fencegate/fencegate.properties 2>/dev/null | grep -o '^seal.key.file=[^ ]*'
# An upgrade checks the Java of the units, not that of the shell.
mkdir -p /tmp/old/bin
cat >/tmp/old/bin/java <<'OLD'
#!/bin/sh
echo 'openjdk version "21.0.1"' >&2
OLD
chmod +x /tmp/old/bin/java
echo JAVA_HOME=/tmp/old >>/etc/fencegate/environment
dpkg -i /tmp/fencegate.deb 2>&1 | grep -o '^fencegate: [^;]*'
echo "refused: $(dpkg-query --show --showformat '${Status}' fencegate)"
echo "JAVA_HOME=\"$JAVA_HOME\"" >>/etc/fencegate/environment
dpkg -i /tmp/fencegate.deb >/dev/null && echo upgraded
# A stand-in for systemd with one node running, and a policy that protects the driver and the gateway.
mkdir -p /run/systemd/system /tmp/mock
cat >/tmp/mock/systemctl <<'MOCK'
#!/bin/sh
case $1 in
    list-units) echo 'fencegate-sequencer@1.service loaded active running' ;;
    daemon-reload) ;;
    *) echo "systemctl $*" ;;
esac
MOCK
printf '#!/bin/sh\ncase $1 in *@1.service) ;; *) exit 101 ;; esac\n' >/usr/sbin/policy-rc.d
chmod +x /tmp/mock/systemctl /usr/sbin/policy-rc.d
PATH=/tmp/mock:$PATH /var/lib/dpkg/info/fencegate.postinst configure 0.0.1 2>/dev/null
PATH=/tmp/mock:$PATH /var/lib/dpkg/info/fencegate.prerm remove 2>/dev/null
rmdir /run/systemd/system
echo '# mine' >>/etc/fencegate/fencegate.properties
dpkg -r fencegate >/dev/null
echo "removed, kept: $(echo /etc/fencegate/*) $(echo /usr/lib/fencegate* /usr/bin/fencegate*)"
dpkg -i /tmp/fencegate.deb >/dev/null
tail -n 1 /etc/fencegate/fencegate.properties
install -o fencegate -g fencegate -m 600 /etc/passwd /var/lib/fencegate/data
install -o fencegate -g fencegate -m 600 /etc/passwd /etc/fencegate/credentials
kept() { stat -c '%u:%g %a' /var/lib/fencegate/data /etc/fencegate/seal.key /etc/fencegate/credentials; cat /etc/fencegate/seal.key; id fencegate; }
before=$(kept)
dpkg -P fencegate 2>&1 | grep '^fencegate: kept'
echo "purged, kept: $(echo /etc/fencegate/* /var/lib/fencegate/*)"
dpkg -i /tmp/fencegate.deb 2>&1 | sed -n 's/^fencegate: before you start.*, run: //p' | sh
tail -n 1 /etc/fencegate/fencegate.properties
[ "$(kept)" != "$before" ] || echo "installed again, with the same data, key and owner"
dpkg -P fencegate 2>&1 | sed -n 's/^fencegate: to delete.*, run: //p' >/tmp/delete.sh
sh /tmp/delete.sh >/dev/null 2>&1
getent passwd fencegate || echo "deleted, no user"
INSIDE
chroot "$2/root" sh /tmp/inside.sh "$3"
# Prints what the package has left. The machine's own files, such as a checkout under /var, are not among the changes.
cd "$2/changes"
find etc usr var -name '*fencegate*' ! -path 'var/log/*' ! -path 'var/cache/debconf/*'
