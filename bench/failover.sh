#!/usr/bin/env bash
# Measures the time from kill -9 of a busy primary to the next commit and to full speed, with the
# checkpoint as old as it is in steady state. Full speed is 90% of the best rate before a kill, kept
# for five seconds; the time until those begin is reported.
#   bench/failover.sh DATA_DIRECTORY PORT ROUNDS LOAD_COMMAND...
# The cluster runs on this host with `polarj up --processes`, and admits root on 127.0.0.1:PORT, with
# the password in MYSQL_PWD if there is one. The load must run until it is stopped. Needs jq.
# FULL_SPEED_LIMIT is the longest wait for full speed, in seconds (default 300).
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
[ $# -ge 4 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
data=$1 port=$2 rounds=$3
shift 3
trap 'kill $(jobs -p) 2>/dev/null || true' EXIT

sql() {
  timeout 60 mariadb --no-defaults --skip-ssl -h127.0.0.1 -P"$port" -uroot -Nse "$1"
}

await() { # SECONDS PAUSE CONDITION
  local deadline=$((SECONDS + $1))
  until "$3"; do
    [ $SECONDS -lt $deadline ] || { echo "no $3 after $1 s" >&2; exit 1; }
    sleep "$2"
  done
}

checkpoint_age() {
  sql "SHOW GLOBAL STATUS LIKE 'Innodb_redo_log_%_lsn'" |
    awk '/current/ { age += $2 } /checkpoint/ { age -= $2 } END { printf "%.0f", age }'
}

steady_state() {
  kill -0 "$load" 2>/dev/null || { echo "the load has ended; run it alone to see why" >&2; exit 1; }
  [ "$(checkpoint_age)" -ge $((capacity * 45 / 100)) ]
}

complete_cluster() {
  nodes=$("$home/bin/polarj" status --json --data "$data" | jq .nodes) &&
    jq -e 'all(.role == "primary" or .role == "replica")' <<<"$nodes" >/dev/null
}

commit() {
  sql 'INSERT INTO failover_probe.commits VALUES (NULL)' 2>/dev/null
}

sample() { # prints the time in milliseconds, and the primary's number of commits
  local commits
  commits=$(sql "SHOW GLOBAL STATUS LIKE 'Handler_commit'" | cut -f2)
  echo "$(date +%s%3N) $commits"
}

rate() { # SAMPLE SAMPLE
  local from=($1) to=($2)
  echo $(((to[1] - from[1]) * 1000 / (to[0] - from[0])))
}

report_full_speed() {
  local samples=() now best=0
  while (($(date +%s%3N) - begin < ${FULL_SPEED_LIMIT:-300} * 1000)); do
    samples+=("$(sample)")
    if ((${#samples[@]} > 5)); then
      now=$(rate "${samples[-6]}" "${samples[-1]}")
      best=$((now > best ? now : best))
      if ((now * 10 >= full_rate * 9)); then
        echo "  $now of $full_rate commits per second from $((${samples[-6]% *} - begin)) ms on"
        return
      fi
    fi
    sleep 1
  done
  echo "  full speed was not reached: at most $best of $full_rate commits per second"
}

full_rate=0
capacity=$(sql 'SELECT @@innodb_redo_log_capacity')
sql 'CREATE DATABASE failover_probe; CREATE TABLE failover_probe.commits (id SERIAL)'
"$@" >/dev/null &
load=$!
for ((round = 1; round <= rounds; round++)); do
  await 120 1 complete_cluster
  primary=$(jq -e '.[] | select(.role == "primary").pid' <<<"$nodes")
  await 1800 1 steady_state
  before=$(sample)
  sleep 20
  before=$(rate "$before" "$(sample)")
  full_rate=$((before > full_rate ? before : full_rate))
  age=$(checkpoint_age)
  begin=$(date +%s%3N)
  kill -9 "$primary" "$load"
  wait "$load" 2>/dev/null || true
  await 120 0.05 commit
  echo "round $round: checkpoint age $((age >> 20)) MiB, next commit after $(($(date +%s%3N) - begin)) ms"
  "$@" >/dev/null &
  load=$!
  report_full_speed
  grep -h 'the promotion of .* took' "$data"/log/*.log | sort | tail -n 1 | sed 's/.* - /  /'
done
kill "$load"
sql 'DROP DATABASE failover_probe'
