package io.polarj.engine.lsm.level;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.lsm.block.Tombstone;
import java.util.concurrent.atomic.LongAdder;

/**
 * Iterates over the live records of one shape, in segments. A segment that {@link TombstoneRanges}
 * knows as shadowed needs only the active memtable. Any other merges all sources, and reports the
 * runs of tombstones that it passes. Not thread-safe.
 */
final class ShapeCursor implements IndexCursor {
  /** Passing fewer tombstones is cheaper than seeking in every source. */
  private static final int MIN_RUN = 64;

  private final Shape shape;
  private final int valueBytes;
  private final LongAdder tombstonesRead;

  /** The range from the start of the current segment on. */
  private ScanRange remaining;

  private ScanRange segment;
  private IndexCursor records;

  /** The segment's last live record, or null. */
  private byte[] key;

  private byte[] value;

  /** Whether the scan has found no live record since it entered a shadowed range. */
  private boolean continuesShadow;

  ShapeCursor(Shape shape, ScanRange range, int valueBytes, LongAdder tombstonesRead) {
    this.valueBytes = valueBytes;
    this.shape = shape;
    this.remaining = range;
    this.tombstonesRead = tombstonesRead;
  }

  @Override
  public boolean next() {
    while (records != null || openSegment()) {
      if (nextInSegment()) {
        continuesShadow = false;
        return true;
      }
      remaining = remaining.after(segment.bounds());
      records = null;
    }
    return false;
  }

  private boolean openSegment() {
    if (remaining.isEmpty()) {
      return false;
    }
    KeyBounds shadowed = shape.tombstoneRanges().firstShadowed(remaining);
    KeyBounds merged = shadowed == null ? remaining.bounds() : remaining.before(shadowed);
    if (merged.empty()) {
      segment = new ScanRange(shadowed, remaining.reverse());
      records = new MemtableCursor(shape, segment, valueBytes, tombstonesRead);
      continuesShadow = true;
    } else {
      segment = new ScanRange(merged, remaining.reverse());
      records = shape.scan(merged, remaining.reverse(), valueBytes);
    }
    key = null;
    return true;
  }

  private boolean nextInSegment() {
    long tombstones = 0;
    byte[] live = null;
    while (live == null && records.next()) {
      value = records.value();
      if (Tombstone.is(value)) {
        tombstones++;
      } else {
        live = records.key();
      }
    }
    if (tombstones > 0) {
      passed(tombstones, live);
    }
    key = live;
    return live != null;
  }

  /** The run ends at the live key, or with the segment if that is null. */
  private void passed(long tombstones, byte[] live) {
    tombstonesRead.add(tombstones);
    if (tombstones >= MIN_RUN || continuesShadow) {
      ScanRange run = key == null ? segment : segment.after(Keys.only(key));
      shape
          .tombstoneRanges()
          .addShadowed(live == null ? run.bounds() : run.before(Keys.only(live)));
    }
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    return value;
  }
}
