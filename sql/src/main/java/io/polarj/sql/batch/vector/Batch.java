package io.polarj.sql.batch.vector;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Rows by field. A field is computed when it is first used, so a column is never gathered for the
 * rows that a filter or a join drops. Not thread-safe, unless it comes from {@link #kept} or {@link
 * #concat}.
 */
@NullMarked
public final class Batch {
  /**
   * Operators pass on at most this many rows at once, which keeps them in the processor's cache.
   */
  public static final int MAX_ROWS = 8192;

  public static final Batch EMPTY = computed(0, 0, new int[0], _ -> Vector.integers(new long[0]));

  /** Computes a field for some rows only. A row may be {@link Vector#NO_ROW}. */
  public interface SparseSource {
    Vector take(int field, int[] rows);
  }

  /** A {@link SparseSource} serves up to one row in this many. */
  private static final int SPARSE_RATIO = 4;

  /** A batch or a vector without its elements. A selective filter leaves little else. */
  static final int OBJECT_BYTES = 128;

  private final int size;
  private final @Nullable Vector[] fields;
  private final IntFunction<Vector> source;
  private final @Nullable SparseSource sparse;

  /** The batch whose rows these are, if any. */
  private record Selection(Batch batch, int[] rows) {}

  /** At most one for each field. Immutable, so threads that share a batch may race to add one. */
  private record Grouping(List<Vector> keys, Groups groups, @Nullable Grouping next) {}

  private @Nullable Selection selection;
  private @Nullable Grouping groupings;
  private IntUnaryOperator positions = IntUnaryOperator.identity();
  private long heapBytes;

  public Batch(int size, int width, IntFunction<Vector> source) {
    this(size, width, source, null);
  }

  public Batch(int size, int width, IntFunction<Vector> source, @Nullable SparseSource sparse) {
    this.size = size;
    this.sparse = sparse;
    this.fields = new Vector[width];
    this.source = source;
  }

  public int size() {
    return size;
  }

  public int width() {
    return fields.length;
  }

  public Vector field(int index) {
    Vector field = fields[index];
    if (field == null) {
      field = source.apply(index);
      fields[index] = field;
    }
    return field;
  }

  public List<Vector> fields(int[] indexes) {
    return IntStream.of(indexes).mapToObj(this::field).toList();
  }

  /** Groups the rows once, however many expressions read the same vectors. */
  public Groups groups(List<Vector> keys) {
    for (Grouping known = groupings; known != null; known = known.next) {
      if (known.keys.equals(keys)) {
        return known.groups;
      }
    }
    Groups groups = Groups.of(size, keys);
    if (keys.size() == 1 && Arrays.asList(fields).contains(keys.getFirst())) {
      groupings = new Grouping(keys, groups, groupings);
    }
    return groups;
  }

  /** See {@link Vector#take}. */
  public Batch take(int[] rows) {
    if (selection != null) {
      int[] outer = selection.rows;
      int[] composed = new int[rows.length];
      for (int i = 0; i < rows.length; i++) {
        composed[i] = rows[i] < 0 ? Vector.NO_ROW : outer[rows[i]];
      }
      return selection.batch.take(composed);
    }
    Batch taken = new Batch(rows.length, width(), index -> take(index, rows));
    taken.selection = new Selection(this, rows);
    taken.positions = row -> position(rows[row]);
    return taken;
  }

  private Vector take(int field, int[] rows) {
    return sparse != null && fields[field] == null && rows.length <= size / SPARSE_RATIO
        ? sparse.take(field, rows)
        : field(field).take(rows);
  }

  /** Like {@link #take}, for rows that ascend. */
  public Batch select(int[] rows) {
    return rows.length == size ? this : take(rows);
  }

  /** A row's position in the batch from which it was first taken, or else in this one. */
  public int sourceRow(int row) {
    return selection == null ? row : selection.rows[row];
  }

  /** The position, within its part, of the source's row from which a row was computed. */
  public int position(int row) {
    return positions.applyAsInt(row);
  }

  /** For a source: gives the rows of a new batch their positions. */
  public Batch numberedFrom(int first) {
    positions = row -> first + row;
    return this;
  }

  /** The same rows with other fields. */
  public Batch withFields(int width, IntFunction<Vector> source) {
    Batch other = new Batch(size, width, source);
    other.positions = positions;
    return other;
  }

  /** The first and the second half of the rows. */
  public List<Batch> halves() {
    return List.of(
        take(IntStream.range(0, size / 2).toArray()),
        take(IntStream.range(size / 2, size).toArray()));
  }

  public Batch slice(int from, int to) {
    return new Batch(
        to - from,
        width(),
        index ->
            new Vector(Arrays.copyOfRange(field(index).numbers(), from, to), field(index).form()));
  }

  /** A copy of these fields that refers to nothing else, and knows its {@link #heapBytes}. */
  public Batch kept(int[] indexes) {
    // Even rows without fields count, so that their number cannot exceed the size of an array.
    long[] bytes = {OBJECT_BYTES + (long) Long.BYTES * width() + (long) Integer.BYTES * size};
    Batch copy =
        computed(size, width(), indexes, index -> field(index).kept(more -> bytes[0] += more));
    copy.heapBytes = bytes[0];
    return copy;
  }

  /** The size of a batch that {@link #kept} has returned. */
  public long heapBytes() {
    return heapBytes;
  }

  public static Batch concat(List<Batch> batches, int width, int[] indexes) {
    return computed(
        batches.stream().mapToInt(Batch::size).sum(),
        width,
        indexes,
        index -> Vectors.concat(batches.stream().map(batch -> batch.field(index)).toList()));
  }

  /** See {@link Vector#shared}. */
  public Batch shared(int[] indexes) {
    return computed(size, width(), indexes, index -> field(index).shared());
  }

  /** Computes these fields now. The batch has no others. */
  public static Batch computed(int size, int width, int[] indexes, IntFunction<Vector> source) {
    Batch batch =
        new Batch(
            size,
            width,
            index -> {
              throw new IllegalStateException("the plan did not ask for field " + index);
            });
    for (int index : indexes) {
      batch.fields[index] = source.apply(index);
    }
    return batch;
  }

  /** A row with the values of these fields, and nulls elsewhere. */
  public @Nullable Object[] row(int row, int[] indexes) {
    @Nullable Object[] values = new Object[width()];
    for (int index : indexes) {
      values[index] = field(index).get(row);
    }
    return values;
  }
}
