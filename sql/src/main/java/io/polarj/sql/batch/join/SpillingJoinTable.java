package io.polarj.sql.batch.join;

import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.Collected;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.RowMultimap;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A {@link JoinTable} in the collection of the row operators' hash join, which moves to disk when
 * its memory runs out. Only the session's thread can search it.
 */
@NullMarked
final class SpillingJoinTable implements JoinTable {
  /** The most bytes of rows that one batch fetches. */
  private static final long FETCHED_BYTES = 256 << 10;

  private final List<JoinKey> keys;
  private final BatchJoin.Input build;
  private final RowMultimap table;
  private long longestRow = 1;
  private boolean empty = true;
  private boolean hasNullKey;

  SpillingJoinTable(
      List<JoinKey> keys, int[] keyFields, BatchJoin.Input build, Collected rows, BatchRun run) {
    this.keys = keys;
    this.build = build;
    this.table = new RowMultimap(run.statement().memory());
    run.onClose(table::close);
    run.countFallback();
    for (Batch batch = rows.poll(); batch != null; batch = rows.poll()) {
      List<Vector> keyValues = batch.fields(keyFields);
      List<Vector> values = batch.fields(build.fields());
      for (int row = 0; row < batch.size(); row++) {
        run.statement().tick();
        add(key(keyValues, row), values, row);
      }
    }
  }

  private void add(@Nullable HashKey key, List<Vector> fields, int row) {
    empty = false;
    if (key == null) {
      hasNullKey = true;
      return;
    }
    @Nullable Object[] values = new Object[fields.size()];
    Arrays.setAll(values, field -> fields.get(field).get(row));
    longestRow = Math.max(longestRow, HeapSize.of(values));
    table.add(key, values);
  }

  /** Null if a value is NULL. */
  private @Nullable HashKey key(List<Vector> values, int row) {
    Object[] parts = new Object[values.size()];
    for (int i = 0; i < parts.length; i++) {
      Object value = values.get(i).get(row);
      if (value == null) {
        return null;
      }
      parts[i] = keys.get(i).order().key(value);
    }
    return new HashKey(parts);
  }

  @Override
  public boolean isEmpty() {
    return empty;
  }

  @Override
  public boolean hasNullKey() {
    return hasNullKey;
  }

  @Override
  public int[] first(int rows, List<Vector> values, Worker worker) {
    worker.execution().requireSessionThread();
    int[] found = new int[rows];
    for (int row = 0; row < rows; row++) {
      worker.execution().tick();
      HashKey key = key(values, row);
      found[row] = key == null ? END : table.first(key);
    }
    return found;
  }

  @Override
  public int next(int position) {
    return table.next(position);
  }

  @Override
  public int maxPairs(int probeRows) {
    return Math.clamp(FETCHED_BYTES / longestRow, 1, Batch.MAX_ROWS);
  }

  @Override
  public Batch rows(int[] positions) {
    List<Object[]> rows = IntStream.of(positions).mapToObj(table::row).toList();
    return new Batch(
        positions.length,
        build.width(),
        field -> {
          int index = Arrays.binarySearch(build.fields(), field);
          return Vectors.of(rows.stream().map(row -> row[index]).toArray());
        });
  }

  @Override
  public List<KeyFilter> filters(Allocation memory) {
    return List.of();
  }
}
