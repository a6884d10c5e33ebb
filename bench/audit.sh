#!/usr/bin/env bash
# Measures the cost of auditing all statements. sysbench alternates between two clusters, one with
# audit.log = all, and the script prints the median transactions per second of each.
#   [ROUNDS=7] [THREADS=16] [WARMUP=40] [TIME=10] [PORT=25600] [FAILURE=drop] bench/audit.sh DIR
# The clusters use a temporary directory in DIR. Needs sysbench and mariadb on the PATH.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
[ $# -eq 1 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
polarj=${POLARJ:-$home/bin/polarj}
declare -A port=([off]=${PORT:-25600} [all]=$((${PORT:-25600} + 400)))
work=$(mktemp -d "$(realpath "$1")/audit.XXXXXX")

stop() {
  for mode in off all; do
    [ ! -d "$work/$mode" ] || "$polarj" down --data "$work/$mode" >/dev/null || true
  done
  rm -rf "$work"
}
trap stop EXIT

sql() { mariadb --no-defaults -h127.0.0.1 -P"${port[$1]}" -uroot -Ne "$2"; }
median() { sort -n "$1" | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)] }'; }

load() {
  sysbench --mysql-host=127.0.0.1 --mysql-port="${port[$1]}" --mysql-user=root --tables=4 \
    --table-size=10000 --rand-type=uniform --threads="${THREADS:-16}" "${@:2}"
}

for mode in off all; do
  mkdir "$work/$mode"
  printf 'audit.log = %s\naudit.failure = %s\n' "$mode" "${FAILURE:-drop}" >"$work/$mode/polarj.conf"
  "$polarj" up --data "$work/$mode" --port "${port[$mode]}" --readers 0 --detach >/dev/null
  sql "$mode" "CREATE DATABASE sbtest"
  load "$mode" oltp_read_write prepare >/dev/null
done

for test in oltp_point_select oltp_read_write; do
  for mode in off all; do
    load "$mode" "$test" --time="${WARMUP:-40}" run >/dev/null
  done
  for _ in $(seq "${ROUNDS:-7}"); do
    for mode in off all; do
      load "$mode" "$test" --time="${TIME:-10}" run |
        sed -n 's/.*transactions:.*(\([0-9.]*\) per sec.*/\1/p' >>"$work/$test.$mode"
    done
  done
  echo "$test $(median "$work/$test.off") $(median "$work/$test.all")" |
    awk '{ printf "%s: off %d, all %d, cost %.1f%%\n", $1, $2, $3, 100 * (1 - $3 / $2) }'
done
sql all "SHOW GLOBAL STATUS LIKE 'Polarj_audit%records'"
