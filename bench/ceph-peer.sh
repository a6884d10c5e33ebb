#!/usr/bin/env bash
# Runs a new Ceph cluster on loopback, and mounts its CephFS at DIRECTORY/mount. It has one monitor,
# one metadata server and three copies on three BlueStore files of 3 GiB. Needs root, for FUSE.
#   bench/ceph-peer.sh start DIRECTORY [PORT] | stop DIRECTORY
# The monitor has PORT (default 3380), and the other daemons have up to 40 ports after it.
set -euo pipefail
[ $# -ge 2 ] || { sed -n '2,/^set/{/^#/p}' "$0"; exit 2; }
directory=$(realpath -m -- "$2") port=${3:-3380}
export CEPH_CONF=$directory/ceph.conf

fail() {
  echo "$*" >&2
  exit 1
}

configure() {
  cat >"$CEPH_CONF" <<END
[global]
fsid = $1
mon host = v2:127.0.0.1:$port
public addr = 127.0.0.1
cluster addr = 127.0.0.1
ms bind msgr1 = false
ms bind port min = $((port + 1))
ms bind port max = $((port + 40))
auth cluster required = none
auth service required = none
auth client required = none
run dir = $directory
crash dir = $directory
pid file = $directory/\$name.pid
log file = $directory/\$name.log
mon cluster log file = $directory/cluster.log
mon data = $directory/mon
mds data = $directory/mds
osd data = $directory/osd-\$id
osd crush chooseleaf type = 0
osd pool default size = 3
osd pool default pg autoscale mode = off
# No cache, as on ext4 and PolarFS. The JDK cannot use O_DIRECT here, whose block size is 4 MiB.
bluestore default buffered read = false
fuse disable pagecache = true
client oc = false
END
  for subsystem in ms osd bluestore bluefs bdev rocksdb objecter client; do
    echo "debug $subsystem = 0/0"
  done >>"$CEPH_CONF"
}

admin() {
  timeout 120 ceph "$@"
}

start() {
  local fsid osd uuid
  fsid=$(</proc/sys/kernel/random/uuid)
  mkdir "$directory"/{mon,mds,mount,osd-{0,1,2}}
  configure "$fsid"
  monmaptool --create --addv a "[v2:127.0.0.1:$port]" --fsid "$fsid" "$directory/monmap"
  ceph-mon -i a --mkfs --monmap "$directory/monmap"
  ceph-mon -i a --public-addr "v2:127.0.0.1:$port"
  for osd in 0 1 2; do
    uuid=$(</proc/sys/kernel/random/uuid)
    admin osd new "$uuid" $osd
    # BlueStore keeps writing to new places, and a hole would cost it a commit of the host's journal.
    dd if=/dev/zero of="$directory/osd-$osd/block" bs=4M count=768 oflag=direct status=none
    ceph-osd -i $osd --mkfs --osd-uuid "$uuid" --bluestore-block-size 0
    ceph-osd -i $osd
  done
  admin osd pool create metadata 8
  admin osd pool create data 64
  admin fs new bench metadata data
  ceph-mds -i a
  until [[ $(admin mds stat) = *up:active* ]]; do
    [ $SECONDS -lt 600 ] || fail "The metadata server did not become active."
    sleep 1
  done
  ceph-fuse -f "$directory/mount" &
  echo $! >"$directory/fuse.a.pid"
  until mountpoint -q "$directory/mount"; do
    kill -0 $! && [ $SECONDS -lt 600 ] || fail "CephFS was not mounted."
    sleep 0.2
  done
}

# The data is disposable. The command line shows that a process ID has not been reused.
stop() {
  local file
  ! mountpoint -q "$directory/mount" || umount "$directory/mount"
  for file in "$directory"/{fuse,mds,osd,mon}.*.pid; do
    if [ -s "$file" ] && grep -qs ^ceph- "/proc/$(<"$file")/cmdline"; then
      kill -KILL "$(<"$file")"
    fi
  done
}

case $1 in
  start)
    command -v ceph-mon >/dev/null && command -v ceph-fuse >/dev/null ||
      fail "Ceph is missing. On Debian: apt-get install ceph-mon ceph-osd ceph-mds ceph-fuse"
    [ ! -e "$directory" ] || fail "$directory has been used before. Stop its daemons, and delete it."
    mkdir -p "$directory"
    trap 'echo "Ceph did not start. See $directory/log" >&2; stop' EXIT
    (start) &>"$directory/log" </dev/null
    trap - EXIT
    ;;
  stop) stop ;;
  *) fail "unknown command $1" ;;
esac
