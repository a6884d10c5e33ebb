#!/usr/bin/env bash
# Prints the KiB and the requests that a server writes per transaction, by layer, while sysbench runs.
#   bench/disk-writes.sh PID SQL_PORT METRICS_URL|- SYSBENCH_COMMAND...
# The server is a one-process PolarJ cluster with the URL of its /metrics, or MariaDB with "-". It
# must admit root on 127.0.0.1, with the password in MYSQL_PWD if there is one. Run the command once
# just before, for long enough that pages are being flushed.
set -euo pipefail
[ $# -ge 4 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
pid=$1 port=$2 metrics=$3
shift 3
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# One line per counter: its name and value. ChunkServers report theirs with each heartbeat.
counters() {
  mariadb --no-defaults -h127.0.0.1 -P"$port" -uroot -Nse 'SHOW GLOBAL STATUS'
  grep '^write_bytes' "/proc/$pid/io"
  [ "$metrics" = - ] || curl -fsS --max-time 30 "$metrics" |
    sed -nE -e 's/^polarj_disk_written_bytes\{.*area="([a-z]+)".*\} /\1 /p' \
      -e 's/^polarj_disk_write_requests\{.*area="([a-z]+)".*\} /\1_requests /p'
}

counters >"$work/before"
"$@" >"$work/output"
counters >"$work/after"
transactions=$(awk '$1 == "transactions:" { print $2 }' "$work/output")
[ "${transactions:-0}" -gt 0 ] || { cat "$work/output" >&2; exit 1; }

awk -v n="$transactions" '
  function row(label, counter, unit, requests) {
    if (!(counter in delta)) return
    printf "%-32s %8.1f KiB", label, delta[counter] * unit / 1024 / n
    print requests in delta ? sprintf(" %6.2f requests", delta[requests] / n) : ""
  }
  { delta[$1] += FILENAME ~ /before$/ ? -$2 : $2 }
  END {
    printf "%d transactions, %.1f per redo write\n", n, n / delta["Innodb_log_writes"]
    row("engine: redo", "Innodb_os_log_written", 1, "Innodb_log_writes")
    row("engine: flushed pages", "Innodb_pages_written", 16384, "Innodb_pages_written")
    row("engine: their changed sectors", "Polarj_flushed_changed_bytes", 1)
    row("engine: doublewrite", "Innodb_dblwr_pages_written", 16384, "Innodb_dblwr_writes")
    row("ChunkServers: WAL", "wal", 1, "wal_requests")
    row("ChunkServers: blocks", "blocks", 1, "blocks_requests")
    row("ChunkServers: checkpoints", "checkpoints", 1, "checkpoints_requests")
    row("process, counted by the kernel", "write_bytes:", 1)
  }' "$work/before" "$work/after"
