#!/usr/bin/env bash
# Measures what switchovers cost the writers on a proxy, beside an idle open transaction.
#   bench/switchover.sh DATA_DIRECTORY PROXY_PORT NODE:SECONDS...
# For each argument, it runs sysbench's write_only for that long, and after 3 s switches over to that
# node, unless the node is "none". It prints the longest transaction, which includes the pause, and
# each second's rate. Any error but a deadlock ends it. The cluster runs on this host, and admits root
# without a password. Environment, with defaults: THREADS=16 ROWS=400000.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
[ $# -ge 3 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
data=$1 port=$2
shift 2
log=$(mktemp)
trap 'kill $(jobs -p) 2>/dev/null || true; rm "$log"' EXIT

sql=(mariadb --no-defaults --skip-ssl --skip-reconnect -h127.0.0.1 -P"$port" -uroot -Ns)
load=(sysbench oltp_write_only --mysql-host=127.0.0.1 --mysql-port="$port" --mysql-user=root
  --mysql-db=switchover --tables=4 --table-size=$((${ROWS:-400000} / 4)) --rand-type=uniform
  --threads="${THREADS:-16}" --mysql-ignore-errors=1213)

if [ -z "$("${sql[@]}" -e "SHOW DATABASES LIKE 'switchover'")" ]; then
  "${sql[@]}" -e 'CREATE DATABASE switchover; CREATE TABLE switchover.idle (id SERIAL)'
  "${load[@]}" prepare >/dev/null
fi
for step; do
  node=${step%:*}
  "${load[@]}" --time="${step#*:}" --report-interval=1 run >"$log" &
  writers=$!
  if [ "$node" != none ]; then
    {
      echo 'BEGIN; INSERT INTO switchover.idle VALUES ();'
      sleep 3
      POLARJ_JAVA_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' \
        "$home/bin/polarj" switchover --to "$node" --data "$data" >/dev/null
      kill -0 "$writers" || { echo "the load has ended first; give $node more seconds" >&2; exit 1; }
      echo 'COMMIT;'
    } | "${sql[@]}"
  fi
  wait "$writers" || { tail "$log" >&2; exit 1; }
  awk -v node="$node" '
    / tps: / { rates = rates " " int($7) }
    /ignored errors:/ { errors = $3 }
    /max:/ { printf "%s: longest transaction %d ms, error 1213 %d times, per second:%s\n", node, $2, errors, rates }' "$log"
done
