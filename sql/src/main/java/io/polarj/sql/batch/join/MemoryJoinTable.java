package io.polarj.sql.batch.join;

import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyBitmap;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.KeyCoder;
import io.polarj.sql.batch.vector.LongTable;
import io.polarj.sql.batch.vector.OutOfWorkMemory;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.memory.Allocation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A {@link JoinTable} of vectors, which all threads can search. */
@NullMarked
final class MemoryJoinTable implements JoinTable {
  private final List<JoinKey> keys;
  private final List<KeyCoder> coders;
  private final Batch build;
  private final List<long[]> columns;

  /** Numbers a single key whose values lie close together; otherwise the hash table does. */
  private final @Nullable KeyBitmap bitmap;

  private final LongTable hashed;

  /** By key number, its first row. */
  private final int[] firstRows;

  /** By row, the next one with its key. */
  private final int[] nextRows;

  private boolean unique = true;
  private boolean hasNullKey;

  private MemoryJoinTable(
      List<JoinKey> keys,
      List<KeyCoder> coders,
      Batch build,
      List<long[]> columns,
      Allocation memory) {
    this.keys = keys;
    this.coders = coders;
    this.build = build;
    this.columns = columns;
    bitmap = keys.size() == 1 ? KeyBitmap.of(Vector.integers(columns.getFirst()), memory) : null;
    hashed =
        new LongTable(
            keys.size(),
            bitmap == null ? build.size() : 0,
            bytes -> OutOfWorkMemory.unlessReserved(memory, bytes));
    OutOfWorkMemory.unlessReserved(memory, 3L * Integer.BYTES * build.size());
    int[] numbers =
        bitmap != null ? bitmap.find(columns.getFirst()) : hashed.intern(build.size(), columns);
    firstRows = new int[bitmap != null ? bitmap.size() : hashed.size()];
    nextRows = new int[build.size()];
    link(withoutNulls(numbers, columns));
  }

  /** Returns null if there is no memory for the table, or if a key has no number. */
  static @Nullable JoinTable tryBuild(
      List<JoinKey> keys, int[] keyFields, Batch build, BatchRun run) {
    Allocation memory = run.allocateBuffer();
    List<KeyCoder> coders =
        keys.stream().map(key -> new KeyCoder(key.order(), key.form(), run.newKeyTable())).toList();
    try {
      List<long[]> columns = new ArrayList<>();
      for (int i = 0; i < keyFields.length; i++) {
        long[] numbers = intern(build, keyFields[i], coders.get(i), memory, run);
        if (numbers == null) {
          memory.close();
          return null;
        }
        columns.add(numbers);
      }
      return new MemoryJoinTable(keys, coders, build, columns, memory);
    } catch (OutOfWorkMemory _) {
      memory.close();
      return null;
    }
  }

  private static long @Nullable [] intern(
      Batch build, int field, KeyCoder coder, Allocation memory, BatchRun run) {
    OutOfWorkMemory.unlessReserved(memory, (long) Long.BYTES * build.size());
    long[] numbers = new long[build.size()];
    for (int from = 0; from < build.size(); from += Batch.MAX_ROWS) {
      run.statement().checkInterrupted();
      Batch slice = build.slice(from, Math.min(build.size(), from + Batch.MAX_ROWS));
      long before = memory.bytes();
      KeyCoder.Prepared keys =
          coder.prepare(slice.field(field), bytes -> OutOfWorkMemory.unlessReserved(memory, bytes));
      if (!keys.isComplete()) {
        return null;
      }
      System.arraycopy(keys.intern(), 0, numbers, from, slice.size());
      memory.resize(before);
    }
    return numbers;
  }

  private static int[] withoutNulls(int[] numbers, List<long[]> columns) {
    for (long[] column : columns) {
      for (int row = 0; row < numbers.length; row++) {
        numbers[row] = column[row] == Vector.NULL ? LongTable.ABSENT : numbers[row];
      }
    }
    return numbers;
  }

  private void link(int[] numbers) {
    Arrays.fill(firstRows, END);
    for (int row = numbers.length - 1; row >= 0; row--) {
      if (numbers[row] == LongTable.ABSENT) {
        hasNullKey = true;
      } else {
        nextRows[row] = firstRows[numbers[row]];
        firstRows[numbers[row]] = row;
        unique &= nextRows[row] == END;
      }
    }
  }

  @Override
  public boolean isEmpty() {
    return build.size() == 0;
  }

  @Override
  public boolean hasNullKey() {
    return hasNullKey;
  }

  /** A value without a number appears as NULL, and indeed equals no key of this table. */
  @Override
  public int[] first(int rows, List<Vector> values, Worker worker) {
    List<long[]> probe = new ArrayList<>();
    Worker.Mark mark = worker.mark();
    for (int i = 0; i < values.size(); i++) {
      if (!coders.get(i).inMemory()) {
        worker.execution().requireSessionThread();
      }
      probe.add(coders.get(i).prepare(values.get(i), worker::keep).find());
    }
    worker.release(mark);
    int[] found =
        bitmap != null
            ? bitmap.find(probe.getFirst())
            : withoutNulls(hashed.find(rows, probe), probe);
    for (int row = 0; row < rows; row++) {
      found[row] = found[row] == LongTable.ABSENT ? END : firstRows[found[row]];
    }
    return found;
  }

  @Override
  public int next(int position) {
    return unique ? END : nextRows[position];
  }

  @Override
  public int maxPairs(int probeRows) {
    return unique ? probeRows : Batch.MAX_ROWS;
  }

  @Override
  public Batch rows(int[] positions) {
    return build.take(positions);
  }

  @Override
  public List<KeyFilter> filters(Allocation memory) {
    List<KeyFilter> filters = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      int field = keys.get(i).probe().field();
      Form form = keys.get(i).form();
      if (field >= 0 && form != null) {
        Vector values = Vector.integers(columns.get(i));
        KeyBitmap set = keys.size() == 1 ? bitmap : KeyBitmap.of(values, memory);
        filters.add(new KeyFilter(field, form, values.min(), values.max(), set));
      }
    }
    return filters;
  }
}
