#!/usr/bin/env bash
# Measures the time from a commit's acknowledgement until a read on another node returns its row,
# while sysbench's oltp_write_only runs on the primary.
#   [THREADS=16] [WARMUP=60] [TIME=30] bench/lag.sh PRIMARY_PORT READER_PORT...
# The servers must admit root on 127.0.0.1. The script creates and drops the database lag_bench.
set -euo pipefail
[ $# -ge 2 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
primary=$1 warmup=${WARMUP:-60} time=${TIME:-30}
shift

sql() { mariadb --no-defaults --skip-ssl -h127.0.0.1 -P"$primary" -uroot -e "$1"; }
bench=(sysbench --mysql-host=127.0.0.1 --mysql-user=root --mysql-db=lag_bench)
load=("${bench[@]}" oltp_write_only --mysql-port="$primary" --tables=4 --table-size=100000 --rand-type=uniform)

sql 'CREATE DATABASE lag_bench'
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill; rm -r "$work"; sql "DROP DATABASE lag_bench"' EXIT
sql 'CREATE TABLE lag_bench.probe (id INT PRIMARY KEY, n INT); INSERT INTO lag_bench.probe VALUES (1, 0)'

# sysbench opens its connections to the listed ports in turn.
cat >"$work/probe.lua" <<'LUA'
local ffi = require("ffi")
ffi.cdef([[
  struct probe_time { long seconds, nanos; };
  int clock_gettime(int, struct probe_time *);
  int usleep(int);
]])
local CLOCK_MONOTONIC = 1

local function millis()
  local now = ffi.new("struct probe_time")
  ffi.C.clock_gettime(CLOCK_MONOTONIC, now)
  return tonumber(now.seconds) * 1e3 + tonumber(now.nanos) / 1e6
end

local function read(connection) return tonumber(connection:query_row("SELECT n FROM probe WHERE id = 1")) end

function thread_init()
  writer, reader = sysbench.sql.driver():connect(), sysbench.sql.driver():connect()
  n, lags = read(writer), {}
end

function event()
  n = n + 1
  writer:query("UPDATE probe SET n = " .. n .. " WHERE id = 1")
  local acknowledged = millis()
  while read(reader) < n do ffi.C.usleep(200) end
  table.insert(lags, millis() - acknowledged)
  ffi.C.usleep(20000)
end

function thread_done()
  table.sort(lags)
  print(string.format("median %.2f ms, p99 %.2f ms, %d samples",
    lags[math.ceil(#lags / 2)], lags[math.ceil(#lags * 0.99)], #lags))
end
LUA

"${load[@]}" --threads=2 prepare >/dev/null
"${load[@]}" --threads="${THREADS:-16}" --time=$((warmup + $# * time + 1)) run >"$work/load" &
sleep "$warmup"
for reader; do
  printf 'port %s: ' "$reader"
  "${bench[@]}" "$work/probe.lua" --mysql-port="$primary,$reader" --time="$time" --verbosity=1 run
done
wait $!
grep 'transactions:' "$work/load" | xargs
