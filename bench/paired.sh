#!/usr/bin/env bash
# Compares two builds, or one with itself, in paired runs of new clusters with separate processes.
#   bench/paired.sh DIRECTORY HOME_A HOME_B [OPTION...]
# A home is a built checkout or a package. The options go to `polarj bench cost --paired`.
# Environment, with defaults: STARTS=3 ROWS=400000 PORT=3406 PROXY=no. B's ports are 300 higher.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bench/cluster-functions"
[ $# -ge 3 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
directory=$(realpath -m -- "$1")
declare -A homes=([a]=$(realpath "$2") [b]=$(realpath "$3"))
declare -A ports=([a]=${PORT:-3406} [b]=$((${PORT:-3406} + 300))) caches
shift 3
offset=0
[ "${PROXY:-no}" = no ] || offset=99

mkdir -p "$directory"
for side in a b; do
  [ ! -e "$directory/$side" ] ||
    { echo "$directory/$side exists. Stop the cluster that uses it, and delete it." >&2; exit 1; }
  caches[$side]=$directory/caches-$(cksum <<<"${homes[$side]}" | cut -d' ' -f1)
  prepare_caches "${homes[$side]}" "${caches[$side]}"
done

remove_clusters() {
  for side in a b; do remove_cluster "${homes[$side]}" "$directory/$side"; done
}
trap remove_clusters EXIT

for ((start = 1; start <= ${STARTS:-3}; start++)); do
  servers=()
  for side in a b; do
    port=${ports[$side]} data=$directory/$side
    start_cluster "${homes[$side]}" "${caches[$side]}" "$data" "$port" --processes
    servers+=("$side=jdbc:mariadb://127.0.0.1:$((port + offset))/bench"
      --pids "$side=$(<"$data/polarj.pid")" --replicas "$side=$((port + 1)),$((port + 2))")
  done
  cost "$home" --paired "${servers[@]}" "$@"
  echo "Warnings in the clusters' logs, such as those of an eviction:"
  grep -hE ' (WARN|ERROR) ' "$directory"/{a,b}/log/* || echo none
  remove_clusters
done
