#!/usr/bin/env bash
# Plots each second of oltp_write_only on a new one-process cluster, beside what may slow it down.
#   bench/dips.sh DIRECTORY [HOME]
# HOME is the build to measure, by default this one. DIRECTORY gets seconds.txt, summary.txt and
# plot.svg. Needs sysbench, curl and gnuplot.
# Environment, with defaults: ROWS=400000 TIME=300 WARMUP=60 PORT=3406.
set -euo pipefail
shopt -s inherit_errexit
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bench/cluster-functions"
[ $# -ge 1 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
directory=$(realpath -m -- "$1") build=$(realpath "${2:-$home}") port=${PORT:-3406}
data=$directory/data time=${TIME:-300} warmup=${WARMUP:-60}
[[ "$time $warmup" =~ ^[1-9][0-9]*\ [1-9][0-9]*$ ]] && [ "$time" -gt "$warmup" ] ||
  { echo "TIME and WARMUP must be positive integers, and TIME must be the larger." >&2; exit 2; }
[ ! -e "$data" ] || { echo "$data exists. Stop the server that uses it, and delete it." >&2; exit 1; }
mkdir -p "$directory"
rm -f "$directory"/{seconds.txt,summary.txt,plot.svg}

load=(sysbench oltp_write_only --mysql-host=127.0.0.1 --mysql-port="$port" --mysql-user=root
  --mysql-db=bench --tables=4 --table-size=$((${ROWS:-400000} / 4)) --rand-type=uniform)

# Totals: µs of time and of the client's CPU time, bytes of files and of disk checkpoints, flushed
# pages, ms of GC pauses and steal, and the machine's disk writes and their ms.
counters() {
  awk -v now="$(date +%s%6N)" '{ ns += $1 } END { printf "%.0f %.0f ", now, ns / 1000 }' \
    "/proc/$client"/task/*/schedstat
  curl -fsS --max-time 30 "http://127.0.0.1:$((port + 181))/metrics" | awk '
    /^polarj_db_volume_used_bytes/ { used = $2 }
    /^polarj_disk_written_bytes.*"checkpoints"/ { checkpoints += $NF }
    /^polarj_db_innodb_buffer_pool_pages_flushed/ { pages += $2 }
    END { printf "%.0f %.0f %d ", used, checkpoints, pages }'
  awk '/ Pause / { ms += $NF } END { printf "%d ", ms }' "$data.gc"
  awk '$1 == "cpu" { printf "%d ", 10 * $9 }' /proc/stat
  awk '{ writes += $8; ms += $11 } END { printf "%.0f %.0f", writes, ms }' /proc/diskstats
}

# Prints the rate and the totals of each second. The client has no time limit, so that its threads
# still exist for the last sample.
sample() {
  local reports second=0 label rate totals
  exec {reports}< <(exec "${load[@]}" --threads=16 --time=0 --report-interval=1 run)
  client=$!
  trap '[ ! -e "/proc/$client" ] || kill "$client"' EXIT
  while [ "$second" -lt "$time" ]; do
    read -r -t 60 -u "$reports" _ _ _ _ _ label rate _ ||
      { echo "sysbench stopped reporting after $second seconds." >&2; exit 1; }
    [ "$label" = tps: ] || continue
    totals=$(counters)
    echo "$((++second)) $rate $totals"
  done
}

prepare_caches "$build" "$directory/caches"
trap 'remove_cluster "$build" "$data"' EXIT
JAVA_TOOL_OPTIONS="\"-Xlog:gc:file=$data.gc::filecount=0\"" \
  start_cluster "$build" "$directory/caches" "$data" "$port"
"$build/bin/polarj" sql --data "$data" -e 'CREATE DATABASE bench' >/dev/null
"${load[@]}" --threads=4 prepare >/dev/null
sample |
  awk 'NR == 1 {
      print "second rate elapsed_us client_us file_bytes checkpoint_bytes pages gc_ms steal_ms",
        "writes write_ms"
    }
    NR > 1 {
      printf "%d %d", $1, $2
      for (i = 3; i <= NF; i++) printf " %.0f", ($i > last[i] ? $i - last[i] : 0)
      print ""
    }
    { split($0, last) }' >"$directory/seconds.txt"

cd "$directory"
gnuplot -e "warmup = $warmup" "$home/bench/dips.gnuplot" >plot.svg
cat summary.txt
