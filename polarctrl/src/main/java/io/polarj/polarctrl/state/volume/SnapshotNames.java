package io.polarj.polarctrl.state.volume;

import io.polarj.platform.net.Address;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.NameSnapshots;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.StorageMessage;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Stores the names and times of a volume's snapshots on every replica of its first chunk, so that
 * they survive the loss of PolarCtrl's store. Missing names are derived from the reports each time.
 * That covers new replicas, outages, lost messages and restarts of PolarCtrl.
 */
public final class SnapshotNames {
  private static final long CHECK_INTERVAL_NANOS = 1_000_000_000L;

  private final ControlParts parts;
  private final SnapshotTable snapshots;
  private final BiConsumer<Address, StorageMessage> send;
  private long checkedNanos;
  private boolean checked;

  public SnapshotNames(
      ControlParts parts, SnapshotTable snapshots, BiConsumer<Address, StorageMessage> send) {
    this.parts = parts;
    this.snapshots = snapshots;
    this.send = send;
  }

  public void tick(long nowNanos) {
    if (checked && nowNanos - checkedNanos < CHECK_INTERVAL_NANOS) {
      return;
    }
    checked = true;
    checkedNanos = nowNanos;
    for (Volume volume : parts.volumes().all()) {
      ChunkId first = new ChunkId(volume.info.id(), 0);
      for (var replica : parts.reports().replicas(first).entrySet()) {
        int node = replica.getKey();
        List<SnapshotName> missing =
            snapshots.names(first.volume(), replica.getValue().report().snapshots().unnamed());
        if (!missing.isEmpty() && parts.nodes().up(node, nowNanos)) {
          long id = parts.calls().newId();
          send.accept(parts.nodes().address(node), new NameSnapshots(id, first, missing));
        }
      }
    }
  }
}
