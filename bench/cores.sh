#!/usr/bin/env bash
# Measures what a second core gains an index build, and a replica that replays a backlog. It confines
# that node of a new cluster to one core and to two in turn, and prints the seconds of each round.
#   bench/cores.sh DIRECTORY
# The first round is a warm-up. Environment, with defaults: ROUNDS=5 ROWS=2000000 UPDATED=100000
# PORT=23406 POLARJ_HOME=(this checkout) CACHES=DIRECTORY/caches. Needs jq.
set -euo pipefail
bench=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
[ $# = 1 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
# shellcheck source=bench/cluster-functions
. "$bench/cluster-functions"
mkdir -p "$1"
home=${POLARJ_HOME:-$bench/..} data=$(realpath "$1")/cores port=${PORT:-23406}
caches=${CACHES:-$(realpath "$1")/caches} rows=${ROWS:-2000000} updated=${UPDATED:-100000}
[ ! -e "$data" ] || { echo "$data exists; remove it" >&2; exit 1; }
settings+=('proxy = off' 'buffer.pool.size = 1G')
replica=
trap '[ -z "$replica" ] || kill -CONT "$replica"; remove_cluster "$home" "$data"' EXIT

sql() { mariadb --no-defaults --skip-ssl -h127.0.0.1 -P"${2:-$port}" -uroot -Nse "$1"; }
pid() { "$home/bin/polarj" status --json --data "$data" | jq -e ".nodes[] | select(.role == \"$1\").pid"; }
confine() { taskset --all-tasks --pid --cpu-list "$2" "$1" >/dev/null; }
now() { awk -v time="$EPOCHREALTIME" -v hz="$(getconf CLK_TCK)" 'NR == 1 { print time, ($2 + $4 + $7 + $8) / hz }' /proc/stat; }
since() { awk '{ printf "  %.2f s with %.1f cores busy", $3 - $1, ($4 - $2) / ($3 - $1) }' <<<"$1 $(now)"; }
series() { echo "(WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < $1) SELECT n FROM r) s"; }

# A strict read of every index needs all changes on all pages.
read_all() {
  local index queries=
  for index in PRIMARY a b c e; do queries+="SELECT SUM(id) FROM d.updated FORCE INDEX (\`$index\`);"; done
  sql "SET polarj_read_consistency = 'strict'; $queries" $((port + 1)) >/dev/null
}

build() { # CPUS
  confine "$primary" "$1"
  start=$(now)
  sql 'CREATE INDEX v ON d.indexed (v)'
  since "$start"
  confine "$primary" 0,1
  sql 'DROP INDEX v ON d.indexed'
}

replay() { # CPUS
  confine "$replica" "$1"
  read_all
  kill -STOP "$replica"
  sql 'UPDATE d.updated SET a = RAND() * 1e9, b = RAND() * 1e9, c = RAND() * 1e9, e = RAND() * 1e9'
  start=$(now)
  kill -CONT "$replica"
  read_all
  since "$start"
  confine "$replica" 0,1
  until [ "$(sql "SHOW GLOBAL STATUS LIKE 'Polarj_purge_backlog'" | cut -f2)" = 0 ]; do sleep 1; done
}

prepare_caches "$home" "$caches"
start_cluster "$home" "$caches" "$data" "$port" --processes --readers 1
primary=$(pid primary) replica=$(pid replica)
sql "CREATE DATABASE d; SET cte_max_recursion_depth = $((rows + updated));
  CREATE TABLE d.indexed (id INT PRIMARY KEY, v CHAR(32));
  INSERT INTO d.indexed SELECT n, MD5(n) FROM $(series "$rows");
  CREATE TABLE d.updated (id INT PRIMARY KEY, a INT, b INT, c INT, e INT, KEY (a), KEY (b), KEY (c), KEY (e));
  INSERT INTO d.updated (id) SELECT n FROM $(series "$updated")"
for work in build replay; do
  for ((round = 0; round <= ${ROUNDS:-5}; round++)); do
    printf '%s, one core and two:' $work
    $work 0
    $work 0,1
    echo
  done
done
if grep -q 'evicting replica' "$data"/log/*.log; then
  echo "The replica lost its lease while it was stopped, so it has not replayed every backlog. Lower UPDATED." >&2
  exit 1
fi
