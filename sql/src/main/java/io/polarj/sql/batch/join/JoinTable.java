package io.polarj.sql.batch.join;

import io.polarj.sql.batch.kernel.Kernel;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyBitmap;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.vector.Abandoned;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.KeyCoder;
import io.polarj.sql.batch.vector.LongTable;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The rows of a join's build side by key, in their order. Immutable once it is built. */
@NullMarked
final class JoinTable {
  private final List<JoinKey> keys;
  private final List<KeyCoder> coders;
  private final List<long[]> columns = new ArrayList<>();

  /** Numbers a single key whose values lie close together; otherwise the hash table does. */
  private final @Nullable KeyBitmap bitmap;

  private final LongTable hashed;

  /** By key number, the position of its first row in {@link #rows}. One more marks the end. */
  private final int[] starts;

  private final int[] rows;

  JoinTable(List<JoinKey> keys, Batch build, BatchRun run) {
    Allocation memory = run.allocateBuffer();
    this.keys = keys;
    this.coders =
        keys.stream()
            .map(key -> new KeyCoder(key.order(), key.form(), run.local().memory()))
            .toList();
    for (int i = 0; i < keys.size(); i++) {
      columns.add(intern(build, keys.get(i).build().value(), coders.get(i), run));
    }
    bitmap = keys.size() == 1 ? KeyBitmap.of(Vector.integers(columns.getFirst()), memory) : null;
    hashed =
        new LongTable(
            keys.size(),
            bitmap == null ? build.size() : 0,
            bytes -> Abandoned.unlessReserved(memory, bytes));
    Abandoned.unlessReserved(
        memory, (3L * Integer.BYTES + (long) Long.BYTES * keys.size()) * build.size());
    int[] numbers =
        bitmap != null ? bitmap.find(columns.getFirst()) : hashed.intern(build.size(), columns);
    starts = new int[(bitmap != null ? bitmap.size() : hashed.size()) + 1];
    rows = new int[build.size()];
    sortByKey(withoutNulls(numbers, columns));
  }

  private static long[] intern(Batch build, Kernel value, KeyCoder coder, BatchRun run) {
    long[] numbers = new long[build.size()];
    for (int from = 0; from < build.size(); from += Batch.MAX_ROWS) {
      run.local().checkInterrupted();
      Batch slice = build.slice(from, Math.min(build.size(), from + Batch.MAX_ROWS));
      Allocation memory = run.allocateBuffer();
      long[] part = coder.prepare(value.eval(slice, run.local()), memory).intern();
      System.arraycopy(part, 0, numbers, from, part.length);
      memory.close();
    }
    return numbers;
  }

  /** A key with a NULL matches nothing. */
  private static int[] withoutNulls(int[] numbers, List<long[]> columns) {
    for (long[] column : columns) {
      for (int row = 0; row < numbers.length; row++) {
        numbers[row] = column[row] == Vector.NULL ? LongTable.ABSENT : numbers[row];
      }
    }
    return numbers;
  }

  private void sortByKey(int[] numbers) {
    for (int number : numbers) {
      if (number != LongTable.ABSENT) {
        starts[number]++;
      }
    }
    for (int number = 1; number < starts.length; number++) {
      starts[number] += starts[number - 1];
    }
    for (int row = numbers.length - 1; row >= 0; row--) {
      if (numbers[row] != LongTable.ABSENT) {
        rows[--starts[numbers[row]]] = row;
      }
    }
  }

  boolean hasNullKey() {
    return starts[starts.length - 1] < rows.length;
  }

  /** What the probe side's fields need to find a partner. */
  List<KeyFilter> filters(Allocation memory) {
    List<KeyFilter> filters = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      int field = keys.get(i).probe().field();
      if (field >= 0) {
        Vector values = Vector.integers(columns.get(i));
        KeyBitmap set = keys.size() == 1 ? bitmap : KeyBitmap.of(values, memory);
        filters.add(new KeyFilter(field, values.min(), values.max(), set));
      }
    }
    return filters;
  }

  /** The keys of a probe batch, as numbers that compare with the build side's. */
  List<long[]> probeKeys(Batch batch, Execution worker) {
    Allocation memory = worker.memory().allocateBuffer();
    List<long[]> probe = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      Vector values = keys.get(i).probe().value().eval(batch, worker);
      probe.add(coders.get(i).prepare(values, memory).find());
    }
    memory.close();
    return probe;
  }

  /** The number of each row's key, or {@link LongTable#ABSENT} if no row has that key. */
  int[] find(int size, List<long[]> probe) {
    return bitmap != null
        ? bitmap.find(probe.getFirst())
        : withoutNulls(hashed.find(size, probe), probe);
  }

  int rowCount(int key) {
    return starts[key + 1] - starts[key];
  }

  int row(int key, int index) {
    return rows[starts[key] + index];
  }
}
