# Sourced by the CI scripts: a PostgreSQL server for the examples.

# The directory of PostgreSQL's server programs, which Debian keeps off the path.
postgres_bin() {
  local initdb
  for initdb in /usr/lib/postgresql/*/bin/initdb; do
    if [ -x "$initdb" ]; then
      dirname "$initdb"
      return
    fi
  done
}

# Runs a command beside a PostgreSQL server of its own, on a free loopback port. The server refuses to run as root.
with_postgres() (
  bin=$(postgres_bin)
  data=$(mktemp -d)
  as=()
  if [ "$(id -u)" = 0 ]; then
    chown nobody "$data"
    as=(setpriv --reuid=nobody --regid=nogroup --clear-groups)
  fi
  trap '(cd / && "${as[@]}" "$bin/pg_ctl" -s -D "$data" -m immediate stop); rm -rf "$data"' EXIT
  (cd / && "${as[@]}" "$bin/initdb" -D "$data" -U test -A trust --no-sync >/dev/null)
  for port in $(shuf -i 10000-11999 -n 5); do
    if (cd / && "${as[@]}" "$bin/pg_ctl" -s -w -D "$data" -l "$data/log" -o "-h 127.0.0.1 -p $port -k $data" start); then
      POSTGRES_URL="jdbc:postgresql://127.0.0.1:$port/postgres?user=test" "$@"
      return
    fi
  done
  cat "$data/log"
  return 1
)
