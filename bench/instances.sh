#!/usr/bin/env bash
# Measures how long instances take to serve and to wake, and what sleeping ones cost, on a new cluster.
#   bench/instances.sh DIRECTORY [SETTING...]
# Each SETTING is a line of polarj.conf, such as volume.size=2G. Times end with the answer to a
# query. The costs are the CPU time and proportional set size of all the cluster's processes. It needs
# the mariadb client. Environment, with defaults: INSTANCES=50 ROWS=1000000 WAKES=10 IDLE_SECONDS=60
# PORT=23406 POLARJ_HOME=(this checkout) CACHES=DIRECTORY/caches.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
[ $# -ge 1 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
# shellcheck source=bench/cluster-functions
. "$bench/cluster-functions"
mkdir -p "$1"
home=${POLARJ_HOME:-$bench/..} data=$(realpath "$1")/instances port=${PORT:-23406}
count=${INSTANCES:-50} idle=${IDLE_SECONDS:-60} rows=${ROWS:-1000000}
export POLARJ_CLASS_CACHES=${CACHES:-$(realpath "$1")/caches}
((count >= 9)) || { echo 'INSTANCES must be at least 9' >&2; exit 2; }
[ ! -e "$data" ] || { echo "$data exists; remove it" >&2; exit 1; }
settings+=('buffer.pool.size = 64M' 'replica.buffer.pool.size = 64M' 'proxy = off'
  'instance.sleep.after = 2s' "${@:2}")

polarj() { "$home/bin/polarj" "$@" --data "$data"; }
sql() { mariadb --no-defaults --skip-ssl -h127.0.0.1 -P"$1" -uroot -Nse "$2"; }
millis() { date +%s%3N; }
port_of() { cut -d: -f2 "$data/instances/$1/polarj.address"; }
processes() { cat "$data/polarj.pid"; pgrep -P "$(cat "$data/polarj.pid")" || true; }
sum() { processes | sed "s,.*,/proc/&/$1," | xargs awk "$2 END { print n }"; }
live_heap() { # Unlike the set size, it does not depend on how much garbage has piled up.
  "$("$home/bin/find-jdk")/bin/jcmd" "$(cat "$data/polarj.pid")" GC.class_histogram |
    awk '/^Total/ { print int($3 / 1048576) }'
}
await_sleep() { # Then gives a spare process the time to warm up.
  for _ in {1..100}; do
    sleep 3
    [[ $(polarj instance list) =~ running|failing ]] || { sleep 5; return; }
  done
  echo 'the instances do not fall asleep' >&2
  exit 1
}

summary() { # LABEL, with one time per line as input
  sort -n | awk -v label="$1" '{ t[NR] = $1 }
    END { printf "%s: median %d ms, %d to %d, %d runs\n", label, t[int((NR + 1) / 2)], t[1], t[NR], NR }'
}

create() { # FIRST LAST QUERY OPTION...
  for i in $(seq "$1" "$2"); do
    start=$(millis)
    polarj instance create "i$i" "${@:4}" >/dev/null
    sql "$(port_of "i$i")" "$3" >/dev/null
    echo $(($(millis) - start))
    # Falling asleep would compete with the next creation, so the measured ones wait for it.
    ((i > 5 && i < count - 2)) || await_sleep
  done
}

# Any pool in use has touched its young generation. One that has not would seem up to 300 MiB smaller.
fill_young_generation() {
  sql "$port" "$(printf 'DO BENCHMARK(50, REPEAT(RAND(), 5000)), SLEEP(0.1);%.0s' {1..200})"
}

# A restart leaves out the heap and the compilation that the earlier work has caused.
# shellcheck disable=SC2016
idle_cost() { # LABEL
  polarj down >/dev/null
  polarj up --detach --port "$port" --readers 0 >/dev/null
  fill_young_generation
  sleep "$idle"
  local ticks='{ n += $14 + $15 }' before
  before=$(sum stat "$ticks")
  sleep "$idle"
  local permille=$((($(sum stat "$ticks") - before) * 1000 / $(getconf CLK_TCK) / idle))
  echo "$1: $((permille / 10)).$((permille % 10))% of a core," \
    "$(($(sum smaps_rollup '/^Pss:/ { n += $2 }') / 1024)) MiB, $(live_heap) MiB of live heap," \
    "$(sum status '/^Threads:/ { n += $2 }') threads, $(processes | wc -l) processes"
}

prepare_caches "$home" "$POLARJ_CLASS_CACHES"
trap 'remove_cluster "$home" "$data"' EXIT
start_cluster "$home" "$POLARJ_CLASS_CACHES" "$data" "$port" --readers 0
query='SELECT pad FROM app.t WHERE id = 1'
sql "$port" "CREATE DATABASE app; CREATE TABLE app.t (id INT PRIMARY KEY, pad CHAR(200));
  INSERT INTO app.t VALUES (1, REPEAT('x', 200))"
idle_cost 'no instance'
create 1 3 'SELECT 1' | summary 'creation, empty'
create 4 6 "$query" --from db | summary 'creation, clone of one row'
create 7 $((count - 3)) "$query" --from db >/dev/null
await_sleep
for ((have = 1; have < rows; have *= 2)); do
  sql "$port" "INSERT INTO app.t SELECT id + $have, pad FROM app.t WHERE id <= $((rows - have))"
done
create $((count - 2)) "$count" "$query" --from db | summary "creation, clone of $rows rows"
sql "$port" 'DROP DATABASE app'
await_sleep
for variant in 'without a spare' 'with a spare'; do
  [ "$variant" != 'with a spare' ] || echo 'instance.spare = on' >>"$data/polarj.conf"
  idle_cost "$count sleeping instances $variant"
  for ((i = 0; i < ${WAKES:-10}; i++)); do
    target=$(port_of "i$((count - i % (count - 3)))")
    start=$(millis)
    sql "$target" "$query" >/dev/null
    echo $(($(millis) - start))
    await_sleep
  done | summary "waking $variant"
done
create $((count + 1)) $((count + 3)) "$query" --from "i$count" |
  summary "creation with a spare, clone of $rows rows"
