#!/usr/bin/env bash
# Measures the latency of one client's commits, alone and beside a bulk load on another server.
#   bench/neighbour.sh PORT NAME=LOAD_PORT...
# Each round has a quiet turn, and a turn per load. Load another instance of the same pool, and as a
# control an instance of a second cluster on tmpfs, which shares only the processors. The servers must
# admit root on 127.0.0.1. The script creates and drops the database neighbour_bench on each.
# Environment, with defaults: ROUNDS=3 TIME=10 WARMUP=30 THREADS=4.
set -euo pipefail
[ $# -ge 2 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
port=$1 time=${TIME:-10} warmup=${WARMUP:-30}
shift
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill; rm -r "$work"' EXIT

sql() { mariadb --no-defaults --skip-ssl -h127.0.0.1 -P"$1" -uroot -e "$2"; }
create() { sql "$1" 'DROP DATABASE IF EXISTS neighbour_bench; CREATE DATABASE neighbour_bench'; }
bench=(sysbench --mysql-host=127.0.0.1 --mysql-user=root --mysql-db=neighbour_bench)

cat >"$work/probe.lua" <<'LUA'
sysbench.cmdline.options = {pause = {"Microseconds between commits", 2000}}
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

function thread_init() connection, times = sysbench.sql.driver():connect(), {} end

function event()
  local begun = millis()
  connection:query("UPDATE probe SET n = n + 1 WHERE id = 1")
  table.insert(times, millis() - begun)
  ffi.C.usleep(sysbench.opt.pause)
end

function thread_done()
  table.sort(times)
  print(string.format("median %.2f ms, p99 %.2f ms, longest %.0f ms, %d commits",
    times[math.ceil(#times / 2)], times[math.ceil(#times * 0.99)], times[#times], #times))
end
LUA

# Each statement inserts 1 MiB. Long rows make it cheap for the processors, and hard for the storage.
cat >"$work/load.lua" <<'LUA'
function thread_init(id)
  connection = sysbench.sql.driver():connect()
  connection:query("CREATE TABLE t" .. id .. " (id BIGINT AUTO_INCREMENT PRIMARY KEY, v VARBINARY(2048))")
  connection:query("SET @v = CONCAT(RANDOM_BYTES(1024), RANDOM_BYTES(1024))")
  insert = "INSERT INTO t" .. id .. " (v) SELECT @v FROM source"
end

function event() connection:query(insert) end
LUA

probe() { "${bench[@]}" "$work/probe.lua" --mysql-port="$port" --verbosity=1 "$@" run; }

beside() { # LOAD_PORT SECONDS
  create "$1"
  sql "$1" "USE neighbour_bench; CREATE TABLE source (id INT PRIMARY KEY);
    INSERT INTO source VALUES $(seq -s, -f '(%g)' 512)"
  "${bench[@]}" "$work/load.lua" --mysql-port="$1" --threads="${THREADS:-4}" --time=$(($2 + 1)) run >"$work/load" &
  sleep 1
  probe --time="$2" | tr -d '\n'
  wait $! || { tail "$work/load" >&2; exit 1; }
  awk '/transactions:/ { printf "; load %.1f MiB/s\n", substr($3, 2) }' "$work/load"
  sql "$1" 'DROP DATABASE neighbour_bench'
  sleep 2
}

create "$port"
sql "$port" 'USE neighbour_bench; CREATE TABLE probe (id INT PRIMARY KEY, n INT); INSERT INTO probe VALUES (1, 0)'
if [ "$warmup" -gt 0 ]; then
  for load; do beside "${load#*=}" "$warmup" >/dev/null; done
  probe --time="$warmup" --pause=0 >/dev/null
fi
for _ in $(seq "${ROUNDS:-3}"); do
  printf 'quiet: '
  probe --time="$time"
  for load; do
    printf '%s: ' "${load%=*}"
    beside "${load#*=}" "$time"
  done
done
sql "$port" 'DROP DATABASE neighbour_bench'
