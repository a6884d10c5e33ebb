package io.polarj.engine.codec;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Savepoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Restores the order and the bounds of a scan over shortened keys. Entries that agree up to a
 * digest are adjacent in the index. The scan collects each such run, drops the rows outside the
 * range, and sorts the others by their whole values. All other entries pass through. Not
 * thread-safe.
 */
public final class ExactScan implements RowCursor {
  private record Entry(byte[] key, Row row) {}

  private record Tie(byte[] wholeKey, Entry entry) {}

  private final KeyCodec codec;
  private final KeyRange range;
  private final boolean reverse;
  private final EntryCursor entries;
  private final int equalParts;
  private Iterator<Tie> run = Collections.emptyIterator();

  /** The entry that ended the last run, until it is used. */
  private Entry following;

  private ExactScan(KeyCodec codec, KeyRange range, boolean reverse, EntryCursor entries) {
    this.codec = codec;
    this.range = range;
    this.reverse = reverse;
    this.entries = entries;
    this.equalParts = BoundEncoder.equalParts(range);
  }

  /** {@code entries} scans the {@link KeyCodec#bounds} of the range. */
  public static RowCursor of(KeyCodec codec, KeyRange range, boolean reverse, EntryCursor entries) {
    return codec.shortensKeys() ? new ExactScan(codec, range, reverse, entries) : entries;
  }

  @Override
  public Row next() {
    while (true) {
      Row row;
      if (run.hasNext()) {
        row = reread(run.next().entry);
      } else if (following != null) {
        Entry entry = following;
        following = null;
        row = startsRun(entry.key, entry.row) ? null : reread(entry);
      } else {
        row = entries.next();
        if (row == null) {
          return null;
        }
        row = startsRun(entries.key(), row) ? null : row;
      }
      if (row != null) {
        return row;
      }
    }
  }

  /** The statement may have changed or unlocked a row since it was collected. */
  private Row reread(Entry entry) {
    return entries.reread(entry.key, entry.row);
  }

  /** If the key is shortened, collects its run and returns true. */
  private boolean startsRun(byte[] key, Row row) {
    int length = codec.orderedLength(key, equalParts);
    if (length < 0) {
      return false;
    }
    KeyBounds tied = KeyBounds.prefix(Arrays.copyOf(key, length));
    KeyCodec whole = codec.whole();
    KeyBounds wanted = whole.bounds(range);
    List<Tie> ties = new ArrayList<>();
    Entry entry = new Entry(key, row);
    while (entry != null && tied.contains(entry.key)) {
      byte[] wholeKey =
          whole.encode(entry.row, codec.table().hasPrimaryKey() ? 0 : KeyCodec.rowId(entry.key));
      if (wanted.contains(wholeKey)) {
        ties.add(new Tie(wholeKey, entry));
      }
      Row next = entries.next();
      entry = next == null ? null : new Entry(entries.key(), next);
    }
    following = entry;
    ties.sort(Comparator.comparing(Tie::wholeKey, Arrays::compareUnsigned));
    run = (reverse ? ties.reversed() : ties).iterator();
    return true;
  }

  @Override
  public void skipRowsWrittenSince(Savepoint savepoint) {
    entries.skipRowsWrittenSince(savepoint);
  }

  @Override
  public void readSemiConsistently(Predicate<Row> matches) {
    entries.readSemiConsistently(matches);
  }

  @Override
  public void lockRowsWithoutGaps() {
    entries.lockRowsWithoutGaps();
  }

  @Override
  public Supplier<RowCursor> splitOff() {
    Supplier<EntryCursor> part =
        run.hasNext() || following != null ? null : entries.splitOff(codec.leastCut());
    return part == null ? null : () -> new ExactScan(codec, range, reverse, part.get());
  }

  @Override
  public void close() {
    run = Collections.emptyIterator();
    following = null;
    entries.close();
  }
}
