#!/bin/sh
# Prints the options of `fencegate write` for the lock that `etcdctl lock` holds for this process.
# Usage: etcd-token.sh [ROOT]    ROOT holds the issuer's record. Default: /fencegate
set -eu
fail() { echo "etcd-token.sh: $1" >&2; exit 1; }
key=${ETCD_LOCK_KEY:?run this script under etcdctl lock}
root=${1:-/fencegate}

# Read the issuer before the lock key, so that a former holder cannot pick up a new offset.
record=$(etcdctl get --print-value-only -- "$root/issuer")
record=$(printf %s "$record" | tr -d '[:space:]')
case $record in
    '') fail "$root/issuer does not exist; create it with: etcdctl put $root/issuer NAME" ;;
    *+*) offset=$(printf %s "${record#*+}" | sed 's/^0*\(.\)/\1/') ;;
    *) offset=0 ;;
esac
case $offset in '' | *[!0-9]*) fail "$root/issuer must be NAME or NAME+OFFSET" ;; esac

fields=$(etcdctl get --write-out fields -- "$key")
revision=$(printf '%s\n' "$fields" | sed -n 's/^"CreateRevision" : //p')
[ -n "$revision" ] || fail "the lock is lost: $key does not exist"
echo "--issuer etcd:${record%%+*} --token $((revision + offset))"
