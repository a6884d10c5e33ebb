#!/usr/bin/env bash
# Measures the cost of a flashback window: sysbench's oltp_write_only without and with it, and an
# indexed lookup of a row now and ten versions ago.
#   [ROWS=250000] [THREADS=16] [TIME=60] [ROUNDS=2] [WINDOW=3600] [PORT=25500] bench/flashback.sh DIR
# The cluster uses a temporary directory in DIR. Needs mysql and sysbench on the PATH.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
[ $# -eq 1 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
polarj=${POLARJ:-$home/bin/polarj}
port=${PORT:-25500}
work=$(mktemp -d "$(realpath "$1")/flashback.XXXXXX")
trap '"$polarj" down --data "$work/polarj" >/dev/null; rm -rf "$work"' EXIT

sql() { mysql --no-defaults -h127.0.0.1 -P"$port" -uroot -Ne "$1"; }
bench() { sysbench "$1" --mysql-host=127.0.0.1 --mysql-port="$port" --mysql-user=root "${@:2}"; }
writes() {
  bench oltp_write_only --tables=4 --table-size="${ROWS:-250000}" --threads="${THREADS:-16}" \
    --time="${TIME:-60}" "$1"
}
report() { grep 'transactions:' | xargs echo "$1"; }

"$polarj" up --data "$work/polarj" --port "$port" --detach >/dev/null
sql "CREATE DATABASE sbtest"
writes prepare >/dev/null
writes run | report warm-up
for _ in $(seq "${ROUNDS:-2}"); do
  sql "SET PERSIST polarj_flashback_window = 0"
  until [ "$(sql "SHOW GLOBAL STATUS LIKE 'Polarj_purge_backlog'" | cut -f2)" = 0 ]; do sleep 1; done
  writes run | report "without a window"
  sql "SET PERSIST polarj_flashback_window = ${WINDOW:-3600}"
  writes run | report "with a window"
done

sql "UPDATE sbtest.sbtest1 SET k = -1 WHERE id = 1"
past=$(sql "SELECT NOW(6)")
for version in $(seq 10); do sql "UPDATE sbtest.sbtest1 SET c = '$version' WHERE id = 1"; done
cat >"$work/lookup.lua" <<'LUA'
function thread_init() connection = sysbench.sql.driver():connect() end
function event() connection:query(os.getenv("QUERY")) end
LUA
for _ in warm-up measured; do
  for clause in "" "AS OF TIMESTAMP '$past'"; do
    QUERY="SELECT c FROM sbtest1 $clause WHERE k = -1" bench "$work/lookup.lua" --time=10 run |
      report "lookup ${clause:-now}"
  done
done
