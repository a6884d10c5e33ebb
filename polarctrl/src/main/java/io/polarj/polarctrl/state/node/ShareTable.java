package io.polarj.polarctrl.state.node;

import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.storage.protocol.DiskShares;
import io.polarj.storage.protocol.StorageLimits;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** How the live ChunkServers divide their disks. Empty unless the pool has further instances. */
@NullMarked
public final class ShareTable {
  private static final long MAX_MARGIN_BLOCKS = (2L << 30) / StorageLimits.BLOCK_BYTES;
  private static final int LARGEST_WRITE_BLOCKS =
      StorageLimits.MAX_WRITE_BYTES / StorageLimits.BLOCK_BYTES + 1;

  private record Entry(DiskShares shares, long heardNanos) {}

  private final Map<Integer, Entry> disks = new TreeMap<>();
  private final long timeoutNanos;

  public ShareTable(long timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
  }

  public void heard(DiskShares shares, long nowNanos) {
    disks.put(shares.node(), new Entry(shares, nowNanos));
  }

  public void tick(long nowNanos) {
    disks.values().removeIf(entry -> nowNanos - entry.heardNanos > timeoutNanos);
  }

  public boolean isEmpty() {
    return disks.isEmpty();
  }

  /** The headroom of all volumes on the node's disk. */
  public long heldBackBytes(int node) {
    Entry entry = disks.get(node);
    return entry == null ? 0 : entry.shares.heldBackBlocks() * StorageLimits.BLOCK_BYTES;
  }

  /** Whether some disk may refuse the volume's next write. */
  public boolean usedUp(long volume) {
    return disksOf(volume).anyMatch(disk -> disk.allowance(volume) < LARGEST_WRITE_BLOCKS);
  }

  /** Adds {@link ServiceInfo#SPARE_BYTES} to the report of a primary. */
  public ServiceStatus withSpareBytes(ServiceStatus status) {
    ServiceInfo service = status.service();
    OptionalLong blocks =
        disksOf(service.volume())
            .mapToLong(disk ->
                disk.allowance(service.volume())
                    - Math.min(disk.headroomBlocks() / 4, MAX_MARGIN_BLOCKS))
            .min();
    if (service.kind() != ServiceKind.PRIMARY || blocks.isEmpty()) {
      return status;
    }
    String bytes = String.valueOf(blocks.getAsLong() * StorageLimits.BLOCK_BYTES);
    return new ServiceStatus(
        service.withDetail(ServiceInfo.SPARE_BYTES, bytes), status.live(), status.ageMillis());
  }

  private Stream<DiskShares> disksOf(long volume) {
    return disks.values().stream()
        .map(Entry::shares)
        .filter(disk -> disk.allowances().containsKey(volume));
  }
}
