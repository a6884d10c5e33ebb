package io.polarj.polarctrl.state;

import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.state.repair.Mover;
import io.polarj.polarctrl.state.repair.OrphanTable;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.state.volume.SnapshotTable;
import io.polarj.polarctrl.state.volume.Volume;
import io.polarj.polarctrl.state.volume.VolumeOrders;
import io.polarj.polarctrl.state.volume.WriterTable;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.storage.protocol.ChunkId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes volumes in one transaction. From then on, any replica of the volume that a ChunkServer
 * reports is deleted, however late, and the volume's ID is never reused.
 */
final class VolumeDeletion {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeDeletion.class);

  private final ControlParts parts;
  private final VolumeOrders orders;
  private final Mover mover;
  private final OrphanTable orphans;
  private final SnapshotTable snapshots;
  private final WriterTable writers;

  VolumeDeletion(
      ControlParts parts,
      VolumeOrders orders,
      Mover mover,
      OrphanTable orphans,
      SnapshotTable snapshots,
      WriterTable writers) {
    this.parts = parts;
    this.orders = orders;
    this.mover = mover;
    this.orphans = orphans;
    this.snapshots = snapshots;
    this.writers = writers;
  }

  /** With {@code force}, the volume is deleted even if it is mounted for writing. */
  void delete(Volume volume, boolean force, long nowNanos) {
    VolumeInfo info = volume.info();
    for (VolumeInfo other : parts.volumes().infos()) {
      if (other.parent() == info.id()) {
        throw new RefusedException(
            CtrlStatus.INVALID,
            "volume '%s' was cloned from '%s' and reads it; detach or delete the clone first"
                .formatted(other.name(), info.name()));
      }
    }
    if (volume.hasWriter(nowNanos) && !force) {
      throw new RefusedException(
          CtrlStatus.WRITER_BUSY,
          "volume '%s' is mounted for writing by '%s'; unmount it, or use --force"
              .formatted(info.name(), info.writer()));
    }
    mover.deleted(info.id());
    end(info.id());
    writers.deleted(volume);
    LOG.info("volume '{}', number {}, is deleted", info.name(), info.id());
  }

  /** Deletes the replicas of a volume that the store does not know. */
  void forget(long id) {
    boolean reported = false;
    for (ChunkId chunk : parts.volumes().unknownChunks()) {
      reported |= chunk.volume() == id;
    }
    if (!reported) {
      throw new RefusedException(
          CtrlStatus.NOT_FOUND,
          "no ChunkServer reports a volume number " + id + " that is not known");
    }
    end(id);
    LOG.info("volume number {}, which the database did not know, is deleted", id);
  }

  private void end(long id) {
    parts.store().save(new StoreChange().deleted(id));
    parts.volumes().remove(id);
    snapshots.deleted(id);
    orphans.deleted(id);
    orders.forget(id);
  }
}
