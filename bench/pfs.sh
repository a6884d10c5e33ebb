#!/usr/bin/env bash
# What PolarFS costs: bare chunks, library, read-only mount, FUSE and the host's own file system side by side, and a volume with a million files.
#   bench/pfs.sh [DIRECTORY]     DIRECTORY: on the disk that counts (default: .); FUSE takes root. About 3 minutes for each part on a quiet machine.
# It prints Markdown tables; part 1 or 2 alone with PARTS=1. ROUNDS=3 MILLIS=600 FILES=1000000 MODE=uring (or file).
#   ONLY='overwrite 4 KiB' measures only the lines of part 1 that this expression fits, WAYS='chunks|library$' only these columns.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
in=${1:-.}
jdk=$("$home/bin/find-jdk")
"$home/polarj" settings >/dev/null # builds what is not built yet
java() {
  "$jdk/bin/java" --enable-native-access=ALL-UNNAMED --add-exports java.base/jdk.internal.misc=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -XX:-UsePerfData -XX:+UseSerialGC -XX:MaxDirectMemorySize=2g "$@"
}
date -u +%FT%TZ
uptime
case ${PARTS:-1 2} in *1*) java -Xmx1500m -cp "$home/server/target/lib/*" io.polarj.bench.storage.PfsBench "$in" "${ROUNDS:-3}" "${MILLIS:-600}" "${MODE:-uring}" "${ONLY:-}" "${WAYS:-}" ;; esac
case ${PARTS:-1 2} in *2*) java -Xmx4g -cp "$home/server/target/lib/*" io.polarj.bench.storage.ScaleBench "$in" "${FILES:-1000000}" 8 "${MODE:-uring}" ;; esac
