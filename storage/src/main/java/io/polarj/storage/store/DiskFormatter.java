package io.polarj.storage.store;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.storage.disk.DiskFormatException;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.disk.Outcome;
import io.polarj.storage.disk.Superblock;
import io.polarj.storage.disk.SuperblockStore;
import io.polarj.storage.disk.WalHeader;
import io.polarj.storage.disk.WriteCount;
import java.io.IOException;

/**
 * Formats a device as a ChunkServer's disk. Writes the header of a separate WAL device, the first
 * checkpoint, and finally the superblock, so that a partly formatted disk has none. Old data cannot
 * pass as this disk's, because the random disk ID is new.
 */
public final class DiskFormatter {
  private final BlockDevice device;
  private final BlockDevice wal;

  public DiskFormatter(BlockDevice device) {
    this(device, null);
  }

  /**
   * Creates a formatter.
   *
   * @param wal the separate WAL device, or null to keep the WAL on the disk
   */
  public DiskFormatter(BlockDevice device, BlockDevice wal) {
    this.device = device;
    this.wal = wal;
  }

  /**
   * Formats the disk.
   *
   * @param diskId a random number
   * @param overwrite whether to format a device that is already a PolarJ disk, losing its data
   */
  public void format(
      long diskId,
      long clusterId,
      int nodeId,
      DiskGeometry geometry,
      boolean overwrite,
      Outcome<Superblock> done) {
    if (geometry.separateWal() != (wal != null)) {
      throw new IllegalArgumentException("the layout and the devices do not agree on the log");
    }
    Superblock superblock = new Superblock(diskId, clusterId, nodeId, geometry);
    SuperblockStore store = new SuperblockStore(device);
    if (overwrite) {
      allocate(superblock, store, done);
      return;
    }
    store.find((found, error) -> {
      if (error != null || found != null) {
        done.completed(
            null,
            error != null
                ? error
                : new DiskFormatException(
                    "the device is already the disk of node %d of cluster %d; formatting it would lose"
                            .formatted(found.nodeId(), found.clusterId())
                        + " its data"));
      } else if (wal == null) {
        allocate(superblock, store, done);
      } else {
        WalHeader.checkFree(
            wal,
            taken -> {
              if (taken != null) {
                done.completed(null, taken);
              } else {
                allocate(superblock, store, done);
              }
            });
      }
    });
  }

  private void allocate(Superblock superblock, SuperblockStore store, Outcome<Superblock> done) {
    FixedAreas.allocate(
        device,
        wal,
        superblock.geometry(),
        error -> {
          if (error != null) {
            done.completed(null, error);
          } else {
            writeWalHeader(superblock, store, done);
          }
        });
  }

  private void writeWalHeader(
      Superblock superblock, SuperblockStore store, Outcome<Superblock> done) {
    if (wal == null) {
      writeCheckpoint(superblock, store, done);
      return;
    }
    WalHeader.write(
        wal,
        superblock,
        error -> {
          if (error != null) {
            done.completed(null, error);
          } else {
            writeCheckpoint(superblock, store, done);
          }
        });
  }

  private void writeCheckpoint(
      Superblock superblock, SuperblockStore store, Outcome<Superblock> done) {
    ImageBuffer image = new ImageBuffer(superblock.geometry());
    CheckpointImage first = CheckpointImage.first();
    try {
      image.write(
          device,
          first.generation(),
          first.encode(superblock.diskId(), image),
          new WriteCount(),
          error -> {
            if (error != null) {
              done.completed(null, error);
              return;
            }
            device.flush(flushError -> {
              if (flushError != null) {
                done.completed(null, flushError);
              } else {
                store.write(superblock, done);
              }
            });
          });
    } catch (IOException e) {
      done.completed(null, e);
    }
  }
}
