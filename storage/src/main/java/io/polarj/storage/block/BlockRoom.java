package io.polarj.storage.block;

import io.polarj.platform.loop.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Where changes wait that need a block while the disk has none free. They are decided and in the
 * log, so nothing is lost by it: they go on when something else was discarded, deleted or moved
 * away. One loop only.
 */
public final class BlockRoom {
  private static final long LOOK_NANOS = 20_000_000L;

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
  private final BooleanSupplier over;
  private List<Runnable> waiting = new ArrayList<>();

  /** So many of the table's free blocks have no space on the host or no memory. */
  private long unusable;

  private boolean exhausted;
  private long noneRetiredNanos;

  /**
   * @param reclaim begins to make discarded blocks free; cheap when there are none
   * @param over whether the disk has ended, and with it the waiting
   */
  public BlockRoom(EventLoop loop, BlockTable table, Runnable reclaim, BooleanSupplier over) {
    this.loop = loop;
    this.table = table;
    this.reclaim = reclaim;
    this.over = over;
  }

  /** Tells whether the disk has no free space, whatever the table says. */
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

  /** Runs the change, later, when a block may be free; it waits again when there is none. */
  void await(Runnable change) {
    if (waiting.isEmpty()) {
      loop.schedule(LOOK_NANOS, this::look);
    }
    waiting.add(change);
  }

  private void look() {
    if (over.getAsBoolean()) {
      waiting.clear();
      return;
    }
    reclaim.run(); // one block may be free, and too few for whoever waits
    if (table.free() == 0) {
      loop.schedule(LOOK_NANOS, this::look);
    } else {
      List<Runnable> now = waiting;
      waiting = new ArrayList<>();
      now.forEach(Runnable::run);
    }
  }
}
