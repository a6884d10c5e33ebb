#!/usr/bin/env bash
# Shows that writers slow down if purge or all replicas lack CPU time. It gives those threads of a new
# cluster the lowest priority, beside a busy loop on each core, while clients update four indexes.
#   bench/starved.sh DIRECTORY purge|replicas|straggler
# `straggler` starves one of the two replicas. Every 5 s it prints the rate, the backlog of purge, the
# replicas' lags, the evictions so far and the cause of a delay. Environment, with defaults: TIME=90
# PORT=23406 POLARJ_HOME=(this checkout) CACHES=DIRECTORY/caches. Needs jq.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
[[ $# == 2 && $2 =~ ^(purge|replicas|straggler)$ ]] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
# shellcheck source=bench/cluster-functions
. "$bench/cluster-functions"
mkdir -p "$1"
home=${POLARJ_HOME:-$bench/..} data=$(realpath "$1")/starved port=${PORT:-23406}
caches=${CACHES:-$(realpath "$1")/caches} victim=$2
[ ! -e "$data" ] || { echo "$data exists; remove it" >&2; exit 1; }
settings+=('proxy = off')
[ "$victim" != purge ] || settings+=('redo.age.max = 128M')
trap 'jobs -pr | xargs -r kill; remove_cluster "$home" "$data"' EXIT

polarj() { "$home/bin/polarj" "$@" --data "$data"; }
sql() { mariadb --no-defaults --skip-ssl -h127.0.0.1 -P"$port" -uroot -Ns "$@"; }
status() { sql -e "SHOW GLOBAL STATUS LIKE '$1'" "${@:2}" | cut -f2; }
lag() { status Polarj_replica_lag_bytes -P$((port + $1)) 2>/dev/null | awk '{ print int($1 / 1048576) }'; }
pids() { { polarj status --json || true; } | jq -e ".nodes[] | select(.role == \"$1\").pid"; }

# A thread inherits the priority, so the workers that a victim starts later have it too.
threads() { grep -lE "$2" "/proc/$1"/task/*/comm | cut -d/ -f5; } # PID PATTERN
starve() { threads "$@" | xargs renice -n 19 -p >/dev/null; }

updates() { # WRITER
  awk -v writer="$1" 'BEGIN { for (;;) { id = writer * 4000 + int(rand() * 20) * 200
    print "UPDATE d.t SET a = RAND() * 1e9, b = RAND() * 1e9, c = RAND() * 1e9, e = RAND() * 1e9,",
      "pad = REPEAT(MD5(RAND()), 7) WHERE id BETWEEN", id, "AND", id + 199 ";" } }'
}

prepare_caches "$home" "$caches"
mkdir "$data"
printf '%s\n' "${settings[@]}" >"$data/polarj.conf"
# Priorities apply within one session, so the cluster must not detach.
POLARJ_CLASS_CACHES=$caches polarj up --port "$port" --processes --readers 2 >/dev/null &
for _ in {1..120}; do sql -P$((port + 2)) -e 'DO 1' 2>/dev/null && break || sleep 1; done
sql -e "CREATE DATABASE d;
  CREATE TABLE d.t (id INT PRIMARY KEY, a INT, b INT, c INT, e INT, pad CHAR(255) CHARSET latin1,
    KEY (a), KEY (b), KEY (c), KEY (e));
  SET cte_max_recursion_depth = 16000;
  INSERT INTO d.t (id) WITH RECURSIVE r (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM r WHERE n < 15999)
    SELECT n FROM r"
for writer in 0 1 2 3; do
  mariadb --no-defaults --skip-ssl -h127.0.0.1 -P"$port" -uroot < <(updates $writer) &
done
sleep 15
case $victim in
# Purge needs so little CPU time that it often keeps up at the lowest nice value.
purge) threads "$(pids primary)" '^purge' | xargs -n 1 chrt --idle --pid 0 ;;
replicas) for pid in $(pids replica); do starve "$pid" 'applier|replay'; done ;;
straggler) starve "$(pids replica | head -n 1)" 'applier|replay' ;;
esac
for _ in $(seq "$(nproc)"); do while :; do :; done & done

rows=$(status Innodb_rows_updated) last=$SECONDS end=$((SECONDS + ${TIME:-90}))
while ((SECONDS < end)); do
  sleep 5
  now=$(status Innodb_rows_updated)
  printf '%6d rows per second, backlog %5d, lags %3s and %3s MiB, %s evictions, delayed by: %s\n' \
    $(((now - rows) / (SECONDS - last))) "$(status Polarj_purge_backlog)" "$(lag 1)" "$(lag 2)" \
    "$(cat "$data"/log/*.log | grep -c 'evicting replica' || true)" \
    "$(sql -e "SHOW GLOBAL STATUS LIKE 'Polarj_writers_delayed_by_%'" | sed -n 's/.*_\(.*\)\t1$/\1/p' | xargs)"
  rows=$now last=$SECONDS
done
polarj status | grep -i delay || true
