#!/usr/bin/env bash
# Measures and prints the README's table: PolarJ beside Galera, MariaDB and DuckDB. It takes 60 to 100
# minutes, and skips the parts that DIRECTORY already has.
#   bench/readme.sh DIRECTORY DUCKDB_DRIVER
# Environment, with defaults: LARGE_ROWS=10000000 SCALE=1, and that of bench/headline.sh.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bench/cluster-functions"
[ $# = 2 ] && [ -f "$2" ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
directory=$(realpath -m -- "$1") driver=$(realpath "$2")
export CACHES=${CACHES:-$directory/caches} PORT=${PORT:-3406}
mkdir -p "$directory"

once() { # PART COMMAND...
  if [ ! -f "$directory/$1.done" ]; then
    "${@:2}"
    touch "$directory/$1.done"
  fi
}

tpch() (
  data=$directory/tpch-data
  trap 'remove_cluster "$home" "$data"; rm -f "$directory"/tpch.duckdb*' EXIT
  prepare_caches "$home" "$CACHES"
  settings+=('buffer.pool.size = 3G')
  start_cluster "$home" "$CACHES" "$data" "$PORT" --readers 0
  "$home/bin/polarj" bench compare "polarj=jdbc:mariadb://127.0.0.1:$PORT/bench" \
    "duckdb=jdbc:duckdb:$directory/tpch.duckdb" --duckdb-driver "$driver" --reuse --workloads tpch \
    --scale "${SCALE:-1}" --warmup 35 --report "$directory/tpch.html" >"$directory/tpch.md"
)

for server in mariadb galera processes; do
  once "small-$server" env WORKLOADS='write_only read_write point_select tpcc' \
    "$home/bench/headline.sh" "$directory/small" "$server"
  once "large-$server" env WORKLOADS=write_only ROWS="${LARGE_ROWS:-10000000}" \
    "$home/bench/headline.sh" "$directory/large" "$server"
done >"$directory/progress"
once tpch tpch

cell() { # REPORT COLUMN PATTERN: of the last matching row
  grep -E "^\| $3" "$directory/$1" | tail -1 | cut -d'|' -f$(($2 + 1)) | tr -d ' ,'
}
small() { cell small/report.md 4 "oltp_$1 .*\| $2 "; }
large() { cell large/report.md 4 "oltp_$1 .*\| $2 "; }
tpmc() { cell "small/$1-$2.md" 4 "$1 "; }

row() { # TITLE FUNCTION WORKLOAD
  awk -v title="$1" -v polarj="$($2 "$3" processes)" -v galera="$($2 "$3" galera)" \
    -v mariadb="$($2 "$3" mariadb)" \
    'BEGIN { printf "| %s | %.2f | %.2f | |\n", title, polarj / galera, polarj / mariadb }'
}

echo '| Workload | MariaDB Galera, 3 nodes | MariaDB, 1 node | DuckDB |'
echo '|---|---|---|---|'
for workload in write_only read_write point_select; do row "sysbench $workload" small $workload; done
row 'write_only on five times the buffer pool' large write_only
row TPC-C tpmc tpcc
echo "| TPC-H | | | $(cell tpch.md 4 'total ') |"

# Under point_select, sysbench does the same work for every server. Its CPU time therefore shows
# whether the machine kept its speed, which other guests of a host can halve.
for server in mariadb galera processes; do
  echo "$server $(cell small/report.md 3 "$server +\| \(client\)")"
done | awk -v directory="$directory" '
  { times = times separator $1 " " $2; separator = ", " }
  NR == 1 || $2 < least { least = $2 }
  $2 > most { most = $2 }
  END {
    print "\nCPU time of the client per point_select, in us: " times
    if (most <= least * 4 / 3) exit
    print "The machine changed its speed between the servers, so the ratios are not valid." >"/dev/stderr"
    print "Delete the .done files of the slow servers in " directory ", and repeat the command." >"/dev/stderr"
    exit 1
  }'
