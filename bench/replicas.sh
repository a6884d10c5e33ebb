#!/usr/bin/env bash
# Measures what replicas cost the primary: its CPU time, without the JIT compilers, under a fixed rate
# of sysbench's oltp_write_only. It uses a new cluster with separate processes.
#   bench/replicas.sh DIRECTORY [REPLICAS...]
# The default counts are 15, 8 and 1, in falling order. A reader on each replica keeps it from idling,
# which would reduce its announcements. Environment, with defaults: RATE=300 WARMUP=90 TIME=30
# PORT=23406 POLARJ_HOME=(this checkout) CACHES=DIRECTORY/caches. Needs jq.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
[ $# -ge 1 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
# shellcheck source=bench/cluster-functions
. "$bench/cluster-functions"
mkdir -p "$1"
home=${POLARJ_HOME:-$bench/..} data=$(realpath "$1")/replicas port=${PORT:-23406}
caches=${CACHES:-$(realpath "$1")/caches} rate=${RATE:-300} time=${TIME:-30}
shift
counts=("${@:-15 8 1}")
read -ra counts <<<"${counts[*]}"
[ ! -e "$data" ] || { echo "$data exists; remove it" >&2; exit 1; }
settings+=('replica.buffer.pool.size = 64M' 'proxy = off')
trap 'jobs -p | xargs -r kill; remove_cluster "$home" "$data"' EXIT

polarj() { "$home/bin/polarj" "$@" --data "$data"; }
sql() { mariadb --no-defaults --skip-ssl -h127.0.0.1 -P"$port" -uroot -Nse "$1"; }
load=(sysbench --mysql-host=127.0.0.1 --mysql-user=root --mysql-db=bench --tables=4 --table-size=25000
  --rand-type=uniform)

sample() { # prints commits and CPU ticks
  sql "SHOW GLOBAL STATUS LIKE 'Handler_commit'" | cut -f2
  { grep -hs ' (C[12] Compiler' "/proc/$primary"/task/*/stat || true; } |
    awk -v all="$(awk '{ print $14 + $15 }' "/proc/$primary/stat")" '{ all -= $15 + $16 } END { print all }'
}

measure() { # REPLICAS
  local ports reader writer before after
  ports=$(seq -s, $((port + 1)) $((port + $1)))
  "${load[@]}" oltp_point_select --mysql-port="$ports" --threads="$1" --rate=$((20 * $1)) --time=0 run >/dev/null &
  reader=$!
  # A load that outlived its step would make up for the commits that it had missed.
  "${load[@]}" oltp_write_only --mysql-port="$port" --threads=16 --rate="$rate" --time=0 run >/dev/null &
  writer=$!
  sleep 10
  mapfile -t before < <(sample)
  sleep "$time"
  mapfile -t after < <(sample)
  kill "$reader" "$writer"
  awk -v replicas="$1" -v time="$time" -v hz="$(getconf CLK_TCK)" -v commits=$((after[0] - before[0])) \
    -v ticks=$((after[1] - before[1])) 'BEGIN {
    printf "%d replicas: %d commits per second, %d us each\n", replicas, commits / time, ticks / hz * 1e6 / commits }'
}

prepare_caches "$home" "$caches"
start_cluster "$home" "$caches" "$data" "$port" --processes --readers "${counts[0]}"
primary=$(polarj status --json | jq -e '.nodes[] | select(.role == "primary").pid')
sql 'CREATE DATABASE bench'
"${load[@]}" oltp_write_only --mysql-port="$port" prepare >/dev/null
# At full speed, the JIT compiler finishes sooner.
"${load[@]}" oltp_write_only --mysql-port="$port" --threads=16 --time="${WARMUP:-90}" run >/dev/null
running=${counts[0]}
for count in "${counts[@]}"; do
  for (( ; running > count; running--)); do polarj reader remove "replica-$running" >/dev/null; done
  measure "$count"
done
