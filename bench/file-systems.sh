#!/usr/bin/env bash
# Measures reads and durable writes of 4 KiB to 1 MiB, from 1 to 64 jobs. Each file system runs alone.
#   bench/file-systems.sh DIRECTORY [TARGET...]
# Targets: host library fuse ceph (default: all). The last two need root, and the plot needs gnuplot.
# DIRECTORY gets a file of figures for each target, and report.md and plot.svg for all of them.
# Environment, with defaults: MILLIS=4000 WARMUP_MILLIS=1000 for each of 48 loads, PORT=3406 and
#   CACHES=DIRECTORY/caches
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bench/cluster-functions"
all='host library fuse ceph'
usage() { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
[ $# -ge 1 ] || usage
directory=$(realpath -m -- "$1")
shift
for target; do [[ " $all " = *" $target "* ]] || usage; done
port=${PORT:-3406} data=$directory/data caches=${CACHES:-$directory/caches}
[ ! -e "$data" ] || { echo "$data exists. Stop the server that uses it, and delete it." >&2; exit 1; }
mkdir -p "$directory"

measure() { # KIND PATH
  echo "$target"
  run_class "$home" io.polarj.bench.storage.TransferBench "$target" "${MILLIS:-4000}" \
    "${WARMUP_MILLIS:-1000}" "$@" >"$directory/$target.new"
  mv "$directory/$target.new" "$directory/$target.figures"
}

start_polarfs() {
  prepare_caches "$home" "$caches"
  trap 'remove_cluster "$home" "$data"' EXIT
  start_cluster "$home" "$caches" "$data" "$port" --processes --readers 0
  "$home/bin/polarj" pfs mkfs --data "$data" --volume bench --size 1G >/dev/null
}

mount_polarfs() {
  mkdir "$data/mount"
  "$home/bin/polarj" pfs mount "$data/mount" --data "$data" --volume bench --rw >"$data/mount.log" &
  until mountpoint -q "$data/mount"; do
    kill -0 $!
    sleep 0.2
  done
  trap 'umount "$data/mount"; wait; remove_cluster "$home" "$data"' EXIT
}

for target in ${*:-$all}; do
  (
    case $target in
      host)
        mkdir "$data"
        trap 'rm -r "$data"' EXIT
        measure local "$data"
        ;;
      library)
        start_polarfs
        measure library "$data"
        ;;
      fuse)
        start_polarfs
        mount_polarfs
        measure remote "$data/mount"
        ;;
      ceph)
        "$home/bench/ceph-peer.sh" start "$data" "$port"
        trap '"$home/bench/ceph-peer.sh" stop "$data" && rm -r "$data"' EXIT
        measure remote "$data/mount"
        ;;
    esac
  )
done

cd "$directory"
measured=$(for target in $all; do [ ! -f "$target.figures" ] || echo "$target"; done | xargs)
for target in $measured; do cat "$target.figures"; done | awk -v targets="$measured" '
  function table(title, cells,    row, column) {
    printf "%s\n\n| Load | KiB |", title
    for (column = 1; column <= n; column++) printf " %s |", names[column]
    printf "\n|---|---|"
    for (column = 1; column <= n; column++) printf "---|"
    for (row = 1; row <= rows; row++) {
      printf "\n| %s |", loads[row]
      for (column = 1; column <= n; column++) printf " %s |", cells[loads[row], names[column]]
    }
    print "\n"
  }
  { load = $2 " " $3 " | " $4; rate = sprintf($6 * $4 < 10240 ? "%.1f" : "%.0f", $6 * $4 / 1024) }
  !(load in seen) { seen[load]; loads[++rows] = load }
  $5 == 1 { latency[load, $1] = $7 ", " $8 }
  { throughput[load, $1] = throughput[load, $1] ($5 == 1 ? "" : ", ") rate }
  END {
    n = split(targets, names)
    table("Median and p99 latency of one job, in µs:", latency)
    table("MiB per second with 1, 4, 16 and 64 jobs:", throughput)
  }' | tee report.md
gnuplot -e "targets='$measured'" "$home/bench/file-systems.gnuplot" >plot.svg
