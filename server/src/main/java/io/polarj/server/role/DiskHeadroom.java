package io.polarj.server.role;

import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.NodeStatus;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.StatusReply;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * How much more data the disks of the ChunkServers and page servers can take before the fullest
 * reaches its margin. In a pool with several instances, only this instance's share counts. It asks
 * PolarCtrl in the background, and only while it is used. Thread-safe.
 */
@NullMarked
final class DiskHeadroom {

  private static final long UNKNOWN = Long.MAX_VALUE;
  private static final long MAX_MARGIN_BYTES = 2L << 30;
  private static final long BLOCK_BYTES = 64 << 10;
  private static final long REFRESH_NANOS = 1_000_000_000L;
  private static final long MAX_AGE_NANOS = 5 * REFRESH_NANOS;

  private final PolarCtrlClient polarCtrl;
  private final String scope;
  private final int copies;
  private final boolean usesLog;
  private boolean asking;
  private long answeredNanos = System.nanoTime() - MAX_AGE_NANOS;
  private long bytes = UNKNOWN;

  DiskHeadroom(PolarCtrlClient polarCtrl, String scope, int copies, boolean usesLog) {
    this.polarCtrl = polarCtrl;
    this.scope = scope;
    this.copies = copies;
    this.usesLog = usesLog;
  }

  /** Does not block. An old figure counts as unknown, so that no data is purged because of it. */
  synchronized long bytes() {
    long ageNanos = System.nanoTime() - answeredNanos;
    if (!asking && ageNanos >= REFRESH_NANOS) {
      asking = true;
      var _ =
          polarCtrl
              .status(scope)
              .whenComplete((status, failure) ->
                  answered(failure == null ? of(status, copies, usesLog) : UNKNOWN));
    }
    return ageNanos < MAX_AGE_NANOS ? bytes : UNKNOWN;
  }

  private synchronized void answered(long value) {
    bytes = value;
    answeredNanos = System.nanoTime();
    asking = false;
  }

  /** A page server has all pages. ChunkServers share them. */
  static long of(StatusReply status, int copies, boolean usesLog) {
    if (usesLog) {
      return reported(status, ServiceKind.PAGE_SERVER).orElse(UNKNOWN);
    }
    List<NodeStatus> disks =
        status.nodes().stream().filter(node -> node.live() && node.chunks() > 0).toList();
    OptionalLong share = reported(status, ServiceKind.PRIMARY);
    if (share.isPresent()) {
      return share.getAsLong() * Math.max(disks.size(), copies) / copies;
    }
    return disks.stream()
        .mapToLong(
            disk -> ofDisk(disk.totalBlocks() * BLOCK_BYTES, disk.freeBlocks() * BLOCK_BYTES))
        .map(spare -> spare * Math.max(disks.size(), copies) / copies)
        .min()
        .orElse(UNKNOWN);
  }

  private static OptionalLong reported(StatusReply status, ServiceKind kind) {
    return status.services().stream()
        .filter(each -> each.live() && each.service().kind() == kind)
        .flatMap(each -> Stream.ofNullable(each.service().details().get(ServiceInfo.SPARE_BYTES)))
        .mapToLong(Long::parseLong)
        .min();
  }

  static long ofDisk(long totalBytes, long freeBytes) {
    return freeBytes - Math.min(totalBytes / 20, MAX_MARGIN_BYTES);
  }
}
