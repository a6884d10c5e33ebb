package io.polarj.engine.column;

import io.polarj.engine.api.ColumnScan;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.codec.KeyBounds;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Divides a scan into the watched ranges, and begins to watch the keys between them. */
@NullMarked
final class PackScan implements ColumnScan {
  private static final byte[] LOWEST = {};

  private final CachedTable table;
  private final Deque<KeyBounds> wanted;
  private final PartReader reader;

  /** The keys below this one are done with. Null is the end of the table. */
  private byte @Nullable [] done = LOWEST;

  PackScan(CachedTable table, List<KeyBounds> wanted, PartReader reader) {
    this.table = table;
    this.wanted = new ArrayDeque<>(wanted);
    this.reader = reader;
  }

  @Override
  public @Nullable Part next() {
    byte[] lowest = done;
    while (lowest != null && !wanted.isEmpty() && !isBelow(lowest, wanted.getFirst().high())) {
      wanted.removeFirst();
    }
    if (lowest == null || wanted.isEmpty()) {
      return null;
    }
    byte[] low = wanted.getFirst().low();
    byte[] from = low != null && isBelow(lowest, low) ? low : lowest;
    WatchedRange known = table.rangeOf(from);
    KeyBounds bounds = known != null ? known.bounds : unwatchedFrom(from);
    WatchedRange range = known != null ? known : reader.watch(bounds);
    // Another scan may have created a range that overlaps what this one has returned.
    if (range != null && !isBelow(bounds.low(), lowest)) {
      done = bounds.high();
      return new KeyPart(reader, range.bounds, range);
    }
    KeyBounds exact = new KeyBounds(from, lower(bounds.high(), wanted.getFirst().high()));
    done = exact.high();
    return new KeyPart(reader, exact, null);
  }

  /** {@code range} is null for keys that are not cached. */
  private record KeyPart(PartReader reader, KeyBounds bounds, @Nullable WatchedRange range)
      implements Part {
    @Override
    public Rows read(Pruning pruning, Memory memory) {
      CountedArrays arrays = new CountedArrays(memory);
      return range == null
          ? reader.readUncached(bounds, arrays)
          : reader.read(range, pruning, arrays);
    }

    @Override
    public boolean wasRefused() {
      return range != null && reader.wasRefused(range);
    }

    @Override
    public RowCursor rows() {
      return reader.cursor(bounds);
    }
  }

  private KeyBounds unwatchedFrom(byte[] from) {
    return new KeyBounds(from, lower(reader.boundaryAbove(from), table.ranges.higherKey(from)));
  }

  private static byte @Nullable [] lower(byte @Nullable [] a, byte @Nullable [] b) {
    return a != null && isBelow(a, b) ? a : b;
  }

  private static boolean isBelow(byte[] key, byte @Nullable [] bound) {
    return bound == null || Arrays.compareUnsigned(key, bound) < 0;
  }
}
