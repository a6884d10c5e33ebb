package io.polarj.storage.store;

import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.disk.DeviceRange;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.disk.Superblock;
import io.polarj.storage.disk.SuperblockStore;
import java.io.IOException;

/**
 * Grows an open disk: enlarges the device, preallocates the new extent's checkpoint areas, and
 * replaces the superblock.
 *
 * <p>INV-STORE-3: the extent is used only once the superblock lists it durably. A crash leaves
 * either size, with all data. Confined to one event loop.
 */
public final class DiskGrower {
  private final Disk disk;
  private boolean growing;

  public DiskGrower(Disk disk) {
    this.disk = disk;
  }

  /**
   * Grows the disk, unless it has that size. Releases up to 0.3 refuse a disk that has grown.
   *
   * @param bytes the new size, or 0 for at least the size of the host file system
   */
  public void grow(long bytes, IoCallback done) {
    if (disk.failure() != null || bytes == geometry().deviceBytes()) {
      done.completed(disk.failure());
      return;
    }
    if (growing) {
      done.completed(new IOException("the disk is already growing; retry"));
      return;
    }
    growing = true;
    IoCallback ended =
        error -> {
          growing = false;
          done.completed(error);
        };
    if (bytes != 0) {
      growTo(bytes, ended);
      return;
    }
    disk.device.grow(
        0,
        then(
            ended,
            () -> {
              if (disk.device.size() < geometry().deviceBytes() + DiskGeometry.MIN_GROWTH_BYTES) {
                ended.completed(null);
              } else {
                growTo(disk.device.size(), ended);
              }
            }));
  }

  private void growTo(long bytes, IoCallback done) {
    DiskGeometry grown;
    try {
      grown = geometry().grownTo(bytes);
    } catch (IllegalArgumentException e) {
      done.completed(new IOException(e.getMessage(), e));
      return;
    }
    DeviceRange areas = grown.extents().getLast().fixedAreas();
    IoCallback allocated = then(done, () -> commit(grown, done));
    disk.device.grow(
        bytes, then(done, () -> disk.device.allocate(areas.offset(), areas.bytes(), allocated)));
  }

  private void commit(DiskGeometry grown, IoCallback done) {
    Superblock old = disk.superblock;
    Superblock larger = new Superblock(old.diskId(), old.clusterId(), old.nodeId(), grown);
    new SuperblockStore(disk.device)
        .replace(
            larger,
            error -> {
              if (error != null) {
                disk.fail(error);
              } else {
                disk.grown(larger);
              }
              done.completed(error);
            });
  }

  private DiskGeometry geometry() {
    return disk.superblock.geometry();
  }

  private static IoCallback then(IoCallback failed, Runnable next) {
    return error -> {
      if (error != null) {
        failed.completed(error);
      } else {
        next.run();
      }
    };
  }
}
