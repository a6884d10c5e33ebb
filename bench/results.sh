#!/usr/bin/env bash
# Repeats the published results. Each part creates its servers, runs alone, and writes
# DIRECTORY/PART.txt. Without a part, the script runs those that DIRECTORY does not have yet.
#   bench/results.sh DIRECTORY [PART...]
# The parts are the functions in bench/results/, and docs/reference/BENCHMARKS.md lists what they need.
# Environment, with defaults: PORT=3406 CACHES=DIRECTORY/caches
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$home/bench/cluster-functions"
for page in "$home"/bench/results/*; do . "$page"; done
parts=$(sed -n 's/^part_\([a-z_]*\)().*/\1/p' "$home"/bench/results/* | tr _ - | xargs)
usage() { sed -n '2,/^set/{/^#/p}' "$0"; echo "# Parts: $parts"; exit 2; }
[ $# -ge 1 ] || usage
directory=$(realpath -m -- "$1")
shift
for part; do [[ " $parts " = *" $part "* ]] || usage; done
export PORT=${PORT:-3406} CACHES=${CACHES:-$directory/caches}
export POLARJ_CLASS_CACHES=$CACHES PATH=$home/bench:$home/bin:$PATH

url() { echo "jdbc:mariadb://127.0.0.1:$1/${2:-bench}"; } # PORT [DATABASE]
sql() { mariadb --no-defaults --skip-ssl -h127.0.0.1 -P"$1" -uroot -Nse "$2"; } # PORT STATEMENTS
compare() { polarj bench compare --report "$directory/$part.html" "$@"; }

cleanup=()
at_exit() { # COMMAND...: runs it when this subshell ends, before the commands that were given earlier
  cleanup[BASH_SUBSHELL]="${*@Q}; ${cleanup[BASH_SUBSHELL]:-}"
  # shellcheck disable=SC2064
  trap "set +e; ${cleanup[BASH_SUBSHELL]}" EXIT
}

cluster() { # NAME PORT OPTION...: a new cluster in $work/NAME, with $settings
  at_exit remove_cluster "$home" "$work/$1"
  start_cluster "$home" "$CACHES" "$work/$1" "${@:2}"
}

peer() { # mariadb|mysql|galera PORT OPTION...
  "$1-peer.sh" start "$work/$1" "${@:2}" >/dev/null
  at_exit "$1-peer.sh" stop "$work/$1"
}

mkdir -p "$directory"
prepare_caches "$home" "$CACHES"
for part in ${*:-$parts}; do
  [ $# -gt 0 ] || [ ! -f "$directory/$part.txt" ] || continue
  echo "== $part"
  work=$(mktemp -d "$directory/$part.XXX")
  ("part_${part//-/_}") | tee "$directory/$part.new"
  mv "$directory/$part.new" "$directory/$part.txt"
  rm -rf "$work"
done
