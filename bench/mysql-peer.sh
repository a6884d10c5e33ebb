#!/usr/bin/env bash
# Runs a new, durable MySQL 8.4 without a binary log on loopback. See docs/reference/BENCHMARKS.md.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/peer-functions"

start() {
  launch_mysql 1 --port="$port" --skip-log-bin --performance-schema=OFF "$@"
  await 1 'SELECT 1' 1
}

peer_command 3320 "$@"
