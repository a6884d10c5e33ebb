package io.polarj.engine.lsm.extent;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Block;
import io.polarj.engine.lsm.block.ExtentIndex;
import io.polarj.engine.lsm.block.Keys;
import java.util.Objects;

/**
 * Iterates over a range of a {@link SortedRun}, tombstones included. The key at the edge of an
 * extent is known from the manifest, so a merge that ends before that record reads no block of the
 * extent. Not thread-safe.
 */
public final class RunCursor implements IndexCursor {
  /** A scan reads this many blocks ahead once it has read that many. */
  private static final int READ_AHEAD_BLOCKS = 32;

  private static final int BLOCKS_BEFORE_READ_AHEAD = 4;

  private final SortedRun run;
  private final KeyBounds bounds;
  private final int step;
  private final boolean caches;
  private final int valueBytes;

  private int extentNo;
  private int blockNo;
  private int record;
  private Block block;
  private byte[] key;
  private boolean ended;
  private int blocksRead;

  /** Whether the current record is the extent's first in scan order, and has not been read. */
  private boolean atEdge;

  /** Whether the current block may reach beyond the range. */
  private boolean lastBlock;

  /** Reads whole values in ascending order, past the block cache. */
  public RunCursor(SortedRun run, KeyBounds bounds) {
    this(run, bounds, /* reverse= */ false, /* caches= */ false, IndexStore.WHOLE);
  }

  /** Reads through the block cache, and may cut long values after {@code valueBytes}. */
  public RunCursor(SortedRun run, KeyBounds bounds, boolean reverse, int valueBytes) {
    this(run, bounds, reverse, /* caches= */ true, valueBytes);
  }

  private RunCursor(
      SortedRun run, KeyBounds bounds, boolean reverse, boolean caches, int valueBytes) {
    this.valueBytes = valueBytes;
    this.run = run;
    this.bounds = bounds;
    this.step = reverse ? -1 : 1;
    this.caches = caches;
  }

  @Override
  public boolean next() {
    if (ended) {
      return false;
    }
    if (key != null) {
      enterExtent();
      record += step;
    } else {
      ended = !(step > 0 ? seekUp() : seekDown());
    }
    while (!ended && !atEdge && (record < 0 || record >= block.count())) {
      ended = lastBlock || !nextBlock();
    }
    if (atEdge) {
      key = (step > 0 ? extent().firstKey() : extent().lastKey()).clone();
    } else if (!ended) {
      block.moveTo(record);
      key = block.key();
      ended = lastBlock && !bounds.contains(key);
    }
    return !ended;
  }

  private boolean seekUp() {
    byte[] low = Objects.requireNonNullElse(bounds.low(), Keys.LOWEST);
    extentNo = run.extentFrom(low);
    if (!extentInRange()) {
      return false;
    }
    atEdge = Keys.compare(low, extent().firstKey()) <= 0;
    if (!atEdge) {
      load(extent().index().blockFrom(low));
      record = block.lowerBound(low);
    }
    return true;
  }

  private boolean seekDown() {
    byte[] high = bounds.high();
    extentNo = high == null ? run.extents().size() : run.extentFrom(high);
    if (extentNo == run.extents().size() || !Keys.below(extent().firstKey(), high)) {
      return nextExtent();
    }
    load(extent().index().blockFrom(high));
    record = block.lowerBound(high) - 1;
    return true;
  }

  private Extent extent() {
    return run.extents().get(extentNo);
  }

  private boolean extentInRange() {
    return extentNo >= 0
        && extentNo < run.extents().size()
        && Keys.below(extent().firstKey(), bounds.high())
        && (bounds.low() == null || Keys.compare(extent().lastKey(), bounds.low()) >= 0);
  }

  private boolean nextBlock() {
    int next = blockNo + step;
    if (next < 0 || next == extent().index().blocks()) {
      return nextExtent();
    }
    load(next);
    return true;
  }

  private boolean nextExtent() {
    extentNo += step;
    atEdge = extentInRange();
    return atEdge;
  }

  private void enterExtent() {
    if (atEdge) {
      blocksRead = Math.min(blocksRead, BLOCKS_BEFORE_READ_AHEAD);
      load(step > 0 ? 0 : extent().index().blocks() - 1);
      block.moveTo(record);
      atEdge = false;
    }
  }

  /** Moves to the block's first record in scan order. */
  private void load(int number) {
    ExtentIndex index = extent().index();
    if (blocksRead++ % (READ_AHEAD_BLOCKS / 2) == BLOCKS_BEFORE_READ_AHEAD) {
      int farthest = Math.clamp(number + (long) step * READ_AHEAD_BLOCKS, 0, index.blocks() - 1);
      extent().prefetch(Math.min(number, farthest), Math.max(number, farthest), valueBytes);
    }
    blockNo = number;
    block =
        caches ? extent().cachedBlock(number, valueBytes) : new Block(extent().readBlock(number));
    record = step > 0 ? 0 : block.count() - 1;
    if (step > 0) {
      lastBlock = !Keys.below(index.lastKey(number), bounds.high());
    } else {
      byte[] floor = number == 0 ? extent().firstKey() : index.lastKey(number - 1);
      lastBlock = bounds.low() != null && Keys.compare(floor, bounds.low()) < 0;
    }
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    enterExtent();
    return block.value();
  }
}
