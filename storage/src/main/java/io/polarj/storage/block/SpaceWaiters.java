package io.polarj.storage.block;

import io.polarj.platform.loop.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Holds changes that need a block while the disk has none free. They are committed and in the log,
 * so nothing is lost. They continue once a discard, deletion or move frees a block. Confined to one
 * event loop.
 */
public final class SpaceWaiters {
  private static final long POLL_NANOS = 20_000_000L;

  /**
   * Blocks that followers still accept once the disk reports no free space, because leaders learn
   * of that late: half of the margin that a disk leaves on its host file system.
   */
  private static final int OVERDRAFT_BLOCKS = 512;

  /** Discarded blocks start a checkpoint after this long, because an idle disk has no other. */
  private static final long RECLAIM_NANOS = 5_000_000_000L;

  private final EventLoop loop;
  private final BlockTable table;
  private final Runnable reclaim;
  private final BooleanSupplier stopped;
  private List<Runnable> waiting = new ArrayList<>();

  /** The number of the table's free blocks that lack host space or memory. */
  private long unusable;

  private boolean exhausted;
  private long noneRetiredNanos;

  /**
   * Creates an empty queue.
   *
   * @param reclaim starts to free discarded blocks; cheap if there are none
   * @param stopped whether the disk has failed, which drops the waiting changes
   */
  public SpaceWaiters(EventLoop loop, BlockTable table, Runnable reclaim, BooleanSupplier stopped) {
    this.loop = loop;
    this.table = table;
    this.reclaim = reclaim;
    this.stopped = stopped;
  }

  /** Sets whether the disk is out of space, regardless of the table's free count. */
  public void exhausted(boolean now) {
    if (now != exhausted) {
      exhausted = now;
      unusable = now ? Math.max(0, table.free() - OVERDRAFT_BLOCKS) : 0;
    }
  }

  /** Starts to free the blocks that were discarded long ago. Cheap; call it often. */
  public void reclaimIfDue() {
    long now = loop.clock().nanoTime();
    if (!table.hasRetired()) {
      noneRetiredNanos = now;
    } else if (now - noneRetiredNanos >= RECLAIM_NANOS) {
      reclaim.run();
    }
  }

  /** The blocks that new entries and full copies may allocate. */
  long available() {
    return Math.max(0, table.free() - unusable);
  }

  /** Runs the change when a block may be free. The change must wait again if there is none. */
  void await(Runnable change) {
    if (waiting.isEmpty()) {
      loop.schedule(POLL_NANOS, this::poll);
    }
    waiting.add(change);
  }

  private void poll() {
    if (stopped.getAsBoolean()) {
      waiting.clear();
      return;
    }
    reclaim.run(); // the free blocks may be too few for the waiting changes
    if (table.free() == 0) {
      loop.schedule(POLL_NANOS, this::poll);
    } else {
      List<Runnable> now = waiting;
      waiting = new ArrayList<>();
      now.forEach(Runnable::run);
    }
  }
}
