package io.polarj.storage.block;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.storage.disk.BufferPool;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.disk.WriteCount;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The write-back cache: the newest bytes of each applied sector that is not yet written to its
 * block. Reads check it first, and repeated writes of a sector cost one disk write.
 *
 * <p>Clients wait for the WAL, which may be on the same disk, so only a few blocks are written at a
 * time. Concurrency rises when the cache holds twice its write-back threshold, or on {@link
 * #hurry}.
 *
 * <p>INV-BLOCK-1: a sector leaves the cache only after its newest bytes are written. INV-BLOCK-2:
 * at most one write per block is in flight.
 *
 * <p>The log retains every entry with dirty sectors, because a checkpoint waits for {@link #drain},
 * so a crash loses nothing. A block for which the host file system has no space stays here until it
 * has. Confined to one event loop.
 */
public final class DirtySectors {
  private static final int SECTORS = DiskGeometry.SECTORS_PER_BLOCK;
  private static final int SECTOR_BYTES = DiskGeometry.SECTOR_BYTES;
  private static final int MAX_IN_FLIGHT = 16;

  /**
   * Barely delays a WAL on the same disk. Writing one block at a time would delay it for longer.
   */
  private static final int FEW_IN_FLIGHT = 4;

  private static final int CONTENDED_IN_FLIGHT = 2;

  /** On a contended disk, concurrency rises only at this multiple of the write-back threshold. */
  private static final int CONTENDED_BACKLOG = 8;

  private final BlockDevice device;
  private final BlockTable table;
  private final BufferPool buffers;
  private final Consumer<IOException> onFailure;
  private final int startAtSectors;
  private final Int2ObjectHashMap<DirtyBlock> blocks = new Int2ObjectHashMap<>();
  private final ArrayDeque<DirtyBlock> queue = new ArrayDeque<>();

  /** Blocks whose write ran out of space. They count as queued. */
  private final ArrayDeque<DirtyBlock> refused = new ArrayDeque<>();

  private boolean lacksSpace;
  private boolean hurried;
  private boolean contended;
  private int inFlight;
  private int sectors;
  private long drains;
  private final WriteCount writes = new WriteCount();
  private int undrained;
  private Runnable drained;
  private boolean failed;

  /**
   * Creates an empty cache.
   *
   * @param startAtBytes the dirty size at which write-back starts without a drain
   */
  public DirtySectors(
      BlockDevice device,
      BlockTable table,
      BufferPool buffers,
      long startAtBytes,
      Consumer<IOException> onFailure) {
    this.device = device;
    this.table = table;
    this.buffers = buffers;
    this.startAtSectors = (int) Math.min(Integer.MAX_VALUE, startAtBytes / SECTOR_BYTES);
    this.onFailure = onFailure;
  }

  public long bytes() {
    return (long) sectors * SECTOR_BYTES;
  }

  public WriteCount writes() {
    return writes;
  }

  void put(int block, int sector, byte[] payload, int at) {
    DirtyBlock dirty = blocks.get(block);
    if (dirty == null) {
      dirty = new DirtyBlock(block);
      blocks.put(block, dirty);
    }
    if (dirty.bytes[sector] == null) {
      sectors++;
    }
    dirty.bytes[sector] = payload;
    dirty.at[sector] = at;
    dirty.dirty |= 1 << sector;
    dirty.forgotten &= ~(1 << sector);
    enqueue(dirty);
    if (sectors >= startAtSectors) {
      startWrites();
    }
  }

  /** Writes back all dirty sectors at full concurrency. */
  public void hurry() {
    hurried = !queue.isEmpty();
    startWrites();
  }

  /** Copies the sector to the target if it is dirty. */
  boolean copy(int block, int sector, byte[] target, int at) {
    DirtyBlock dirty = blocks.get(block);
    if (dirty == null || dirty.bytes[sector] == null) {
      return false;
    }
    System.arraycopy(dirty.bytes[sector], dirty.at[sector], target, at, SECTOR_BYTES);
    return true;
  }

  /** The mask of the block's sectors that are in the cache. */
  int mask(int block) {
    DirtyBlock dirty = blocks.get(block);
    int mask = 0;
    for (int sector = 0; dirty != null && sector < SECTORS; sector++) {
      mask |= dirty.bytes[sector] != null ? 1 << sector : 0;
    }
    return mask;
  }

  /** Drops sectors from the cache. A write in flight completes, and its result is ignored. */
  void forget(int block, int forgotten) {
    DirtyBlock dirty = blocks.get(block);
    if (dirty == null) {
      return;
    }
    dirty.dirty &= ~forgotten;
    dirty.forgotten |= forgotten & dirty.writing;
    for (int sector = 0; sector < SECTORS; sector++) {
      boolean drop = (forgotten & ~dirty.writing & 1 << sector) != 0;
      if (drop && dirty.bytes[sector] != null) {
        dirty.bytes[sector] = null;
        sectors--;
      }
    }
    settle(dirty, forgotten & ~dirty.writing);
    if (dirty.dirty == 0 && dirty.writing == 0) {
      blocks.remove(block);
    }
  }

  /** Drops a block's sectors, and frees the block once no write to it is in flight. */
  void release(int block) {
    DirtyBlock dirty = blocks.get(block);
    if (dirty == null) {
      table.release(block);
      return;
    }
    dirty.released = true;
    if (dirty.writing == 0) {
      dirty.dirty = 0;
      finish(dirty);
    }
  }

  /** Runs the callback once all currently dirty sectors are written. Does not flush. */
  public void drain(Runnable done) {
    if (drained != null) {
      throw new IllegalStateException("a drain is in progress");
    }
    drains++;
    undrained = 0;
    for (DirtyBlock block : blocks.values()) {
      block.undrained = block.dirty | block.writing;
      if (block.undrained != 0) {
        undrained++;
      }
    }
    drained = done;
    if (undrained == 0) {
      endDrain();
    } else {
      startWrites();
    }
  }

  /** Whether a block is waiting for space on the host file system. */
  public boolean lacksSpace() {
    return lacksSpace;
  }

  /** Retries one block that ran out of space. If it succeeds, the others follow. */
  public void retry() {
    DirtyBlock first = refused.pollFirst();
    while (first != null && (first.dirty == 0 || first.released)) {
      first = refused.pollFirst();
    }
    if (first != null) {
      queue.addFirst(first);
      startWrites();
    } else if (inFlight == 0) {
      lacksSpace = false;
    }
  }

  private void endDrain() {
    Runnable done = drained;
    drained = null;
    done.run();
  }

  private void enqueue(DirtyBlock block) {
    if (!block.queued && block.writing == 0) {
      block.queued = true;
      queue.addLast(block);
    }
  }

  /** Sets whether one volume's write-back would delay the commits of others. */
  public void contended(boolean now) {
    contended = now;
  }

  private int inFlightLimit() {
    if (contended && sectors < (long) CONTENDED_BACKLOG * startAtSectors) {
      return CONTENDED_IN_FLIGHT;
    }
    return hurried || sectors >= 2L * startAtSectors ? MAX_IN_FLIGHT : FEW_IN_FLIGHT;
  }

  private void startWrites() {
    int max = inFlightLimit();
    while (!failed && inFlight < max && !queue.isEmpty()) {
      DirtyBlock block = queue.pollFirst();
      block.queued = false;
      if (block.dirty != 0 && block.writing == 0 && !block.released) {
        write(block);
      }
    }
    hurried &= !queue.isEmpty();
  }

  private void write(DirtyBlock block) {
    block.writing = block.dirty;
    block.dirty = 0;
    block.forgotten = 0;
    block.waited = block.refused;
    block.refused = false;
    block.writingDrain = drains;
    ByteBuffer buffer = buffers.take(DiskGeometry.BLOCK_BYTES);
    List<int[]> runs = new ArrayList<>(2);
    for (int sector = 0; sector < SECTORS; sector++) {
      if ((block.writing >>> sector & 1) == 0) {
        continue;
      }
      buffer.put(sector * SECTOR_BYTES, block.bytes[sector], block.at[sector], SECTOR_BYTES);
      int[] last = runs.isEmpty() ? null : runs.getLast();
      if (last != null && last[1] == sector) {
        last[1]++;
      } else {
        runs.add(new int[] {sector, sector + 1});
      }
    }
    inFlight++;
    writes.add(runs.size(), (long) Integer.bitCount(block.writing) * SECTOR_BYTES);
    block.runs = runs.size();
    for (int[] run : runs) {
      int from = run[0] * SECTOR_BYTES;
      ByteBuffer part = buffer.slice(from, (run[1] - run[0]) * SECTOR_BYTES);
      device.write(
          table.geometry().block(block.number) + from,
          part,
          error -> written(block, buffer, error));
    }
  }

  private void written(DirtyBlock block, ByteBuffer buffer, IOException error) {
    if (error instanceof NoSpaceException) {
      block.refused = true;
    } else if (error != null) {
      failed = true;
      onFailure.accept(error);
      return;
    }
    if (--block.runs > 0 || failed) {
      return;
    }
    inFlight--;
    buffers.release(buffer);
    if (block.refused && !block.released) {
      waitForSpace(block);
    } else {
      cleaned(block);
    }
    if (hurried || drained != null || sectors >= startAtSectors) {
      startWrites();
    }
  }

  /** Marks the sectors of the failed write dirty again, except those dropped meanwhile. */
  private void waitForSpace(DirtyBlock block) {
    int gone = block.writing & block.forgotten;
    block.dirty |= block.writing & ~gone;
    block.writing = 0;
    block.queued = true;
    refused.addLast(block);
    lacksSpace = true;
    forget(block.number, gone);
  }

  private void cleaned(DirtyBlock block) {
    if (block.waited && !block.refused) {
      lacksSpace = false;
      queue.addAll(refused);
      refused.clear();
    }
    int clean = block.writing & ~block.dirty;
    int done = block.writingDrain == drains ? block.writing : clean;
    block.writing = 0;
    for (int sector = 0; sector < SECTORS; sector++) {
      if ((clean >>> sector & 1) != 0) {
        block.bytes[sector] = null;
        sectors--;
      }
    }
    settle(block, done);
    if (block.released) {
      block.dirty = 0;
      settle(block, block.undrained);
      finish(block);
    } else if (block.dirty == 0) {
      blocks.remove(block.number);
    } else {
      enqueue(block);
    }
  }

  private void settle(DirtyBlock block, int done) {
    if (block.undrained == 0) {
      return;
    }
    block.undrained &= ~done;
    if (block.undrained == 0 && --undrained == 0 && drained != null) {
      endDrain();
    }
  }

  private void finish(DirtyBlock block) {
    for (int sector = 0; sector < SECTORS; sector++) {
      if (block.bytes[sector] != null) {
        block.bytes[sector] = null;
        sectors--;
      }
    }
    blocks.remove(block.number);
    table.release(block.number);
    settle(block, block.undrained);
  }

  /** One block's dirty sectors; masks have bit s for sector s. */
  private static final class DirtyBlock {
    final int number;
    final byte[][] bytes = new byte[SECTORS][];
    final int[] at = new int[SECTORS];
    int dirty;
    int writing;
    int undrained;
    long writingDrain;
    int runs;
    boolean queued;
    boolean released;

    /** The sectors in flight that have been dropped. */
    int forgotten;

    /** Whether its latest write ran out of space. */
    boolean refused;

    /** Whether its latest write is a retry after running out of space. */
    boolean waited;

    DirtyBlock(int number) {
      this.number = number;
    }
  }
}
