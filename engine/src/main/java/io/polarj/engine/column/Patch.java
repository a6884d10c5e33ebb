package io.polarj.engine.column;

import io.polarj.engine.api.ColumnValues;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The rows that a reader sees at the changed keys of a range. Immutable. */
@NullMarked
final class Patch {
  private final CachedTable table;
  private final List<byte[]> keys;
  private final CountedArrays arrays;

  /** The positions of the keys that have a row. */
  private final BitSet present = new BitSet();

  private final Map<Integer, ColumnChunk> chunks;

  /** Looks up the keys, which ascend. */
  Patch(
      CachedTable table,
      SnapshotRows rows,
      int[] columns,
      List<byte[]> keys,
      CountedArrays arrays) {
    this.arrays = arrays;
    this.table = table;
    this.keys = keys;
    PackBuilder builder = new PackBuilder(table.codec, columns, arrays);
    for (int i = 0; i < keys.size(); i++) {
      present.set(i, rows.get(keys.get(i), builder));
    }
    chunks = builder.build();
  }

  int rows() {
    return present.cardinality();
  }

  /** A column of only these rows. */
  ChunkValues alone(int column) {
    return new ChunkValues(Objects.requireNonNull(chunks.get(column)), table.codec, column);
  }

  /** The rows of a pack with these keys, in which this patch replaces the changed ones. */
  Merge over(ColumnChunk packKeys) {
    return new Merge(packKeys);
  }

  /** A pack and the patch, in the order of their keys. */
  final class Merge {
    /** For each changed key, the result of searching for it in the pack. */
    private final int[] found;

    private final int packRows;

    private Merge(ColumnChunk packKeys) {
      found = keys.stream().mapToInt(packKeys::search).toArray();
      packRows = packKeys.layout().rows();
    }

    int rows() {
      return packRows - (int) IntStream.of(found).filter(at -> at >= 0).count() + Patch.this.rows();
    }

    ColumnValues values(int column, ColumnChunk cached) {
      ChunkValues own = alone(column);
      // The patch's dictionary continues that of the pack.
      int firstOwnEntry = cached.layout().entries();
      long[] numbers = arrays.longs(rows());
      int written = 0;
      int read = 0;
      for (int key = 0, ownRow = 0; key < found.length; key++) {
        int position = found[key] >= 0 ? found[key] : -found[key] - 1;
        cached.read(read, position - read, numbers, written);
        written += position - read;
        read = found[key] >= 0 ? position + 1 : position;
        if (present.get(key)) {
          own.read(ownRow++, 1, numbers, written);
          numbers[written] += numbers[written] == ColumnValues.NULL ? 0 : firstOwnEntry;
          written++;
        }
      }
      cached.read(read, packRows - read, numbers, written);
      return new Merged(numbers, new ChunkValues(cached, table.codec, column), own);
    }
  }

  private record Merged(long[] numbers, ChunkValues cached, ChunkValues own)
      implements ColumnValues {
    @Override
    public void read(int from, int count, long[] target, int targetOffset) {
      System.arraycopy(numbers, from, target, targetOffset, count);
    }

    @Override
    public long number(int row) {
      return numbers[row];
    }

    @Override
    public Object value(long position) {
      int firstOwnEntry = cached.chunk().layout().entries();
      return position < firstOwnEntry
          ? cached.value(position)
          : own.value(position - firstOwnEntry);
    }

    @Override
    public long heapBytes() {
      return (long) numbers.length * Long.BYTES + cached.heapBytes() + own.heapBytes();
    }
  }
}
