package io.polarj.polarctrl.state.volume;

import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ServiceTable;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.storage.protocol.DiskState;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes a volume's temporary snapshots when full disks, or its used-up share of them, refuse its
 * writer's overwrites. Under a snapshot, even redo needs new blocks, so no statement could free
 * space until the backup has ended. A snapshot that has a clone is kept.
 */
public final class TemporarySnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(TemporarySnapshots.class);

  private final ControlParts parts;
  private final SnapshotTable snapshots;
  private final ServiceTable services;

  public TemporarySnapshots(ControlParts parts, SnapshotTable snapshots, ServiceTable services) {
    this.parts = parts;
    this.snapshots = snapshots;
    this.services = services;
  }

  public void tick(long nowNanos) {
    boolean full = anyDiskIsFull(nowNanos);
    if (!full && parts.shares().isEmpty()) {
      return;
    }
    for (ServiceStatus status : services.status(nowNanos)) {
      Volume volume = parts.volumes().find(status.service().volume());
      if (status.live()
          && volume != null
          && status.service().details().containsKey(ServiceInfo.OVERWRITES_REFUSED)
          && (full || parts.shares().usedUp(volume.info.id()))) {
        deleteOne(volume.info.name(), nowNanos);
      }
    }
  }

  private boolean anyDiskIsFull(long nowNanos) {
    for (NodeTable.Node node : parts.nodes().all()) {
      if (parts.nodes().live(node, nowNanos) && node.beat().disk() == DiskState.FULL) {
        return true;
      }
    }
    return false;
  }

  private void deleteOne(String volume, long nowNanos) {
    List<SnapshotView> all = snapshots.list(volume);
    if (!all.stream().allMatch(snapshot -> snapshot.state().equals("READY"))) {
      return; // A volume has one operation at a time.
    }
    for (SnapshotView snapshot : all) {
      if (snapshot.name().startsWith(SnapshotView.TEMPORARY) && snapshot.clones().isEmpty()) {
        snapshots.delete(volume, snapshot.number(), nowNanos);
        LOG.warn(
            "deleting snapshot {} of volume {} ({}): the disks are full, and it blocks writes",
            snapshot.number(),
            volume,
            snapshot.name());
        return;
      }
    }
  }
}
