#!/usr/bin/env bash
# Measures a move from MySQL: the initial copy, compared with mydumper and myloader into a second
# MySQL, and then the lag while sysbench's oltp_write_only runs on the source.
#   [ROWS=250000] [THREADS=16] [WARMUP=15] [TIME=30] [PORT=25400] bench/binlog.sh DIR
# ROWS is the size of each of four tables. The servers use a temporary directory in DIR, and ports
# from PORT on. Needs MySQL 8.4's mysqld and mysql, sysbench, mydumper and myloader on the PATH.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
[ $# -eq 1 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
polarj=${POLARJ:-$home/bin/polarj}
rows=${ROWS:-250000} warmup=${WARMUP:-15} time=${TIME:-30}
source=${PORT:-25400}
second=$((source + 1)) cluster=$((source + 10))
work=$(mktemp -d "$(realpath "$1")/binlog.XXXXXX")
servers=()

stop() {
  [ ! -d "$work/polarj" ] || "$polarj" down --data "$work/polarj" >/dev/null || true
  kill -9 "${servers[@]}" 2>/dev/null || true
  wait 2>/dev/null
  rm -rf "$work"
}
trap stop EXIT

sql() { mysql --no-defaults -h127.0.0.1 -P"$1" -uroot --ssl-mode=DISABLED -Ne "$2"; }
millis() { echo $(($(date +%s%N) / 1000000)); }

timed() {
  local begun
  begun=$(millis)
  "${@:2}" >"$work/out" 2>&1 || { cat "$work/out"; exit 1; }
  echo "$1: $(($(millis) - begun)) ms"
}

start_mysql() {
  local server=(mysqld --no-defaults --user="$(id -un)" --datadir="$work/$1" --log-error="$work/$1.log")
  "${server[@]}" --initialize-insecure
  "${server[@]}" --port="$1" --bind-address=127.0.0.1 --socket=s --mysqlx=OFF --performance-schema=OFF \
    --innodb-buffer-pool-size=512M --innodb-redo-log-capacity=512M "${@:2}" &
  servers+=($!)
  until grep -q "ready for connections" "$work/$1.log"; do
    kill -0 $! && sleep 0.1
  done
}

load() {
  sysbench oltp_write_only --mysql-host=127.0.0.1 --mysql-port="$source" --mysql-user=root \
    --tables=4 --table-size="$rows" "$@"
}

start_mysql "$source" --log-bin=binlog --server-id=101 --gtid-mode=ON --enforce-gtid-consistency=ON
start_mysql "$second" --skip-log-bin
sql "$source" "CREATE DATABASE sbtest"
load --threads=4 prepare >/dev/null
sql "$source" "ANALYZE TABLE sbtest.sbtest1, sbtest.sbtest2, sbtest.sbtest3, sbtest.sbtest4" >/dev/null

timed mydumper mydumper -h 127.0.0.1 -P "$source" -u root -B sbtest -t 4 -o "$work/dump"
timed myloader myloader -h 127.0.0.1 -P "$second" -u root -t 4 -d "$work/dump"
sql "$second" SHUTDOWN
wait "${servers[1]}"

"$polarj" up --data "$work/polarj" --port "$cluster" --detach >/dev/null
timed "polarj migrate" "$polarj" migrate --host 127.0.0.1 --port "$cluster" \
  --from "mysql://root@127.0.0.1:$source" --databases sbtest --no-accounts
grep '^copied .* s$' "$work/out"

# A sample is the time until PolarJ has everything that the source had committed at its start.
load --threads="${THREADS:-16}" --time=$((warmup + time)) run >"$work/load" &
sleep "$warmup"
while kill -0 $! 2>/dev/null; do
  executed=$(sql "$source" "SELECT @@gtid_executed")
  begun=$(millis)
  sql "$cluster" "DO WAIT_FOR_EXECUTED_GTID_SET('$executed', 120)"
  echo $(($(millis) - begun)) >>"$work/lags"
  sleep 0.5
done
wait $!
grep 'transactions:' "$work/load" | xargs echo source
sort -n "$work/lags" |
  awk '{ t[NR] = $1 } END { printf "lag: median %d ms, maximum %d ms, %d samples\n", t[int((NR + 1) / 2)], t[NR], NR }'
"$polarj" migrate verify --host 127.0.0.1 --port "$cluster" | tail -1
