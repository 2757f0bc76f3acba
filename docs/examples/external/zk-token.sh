#!/bin/sh
# Prints the options of `fencegate write` for a ZooKeeper lock node, if that node holds its lock.
# Usage: zk-token.sh SERVER NODE [ROOT]    ROOT holds the issuer's record. Default: /fencegate
set -eu
fail() { echo "zk-token.sh: $1" >&2; exit 1; }
[ $# -ge 2 ] || fail "usage: zk-token.sh SERVER NODE [ROOT]"
server=$1 node=$2 root=${3:-/fencegate}
# Without -waitforconnection, zkCli.sh may print its connection event in the middle of a line of the reply.
zk() { zkCli.sh -server "$server" -waitforconnection "$@"; }

# Read the issuer before the lock node, so that a former holder cannot pick up a new offset.
reply=$(zk get -s "$root/issuer") || fail "cannot read $root/issuer; create it in zkCli.sh with: create $root/issuer NAME"
# zkCli.sh also prints its log. The value is the line before the first field of the stat.
record=$(printf '%s\n' "$reply" | awk '/^cZxid = / { print value; exit } !/^$|^WATCHER::|^WatchedEvent / { value = $0 }' | tr -d '[:space:]')
case $record in
    *+*) offset=$(printf %s "${record#*+}" | sed 's/^0*\(.\)/\1/') ;;
    *) offset=0 ;;
esac
case $offset in '' | *[!0-9]*) fail "$root/issuer must be NAME or NAME+OFFSET" ;; esac

reply=$(zk stat "$node") || fail "cannot read $node; the lock may be lost"
zxid=$(printf '%s\n' "$reply" | sed -n 's/^cZxid = \(0x[0-9a-f]*\)$/\1/p')
[ -n "$zxid" ] || fail "zkCli.sh printed no cZxid for $node"

# The node with the lowest sequence number holds the lock.
reply=$(zk ls "${node%/*}") || fail "cannot list ${node%/*}"
lowest=$(printf '%s\n' "$reply" | grep '^\[.*\]$' | grep -o 'lock-[0-9]\{10\}' | sort | head -n 1)
[ "$lowest" = "lock-${node##*lock-}" ] || fail "$node does not hold the lock"
echo "--issuer zookeeper:${record%%+*} --token $((zxid + offset))"
