#!/usr/bin/env bash
# Runs a new three-member MySQL 8.4 Group Replication on loopback. The primary has PORT, and the
# secondaries the next two. See docs/reference/BENCHMARKS.md.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/peer-functions"

start() {
  local options=(
    --report-host=127.0.0.1 --sync-binlog=1
    # Group Replication needs the Performance Schema's tables, but none of its instruments.
    --performance-schema-instrument=%=OFF
    --gtid-mode=ON --enforce-gtid-consistency=ON --relay-log=relay
    --replica-parallel-workers=$((4 * $(nproc))) --replica-preserve-commit-order=ON
    --plugin-load-add=group_replication.so --group-replication-start-on-boot=OFF
    --group-replication-group-name="$(</proc/sys/kernel/random/uuid)"
    --group-replication-paxos-single-leader=ON
    # With this stack, the members use their SQL ports, and open no others.
    --group-replication-communication-stack=MYSQL
    --group-replication-group-seeds="127.0.0.1:$port"
  )
  local member own_port
  for member in 1 2 3; do
    own_port=$((port + member - 1))
    launch_mysql $member "${options[@]}" --server-id=$member --port=$own_port \
      --group-replication-local-address="127.0.0.1:$own_port" "$@"
  done
  for member in 1 2 3; do
    await $member 'SELECT 1' 1
    sql $member "SET GLOBAL group_replication_bootstrap_group = $((member == 1));
      START GROUP_REPLICATION USER = 'root';
      SET GLOBAL group_replication_bootstrap_group = OFF"
    await $member "SELECT COUNT(*) FROM performance_schema.replication_group_members
      WHERE member_state = 'ONLINE'" $member
  done
}

peer_command 3350 "$@"
