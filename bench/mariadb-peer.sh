#!/usr/bin/env bash
# Runs a durable MariaDB on loopback for `polarj bench compare`. See docs/operators/BENCHMARKING.md.
set -euo pipefail
PATH=$PATH:/usr/sbin

fail() {
  echo "$*" >&2
  exit 1
}

usage="usage: $0 start DIRECTORY [PORT [MARIADBD_OPTION...]] | stop DIRECTORY"
[ $# -ge 2 ] || fail "$usage"
directory=$(realpath -m -- "$2")
port=${3:-3310}

for program in mariadbd mariadb-install-db mariadb-admin; do
  command -v "$program" >/dev/null ||
    fail "$program is missing. On Debian: apt-get install mariadb-server-core mariadb-client"
done

admin() {
  mariadb-admin --no-defaults --socket="$directory/socket" --user=root "$@"
}

start() {
  local common=(--no-defaults --user="$(id -un)" --datadir="$directory/data")
  if admin ping &>/dev/null; then
    fail "MariaDB is already running in $directory"
  fi
  mkdir -p "$directory"
  if [ ! -d "$directory/data/mysql" ]; then
    mariadb-install-db "${common[@]}" --auth-root-authentication-method=normal --skip-test-db \
      &>"$directory/log" || fail "Cannot create the data directory. See $directory/log"
  fi
  nohup mariadbd "${common[@]}" --socket="$directory/socket" --pid-file="$directory/pid" \
    --bind-address=127.0.0.1 --port="$port" --skip-name-resolve --max-connections=500 \
    --character-set-server=utf8mb4 --skip-log-bin --query-cache-size=0 \
    --innodb-flush-log-at-trx-commit=1 --innodb-doublewrite=1 --innodb-flush-method=O_DIRECT \
    --innodb-buffer-pool-size=512M --innodb-log-file-size=512M \
    --innodb-io-capacity=2000 --innodb-io-capacity-max=4000 \
    "$@" </dev/null &>>"$directory/log" &
  until admin ping &>/dev/null; do
    kill -0 $! 2>/dev/null || fail "MariaDB did not start. See $directory/log"
    sleep 0.2
  done
  echo "jdbc:mariadb://127.0.0.1:$port/bench"
}

case $1 in
  start) start "${@:4}" ;;
  stop) admin shutdown ;;
  *) fail "$usage" ;;
esac
