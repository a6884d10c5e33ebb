package io.polarj.storage.store;

import io.polarj.platform.disk.NoSpaceException;
import io.polarj.storage.disk.DeviceRange;
import io.polarj.storage.disk.DiskGeometry;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preallocates the block table on the host file system, ahead of the pages in use.
 *
 * <p>INV-CKPT-5: a table page is written only after its space is allocated, so a full host delays a
 * checkpoint and never fails it. Confined to one event loop.
 */
final class TableSpace {
  private static final Logger LOG = LoggerFactory.getLogger(TableSpace.class);
  private static final long RETRY_NANOS = 500_000_000L;

  private final Disk disk;
  private int allocatedPages;

  /** False before {@link #start}, during a request, and until a failed one may be retried. */
  private boolean ready;

  private boolean refused;
  private int neededPages;
  private Runnable waiter;

  TableSpace(Disk disk) {
    this.disk = disk;
    allocatedPages = FixedAreas.tablePages(disk.table.geometry());
  }

  /** First releases the unused part of the table, which releases up to 0.3 preallocate. */
  void start() {
    DiskGeometry geometry = disk.table.geometry();
    DeviceRange.forEach(
        geometry.tableRanges(disk.table.activePages(), geometry.tablePages()),
        disk.device::discard,
        error -> {
          if (error != null) {
            LOG.info("cannot release the unused part of the block table: {}", error.getMessage());
          }
          resume();
        });
  }

  /** Runs the step once that many leading pages have space. Only one step may wait. */
  void await(int pages, Runnable step) {
    neededPages = pages;
    waiter = step;
    advance();
  }

  /** Whether a checkpoint is waiting for space on the host. */
  boolean lacksSpace() {
    return refused && waiter != null;
  }

  /** Starts the next allocation, if one is due. Cheap; call it often. */
  void advance() {
    if (waiter != null && neededPages <= allocatedPages) {
      Runnable step = waiter;
      waiter = null;
      step.run();
    }
    int target = waiter != null ? neededPages : disk.table.activePages();
    if (ready && target > allocatedPages && disk.failure() == null) {
      ready = false;
      DeviceRange.forEach(
          disk.table.geometry().tableRanges(allocatedPages, target),
          disk.device::allocate,
          error -> allocated(target, error));
    }
  }

  private void allocated(int pages, IOException error) {
    refused = error instanceof NoSpaceException;
    if (refused) {
      disk.loop.schedule(RETRY_NANOS, () -> ready = true);
    } else if (error != null) {
      disk.fail(error);
    } else {
      allocatedPages = pages;
      resume();
    }
  }

  private void resume() {
    ready = true;
    advance();
  }
}
