#!/usr/bin/env bash
# Prints what a server spends while a command runs: CPU time, system calls, context switches and,
# for PolarJ, heap allocation. The figures are per transaction if the command is sysbench, and
# totals otherwise.
#   bench/budget.sh PID COMMAND...
# PolarJ's threads are grouped by layer. Run the command once just before, so that its session
# threads exist. The allocation of a thread that ends meanwhile is not counted. Needs perf, with
# access to the kernel's tracepoints.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
[ $# -ge 2 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
pid=$1
shift
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# One line per Java thread: its ID, name and allocated bytes. Nothing for another server.
allocation() {
  [ "$(basename "$(readlink "/proc/$pid/exe")")" = java ] || return 0
  "$("$home/bin/find-jdk")/bin/jcmd" "$pid" Thread.print -e |
    sed -nE 's/^"([^"]*)" #([0-9]+) .* allocated=([0-9]+)([BKMG]) .*/\2,\1,\3,\4/p' |
    awk -F, -v OFS=, '{ print $1, $2, $3 * 1024 ^ (index("BKMG", $4) - 1) }'
}

allocation >"$work/before"
perf stat -x, -o "$work/counts" --per-thread -p "$pid" \
  -e task-clock,raw_syscalls:sys_enter,context-switches -- "$@" >"$work/output"
allocation >"$work/after"
transactions=$(awk '$1 == "transactions:" { print $2 }' "$work/output")
grep 'transactions:' "$work/output" || cat "$work/output"

awk -F, -v n="${transactions:-1}" '
  function layer(thread) {
    if (thread ~ /^(mysql|proxy)/) return "sessions"
    if (thread ~ /^(storage|iou-)/) return "storage"
    if (thread ~ /^replica/) return "replicas"
    if (thread ~ /^C[12] Compiler/) return "JIT"
    if (thread ~ /^(G1|GC|VM) /) return "GC"
    return "other"
  }
  function add(thread, column, value) {
    sum[layer(thread), column] += value / n
    sum["all", column] += value / n
  }
  FILENAME ~ /before$/ { before[$1] = $3 }
  FILENAME ~ /after$/ { add($2, "bytes", $3 - before[$1]) }
  FILENAME ~ /counts$/ && NF > 3 { add($1, $4, $2) }
  END {
    printf "%-9s %12s %12s %12s %12s\n", "layer", "CPU us", "syscalls", "switches", "KiB"
    count = split("sessions storage replicas other JIT GC all", layers, " ")
    for (i = 1; i <= count; i++) {
      l = layers[i]
      printf "%-9s %12.1f %12.1f %12.1f %12.1f\n", l, 1000 * sum[l, "task-clock"],
        sum[l, "raw_syscalls:sys_enter"], sum[l, "context-switches"], sum[l, "bytes"] / 1024
    }
  }' "$work/before" "$work/after" "$work/counts"
