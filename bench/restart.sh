#!/usr/bin/env bash
# Measures the pause of proxied writers while each of three hosts restarts as planned.
#   bench/restart.sh DIRECTORY PORT ROUNDS [PREVIOUS_PACKAGE]
# It creates a cluster of separate processes in the new DIRECTORY, on three loopback addresses, with
# one writer on each proxy. A round restarts every host once, while it has the primary. With the
# unpacked package of an earlier release, the cluster starts with that, and the first round upgrades
# it, with a switchover before each stop. SETTINGS may hold further settings, as KEY=VALUE separated
# by spaces, and UP_OPTIONS options for `polarj up`. For comparison, the script ends with a crash of
# the primary's host.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
[ $# -ge 3 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
directory=$1 port=$2 rounds=$3 first=${4:-$home}
mkdir "$directory"
hosts=(1 2 3)
subnet=127.0.62
declare -rA DOWN_SECONDS=([TERM]=2 [KILL]=10) # a start must not compete with the promotion
up=() runs=() writers=()

stop_all() {
  stop_writers
  for host in "${!up[@]}"; do # a primary needs the storage of the other hosts to flush
    kill "${up[host]}" 2>/dev/null && wait "${up[host]}" || true
  done
}
trap stop_all EXIT

tool() { # HOST ARGUMENT...
  "$home/bin/polarj" "${@:2}" --data "$directory/h$1"
}

sql() { # HOST OPTION...
  mariadb --no-defaults --skip-ssl -h"$subnet.$1" -P$((port + 99)) -uroot -Ns "${@:2}"
}

start() { # HOST PACKAGE: in a session of its own, as a service runs
  setsid "$2/bin/polarj" up ${UP_OPTIONS:-} --data "$directory/h$1" >>"$directory/h$1.out" 2>&1 &
  up[$1]=$! runs[$1]=$2
}

await_health() { # HOST
  local deadline=$((SECONDS + 600))
  until sql "$1" -e 'DO 1' 2>/dev/null && tool "$1" host wait --timeout 60 >/dev/null; do
    kill -0 "${up[$1]}" && [ $SECONDS -lt $deadline ] || { tail "$directory/h$1.out" >&2; exit 1; }
    sleep 1
  done
}

# Records the time of each transaction, and reads from a replica in between. After an error it moves
# to the next proxy, as a driver with a list of hosts does.
write() { # WRITER
  local host
  for ((host = $1; ; host = host % 3 + 1)); do
    yes "BEGIN; INSERT INTO probe.commits (writer, at) VALUES ($1, SYSDATE(6)); COMMIT;
         SELECT MAX(id) FROM probe.commits; DO SLEEP(0.05);" |
      sql "$host" >/dev/null 2>>"$directory/writer-$1.log" || true
  done
}

start_writers() {
  set -m # a process group for each writer
  for writer in "${hosts[@]}"; do
    write "$writer" &
    writers[writer]=-$!
  done
  set +m
  sleep 3
}

stop_writers() {
  [ ${#writers[@]} = 0 ] || kill -- "${writers[@]}"
  writers=()
}

longest_pauses() { # HOST
  sql "$1" -e "SELECT GROUP_CONCAT(pause ORDER BY writer SEPARATOR ', ') FROM (
      SELECT writer, MAX(gap) DIV 1000 AS pause FROM (
        SELECT writer, TIMESTAMPDIFF(MICROSECOND, LAG(at) OVER (PARTITION BY writer ORDER BY at), at) AS gap
        FROM probe.commits) AS gaps GROUP BY writer) AS pauses"
}

restart() { # HOST SIGNAL
  local answer
  answer=$(tool "$1" switchover --to "node-$1" 2>&1) || [[ $answer = *'already the primary'* ]] ||
    { echo "$answer" >&2; exit 1; }
  sql "$1" -e 'DELETE FROM probe.commits'
  start_writers
  if [ "${runs[$1]}" != "$home" ]; then # as docs/releases/0.5.md requires for release 0.4
    tool "$1" switchover >/dev/null
  fi
  echo "$(date +%T.%3N) stopping h$1" >>"$directory/steps.log"
  if [ "$2" = KILL ]; then
    pkill -KILL -s "${up[$1]}" # every process of the host
  else
    kill "${up[$1]}"
  fi
  wait "${up[$1]}" 2>/dev/null || true # ended by a signal
  sleep "${DOWN_SECONDS[$2]}"
  start "$1" "$home"
  await_health "$1"
  stop_writers
}

options=(--dir "$directory" --port "$port")
for setting in volume.size=1G chunk.size=256M disk.size=2G buffer.pool.size=512M \
  replica.buffer.pool.size=256M ${SETTINGS:-}; do
  options+=(--set "$setting")
done
"$first/bin/polarj" init "${options[@]}" h1=$subnet.1 h2=$subnet.2 h3=$subnet.3 >/dev/null
MYSQL_PWD=$(sed -n 's/^user.root.password *= *//p' "$directory/ca/secrets.conf")
export MYSQL_PWD
for host in "${hosts[@]}"; do start "$host" "$first"; done
for host in "${hosts[@]}"; do await_health "$host"; done
sql 1 -e 'CREATE DATABASE probe; CREATE TABLE probe.commits (id SERIAL, writer INT, at DATETIME(6))'
for ((round = 1; round <= rounds; round++)); do
  for host in "${hosts[@]}"; do
    restart "$host" TERM
    echo "round $round, h$host restarted: the writers' longest pauses were $(longest_pauses "$host") ms"
  done
done
restart 1 KILL
echo "h1 crashed: the writers' longest pauses were $(longest_pauses 1) ms"
