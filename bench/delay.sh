#!/usr/bin/env bash
# Measures sysbench and TPC-C on three hosts with a delay between them. Each server is new, and runs
# alone on the machine. Needs root or passwordless sudo.
#   bench/delay.sh DIRECTORY [SERVER...]
# A server is galera, or a built checkout or package of PolarJ (default: galera and this checkout).
# Environment, with defaults: RTT=2 ROWS=400000 TIME=120 WARMUP=105 LATER_WARMUP=45 MAX_WARMUP=300
#   WORKLOADS='write_only read_write tpcc'
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bench/cluster-functions"
: "${RTT:=2}" "${ROWS:=400000}" "${TIME:=120}" "${WARMUP:=105}" "${LATER_WARMUP:=45}"
: "${MAX_WARMUP:=300}" "${WORKLOADS:=write_only read_write tpcc}"

measure() { # NAME URL PIDS
  local warmup=$WARMUP workload times
  for workload in $WORKLOADS; do
    times=(--time "$TIME" --warmup "$warmup" --max-warmup $((warmup > MAX_WARMUP ? warmup : MAX_WARMUP)))
    if [ "$workload" = tpcc ]; then
      tpcc "$home" "$1=$2" "${times[@]}"
    else
      cost "$home" "$1=$2" --pids "$1=$3" --workloads "oltp_$workload" "${times[@]}"
    fi
    warmup=$LATER_WARMUP
  done
}

if [ -n "${POLARJ_URL:-}" ]; then
  measure polarj "$POLARJ_URL" "$POLARJ_PIDS"
elif [ -n "${POLARJ_HOSTS:-}" ]; then
  url=$("$home/bench/galera-peer.sh" start "$1")
  trap '"$home/bench/galera-peer.sh" stop "$1" && rm -r "$1"' EXIT
  measure galera "$url" "$(cat "$1"/{1,2,3}/pid | paste -sd,)"
else
  [ $# -ge 1 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
  directory=$(realpath -m -- "$1")
  shift
  [ $# -ge 1 ] || set -- galera "$home"
  mkdir -p "$directory"
  # sudo would drop the variables.
  again=$(printf '%q ' env RTT="$RTT" ROWS="$ROWS" TIME="$TIME" WARMUP="$WARMUP" \
    LATER_WARMUP="$LATER_WARMUP" MAX_WARMUP="$MAX_WARMUP" WORKLOADS="$WORKLOADS" \
    "$home/bench/delay.sh" "$directory/galera")
  for server; do
    # The sizes of bench/headline.sh. Each host would otherwise size itself for the whole machine.
    cluster=(--package "$server" --set buffer.pool.size=512M --set replica.buffer.pool.size=256M
      --set redo.age.max=512M)
    [ "$server" != galera ] || cluster=()
    "$home/bin/polarj" bench round-trips --rtt "$RTT" --in "$directory" "${cluster[@]}" \
      --exec "bash -c ${again@Q}"
  done
fi
