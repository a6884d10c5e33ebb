package io.polarj.storage.store;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.disk.DiskGeometry;

/**
 * Preallocates the superblocks, checkpoints, WAL and block table on the host file system, because a
 * failed checkpoint or WAL write would fail the disk. Data blocks get their space when they are
 * first written.
 */
final class FixedAreas {
  private FixedAreas() {}

  /**
   * Preallocates the areas. Idempotent.
   *
   * @param wal the separate WAL device, or null
   */
  static void allocate(
      BlockDevice device, BlockDevice wal, DiskGeometry geometry, IoCallback done) {
    device.allocate(
        0,
        geometry.dataOffset(),
        error -> {
          if (error != null || wal == null) {
            done.completed(error);
          } else {
            wal.allocate(0, geometry.walOffset() + geometry.walBytes(), done);
          }
        });
  }
}
