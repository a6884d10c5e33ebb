package io.polarj.engine.lsm.level;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.LatchedLeaf;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.mtr.OutdatedPageException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * Iterates over the live records of the active memtable. It reports dead leaves to {@link
 * TombstoneRanges}, and skips those that are known there. Not thread-safe.
 */
final class MemtableCursor implements IndexCursor {
  /** The records that are copied under one latch have about this size. */
  private static final int BATCH_BYTES = 2048;

  private final BTree memtable;
  private final TombstoneRanges known;
  private final int valueBytes;
  private final LongAdder tombstonesRead;
  private final ArrayDeque<Map.Entry<byte[], byte[]>> batch = new ArrayDeque<>();
  private ScanRange remaining;

  MemtableCursor(Shape shape, ScanRange range, int valueBytes, LongAdder tombstonesRead) {
    this.valueBytes = valueBytes;
    this.memtable = shape.active().tree();
    this.known = shape.tombstoneRanges();
    this.tombstonesRead = tombstonesRead;
    this.remaining = range;
  }

  @Override
  public boolean next() {
    batch.poll();
    while (batch.isEmpty()) {
      remaining = known.skipDeadLeaves(remaining);
      if (remaining.isEmpty()) {
        return false;
      }
      try (LatchedLeaf leaf =
          remaining.reverse()
              ? memtable.latchLeafBelow(remaining.bounds().high(), null)
              : memtable.latchLeafFrom(remaining.bounds().low(), null)) {
        remaining = remaining.after(read(leaf));
      } catch (OutdatedPageException _) {
        batch.clear(); // The leaf is read again.
      }
    }
    return true;
  }

  /** Fills the batch, and returns the last range that it has passed. */
  private KeyBounds read(LatchedLeaf leaf) {
    KeyBounds bounds = remaining.bounds();
    int from = leaf.lowerBound(bounds.low());
    int to = bounds.high() == null ? leaf.count() : leaf.lowerBound(bounds.high());
    int passed = 0;
    for (long bytes = 0; passed < to - from && bytes < BATCH_BYTES; passed++) {
      int slot = remaining.reverse() ? to - 1 - passed : from + passed;
      if (!leaf.hasEmptyValue(slot)) {
        batch.add(Map.entry(leaf.key(slot), leaf.valuePrefix(slot, valueBytes)));
        bytes += batch.getLast().getKey().length + batch.getLast().getValue().length;
      }
    }
    int tombstones = passed - batch.size();
    tombstonesRead.add(tombstones);
    if (passed < to - from) {
      return Keys.only(batch.getLast().getKey());
    }
    KeyBounds fences = Keys.withLow(new KeyBounds(leaf.lowFence(), leaf.highFence()));
    if (tombstones == leaf.count()) {
      known.addDeadLeaf(leaf.page(), fences);
    }
    return fences;
  }

  @Override
  public byte[] key() {
    return batch.getFirst().getKey();
  }

  @Override
  public byte[] value() {
    return batch.getFirst().getValue();
  }
}
