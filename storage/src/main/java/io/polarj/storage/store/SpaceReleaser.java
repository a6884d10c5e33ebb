package io.polarj.storage.store;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.platform.loop.EventLoop;
import io.polarj.storage.block.BlockRun;
import io.polarj.storage.block.BlockTable;
import io.polarj.storage.disk.DeviceRange;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the space of long-free blocks to the file system that holds the disk. Blocks that are
 * free only for a moment keep their space, because allocating it again is expensive.
 *
 * <p>The table's emergency blocks are the exception. They are preallocated, and released when a
 * write finds the host full. The checkpoint that frees discarded blocks can then still complete.
 *
 * <p>A block is not free while its space changes. One run is in flight at a time. Confined to one
 * event loop.
 */
final class SpaceReleaser {
  private static final Logger LOG = LoggerFactory.getLogger(SpaceReleaser.class);

  /** The cost depends on the number of extents, not on their size. */
  private static final int MAX_BLOCKS = 4096;

  private static final int MAX_BLOCKS_WHEN_HURRIED = 65_536;

  /** A run takes at most this fraction of the free blocks. */
  private static final int PART = 4;

  private static final long PREALLOCATION_RETRY_NANOS = 10_000_000_000L;

  private final BlockDevice device;
  private final EventLoop loop;
  private final BlockTable table;
  private final long idleNanos;
  private long lookedNanos;
  private long preallocateNanos;
  private boolean inFlight;
  private boolean unsupported;

  /** The end of the preallocated emergency blocks, or 0. They move when the disk grows. */
  private int preallocatedEnd;

  private boolean emergency;

  /** Runs when {@link #releaseAll} has ended; null if that is not in progress. */
  private Runnable released;

  /**
   * @param idleNanos blocks are free for one to two such periods before their release; 0: never
   */
  SpaceReleaser(BlockDevice device, EventLoop loop, BlockTable table, long idleNanos) {
    this.device = device;
    this.loop = loop;
    this.table = table;
    this.idleNanos = idleNanos;
    this.lookedNanos = loop.clock().nanoTime();
    this.preallocateNanos = lookedNanos;
  }

  /**
   * Starts the next step, if there is one. Cheap; call it often.
   *
   * @param hostFull a write is waiting for space on the host
   * @param plenty the disk has space to spare for the preallocation
   */
  void advance(boolean hostFull, boolean plenty) {
    if (unsupported || inFlight) {
      return;
    }
    long now = loop.clock().nanoTime();
    if (hostFull && !emergency) {
      preallocatedEnd = 0;
      markAllIdle();
    }
    emergency = hostFull;
    if (plenty && preallocatedEnd != table.blockCount() && now - preallocateNanos >= 0) {
      preallocateNanos = now + PREALLOCATION_RETRY_NANOS;
      preallocate();
    } else if (idleNanos > 0 || emergency) {
      if (idleNanos > 0 && now - lookedNanos >= idleNanos) {
        lookedNanos = now;
        table.sampleIdle();
      }
      releaseNext();
    }
  }

  /** Releases all free blocks without delay, unless the release is disabled. */
  void releaseAll(Runnable done) {
    if (idleNanos == 0 || unsupported) {
      done.run();
      return;
    }
    released = done;
    markAllIdle();
    if (!inFlight) {
      releaseNext();
    }
  }

  private void markAllIdle() {
    table.sampleIdle();
    table.sampleIdle();
  }

  private void releaseNext() {
    boolean hurried = emergency || released != null;
    long max = Math.min(hurried ? MAX_BLOCKS_WHEN_HURRIED : MAX_BLOCKS, table.free() / PART);
    BlockRun run = unsupported ? null : table.takeIdle((int) max, emergency);
    if (run == null) {
      Runnable done = released;
      released = null;
      if (done != null) {
        done.run();
      }
      return;
    }
    inFlight = true;
    DeviceRange.forEach(
        ranges(run),
        device::discard,
        error -> {
          table.returnIdle(run, error == null);
          if (error == null) {
            loop.reached(StoreProbe.SPACE_GIVEN_BACK);
          } else if (!(error instanceof NoSpaceException)) { // a hole can need metadata
            unsupported = true;
            LOG.warn(
                "cannot release free blocks to the host file system, and will not try again: {}",
                error.getMessage());
          }
          ended(error == null);
        });
  }

  private void preallocate() {
    BlockRun run = table.takeEmergencyBlocks();
    if (run != null) {
      inFlight = true;
      DeviceRange.forEach(
          ranges(run),
          device::allocate,
          error -> {
            table.returnIdle(run, false);
            preallocatedEnd = error == null ? run.end() : 0;
            if (error != null) {
              LOG.warn(
                  "cannot preallocate the disk's emergency blocks yet: {}", error.getMessage());
            }
            ended(true);
          });
    }
  }

  private void ended(boolean succeeded) {
    inFlight = false;
    if (released != null || (emergency && succeeded)) {
      releaseNext();
    }
  }

  private List<DeviceRange> ranges(BlockRun run) {
    return table.geometry().blockRanges(run.first(), run.end());
  }
}
