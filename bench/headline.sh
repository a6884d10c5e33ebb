#!/usr/bin/env bash
# Measures sysbench and TPC-C on PolarJ and its peers. Each server is new, and runs alone on the machine.
#   bench/headline.sh DIRECTORY [SERVER...]
# Servers: mariadb group galera single processes proxy (the default), and blocking. Results accumulate
# in DIRECTORY/results.json, and the report is DIRECTORY/report.md. Ratios refer to the first server.
# The further workload tpcc writes DIRECTORY/tpcc-SERVER.md.
# Environment, with defaults: ROWS=400000 TIME=120 WARMUP=105 LATER_WARMUP=45 MAX_WARMUP=300 PORT=3406
#   POOL=512M WORKLOADS='write_only read_write point_select' CACHES=DIRECTORY/caches
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bench/cluster-functions"
all='mariadb group galera single processes proxy'
usage() { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
[ $# -ge 1 ] || usage
directory=$(realpath -m -- "$1")
shift
for server; do [[ " $all blocking " = *" $server "* ]] || usage; done
port=${PORT:-3406} pool=${POOL:-512M} data=$directory/data caches=${CACHES:-$directory/caches}
[ ! -e "$data" ] || { echo "$data exists. Stop the server that uses it, and delete it." >&2; exit 1; }
mkdir -p "$directory"

measure() { # SERVER PORT PID_FILE...
  local replicas=(--replicas "$1=$((port + 1)),$((port + 2))") warmup=${WARMUP:-105} workload run
  [ "$1" != mariadb ] || replicas=()
  for workload in ${WORKLOADS:-write_only read_write point_select}; do
    echo "$1: $workload"
    run=("$1=jdbc:mariadb://127.0.0.1:$2/bench" --time "${TIME:-120}" --warmup "$warmup"
      --max-warmup $((warmup > ${MAX_WARMUP:-300} ? warmup : ${MAX_WARMUP:-300})))
    if [ "$workload" = tpcc ]; then
      tpcc "$home" "${run[@]}" --report "$directory/tpcc-$1.html" >"$directory/tpcc-$1.md"
    else
      cost "$home" "${run[@]}" "${replicas[@]}" --pids "$1=$(cat "${@:3}" | xargs | tr ' ' ,)" \
        --results "$directory/results.json" --workloads "oltp_$workload" >"$directory/output"
      sed '1,/^$/d' "$directory/output" >"$directory/report.md"
    fi
    warmup=${LATER_WARMUP:-45}
  done
}

peer() { # SERVER SCRIPT PID_FILE...
  stop() { "$home/bench/$script" stop "$data" && rm -r "$data"; }
  script=$2
  "$home/bench/$script" start "$data" "$port" --innodb-buffer-pool-size="$pool" >/dev/null
  trap stop EXIT
  measure "$1" "$port" "${@:3}"
}

polarj() { # SERVER CLIENT_PORT OPTION...
  prepare_caches "$home" "$caches"
  trap 'remove_cluster "$home" "$data"' EXIT
  settings+=("buffer.pool.size = $pool" 'redo.age.max = 512M')
  start_cluster "$home" "$caches" "$data" "$port" "${@:3}"
  measure "$1" "$2" "$data/polarj.pid"
}

for server in ${*:-$all}; do
  (
    case $server in
      mariadb) peer mariadb mariadb-peer.sh "$data/pid" ;;
      group) peer group group-replication-peer.sh "$data"/{1,2,3}/pid ;;
      galera) peer galera galera-peer.sh "$data"/{1,2,3}/pid ;;
      single) polarj single "$port" ;;
      processes) polarj processes "$port" --processes ;;
      blocking) settings+=('disk.engine = file') && polarj blocking "$port" --processes ;;
      proxy) polarj proxy $((port + 99)) --processes ;;
    esac
  )
done
[ ! -f "$directory/report.md" ] || cat "$directory/report.md"
