# Shared by the record scripts of each release's folder, which source it. Their first argument is the release's directory.
# shellcheck shell=bash
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
programs=$here/../../src/test/java/io/fencegate/verification/upgrade
release=$(cd "$1" && pwd)
work=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT
export FENCEGATE_CACHE=$work/cache LC_ALL=C.UTF-8 PATH=$release/bin:$PATH

begin() { mkdir "$work/$1" && cd "$work/$1"; }

# The rest runs an unpacked distribution on the current directory.
up() {
  fencegate up --dir . --set journal.segment.length=1m --set fences.capacity="${fences:-4}" "$@" &
  until [ -f endpoints.properties ]; do kill -0 $!; sleep 0.1; done
}
down() { kill $! && wait $!; }
call() { fencegate "$@" --dir . --set client.label=recorder; }
write() { call write "$1" --ticket "$(cat "$1.ticket")"; }
hold() { call acquire "$1" --ttl 24h >"$1.ticket"; }
store() { tar czSf "$here/$1.tar.gz" --owner=0 --group=0 --exclude=run --exclude='*.lnk' "${@:2}"; }
run_java() { java "@$release/tuning/jvm/required.args" -cp "$release/lib/*" "$@"; }

# Takes a snapshot of the cluster in the given folders. Only the leader takes the request.
snapshot() {
  for node in $(find "$@" -name cluster-mark.dat -printf '%h\n'); do
    run_java io.aeron.cluster.ClusterTool "$node" snapshot && return
  done
  return 1
}

# A resource with records, a deleted one, and idle ones, of which the table of four has to reclaim some.
churn() {
  hold "kept-$1" && seq 3 | write "kept-$1"
  hold "deleted-$1" && echo gone | write "deleted-$1"
  call delete "deleted-$1" --ticket "$(cat "deleted-$1.ticket")"
  for name in "idle-$1-"{a,b,c}; do hold "$name" && write "$name" </dev/null; done
}

# Starts the two proxies of ReleasedProxyTest, and sets the array "ports".
start_proxies() {
  begin proxy
  export FENCEGATE_CLIENT_TIMEOUT=50s
  echo secret-of-root | fencegate credentials users add root --stdin
  echo secret-of-guest | fencegate credentials users add guest --stdin --prefix guest/
  up --nodes 1 --set={sequencer,gateway}.credentials.file=users --set=sequencer.operator=root \
    --set=client.label=recorder --set=proxy.listen=127.0.0.1:0 --set=proxy.login.required=true >0.out
  fencegate proxy --dir . --listen 127.0.0.1:0 --set=proxy.connections=1 >1.out &
  until grep -q READY 0.out && grep -q READY 1.out; do kill -0 $!; sleep 0.1; done
  mapfile -t ports < <(sed -nE 's/.*proxy\.listen=[^ ]*:([0-9]+).*/\1/p' 0.out 1.out)
}

# The rest records hosts of "fencegate server", once 1da1b4e5/Commands.java is compiled into the work directory.
commands() { run_java -cp "$release/lib/*:$work" Commands "$@"; }
calls() { commands --config cluster.properties; }

# A lease of each fate, a rule, and bookmarks in the middle of a log and in a history that is then deleted.
round() {
  cat <<END
acquire held-$1 --ttl 24h >held-$1.ticket
write held-$1 --ticket @held-$1.ticket <1,2
read held-$1 --bookmark-file held-$1.bookmark
write held-$1 --ticket @held-$1.ticket --atomic <3,4
acquire deleted-$1 --ttl 24h >deleted-$1.ticket
write deleted-$1 --ticket @deleted-$1.ticket <gone
read deleted-$1 --bookmark-file deleted-$1.bookmark
delete deleted-$1 --ticket @deleted-$1.ticket
acquire fenced-$1 --ttl 24h >fenced-$1.ticket
revoke fenced-$1
acquire fenced-$1 --ttl 24h >successor-$1.ticket
write fenced-$1 --ticket @successor-$1.ticket <successor
sequencer access allow $2 $3 acquire watch
END
}

# Joins what the commands in the array "queries" have printed, from the given index on.
outputs_from() { for i in $(seq "$1" $((${#queries[@]} - 1))); do echo "\$ ${queries[i]}" && cat "$i.json"; done >outputs.txt; }
