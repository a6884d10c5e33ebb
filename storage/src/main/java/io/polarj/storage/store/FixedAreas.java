package io.polarj.storage.store;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.block.BlockTable;
import io.polarj.storage.disk.DeviceRange;
import io.polarj.storage.disk.DiskGeometry;
import java.util.ArrayList;
import java.util.List;

/**
 * Preallocates the superblocks, checkpoints, WAL and first table pages on the host file system,
 * because a failed checkpoint or WAL write would fail the disk. Data blocks get their space when
 * they are first written, and the other table pages from {@link TableSpace}.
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
    List<DeviceRange> ranges = new ArrayList<>();
    int pages = tablePages(geometry);
    boolean wholeTable = pages == geometry.extents().getFirst().tablePages();
    ranges.add(new DeviceRange(0, wholeTable ? geometry.block(0) : geometry.tablePage(pages, 0)));
    geometry.extents().stream().skip(1).forEach(extent -> ranges.add(extent.fixedAreas()));
    DeviceRange.forEach(
        ranges,
        device::allocate,
        error -> {
          if (error != null || wal == null) {
            done.completed(error);
          } else {
            wal.allocate(0, geometry.walOffset() + geometry.walBytes(), done);
          }
        });
  }

  /** The number of table pages that are preallocated with the areas. */
  static int tablePages(DiskGeometry geometry) {
    return (int) Math.min(BlockTable.INITIAL_PAGES, geometry.extents().getFirst().tablePages());
  }
}
