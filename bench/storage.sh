#!/usr/bin/env bash
# Compares ParallelRaft with strict order, and prints Markdown tables. Needs a built checkout.
#   [ROUNDS=5] [ONLY=REGEX] bench/storage.sh [DIRECTORY [PORT]]
# DIRECTORY is on the disk to measure, and ONLY selects rows.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bench/cluster-functions"
run() { run_class "$home" -Xmx1500m "io.polarj.bench.storage.$1" "${@:2}" "${ONLY:-}"; }

echo "On the disk, with TCP on loopback:"
run OrderBench "${1:-.}" "${ROUNDS:-5}" 0.7 "${2:-24300}" uring
echo "In memory, without sockets:"
run OrderBench /dev/shm "${ROUNDS:-5}" 0.7 0 memory
echo "In virtual time, where computation costs nothing:"
run VirtualOrderBench 500
