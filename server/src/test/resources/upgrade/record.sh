#!/usr/bin/env bash
# Records a data directory for UpgradeTest: record.sh PATH_TO_A_RELEASED_POLARJ ARCHIVE.tar.gz
# The cluster is killed with a transaction open, so the directory needs crash recovery.
# Needs the mariadb client.
set -euo pipefail
polarj=$1 archive=$2 port=8406
content=$(dirname "$0")/content.sql
data=$(mktemp -d)
trap 'rm -rf "$data"' EXIT
sql() { mariadb --no-defaults -h127.0.0.1 -P$port -uroot -N --unbuffered "$@"; }

printf '%s\n' 'volume.size = 256M' 'chunk.size = 64M' 'disk.size = 512M' 'disk.wal.size = 8M' \
  'redo.file.size = 1M' 'buffer.pool.size = 32M' 'replica.buffer.pool.size = 16M' \
  'user.app.password = "se\cret"' >"$data/polarj.conf"
"$polarj" up --data "$data" --port $port --readers 0 --detach
"$polarj" pfs mkfs --data "$data" --volume files --size 64M
"$polarj" pfs cp "$content" pfs:/content.sql --data "$data" --volume files
"$polarj" pfs snapshot --data "$data" --volume files
sql <"$content"
coproc sql shop
echo 'BEGIN; DELETE FROM visit WHERE n < 100; UPDATE town SET n = -1; SELECT 1;' >&"${COPROC[1]}"
read -r _ <&"${COPROC[0]}"
sql shop -e 'INSERT INTO item (stock) VALUES (9)' # also makes the open transaction's redo durable
kill -9 "$(<"$data/polarj.pid")"
until "$polarj" status --data "$data" | grep -q stopped; do sleep 0.2; done
for disk in "$data"/*/disk.img; do fallocate --dig-holes "$disk"; done
tar -C "$data" --sparse --exclude log --exclude polarj.pid --numeric-owner -czf "$archive" .
