package io.polarj.sql.batch.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.KeyCoder;
import io.polarj.sql.batch.vector.LongTable;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.KeyTable;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An aggregate with DISTINCT: passes on the first row of each group with the same arguments. */
@NullMarked
final class DistinctStates implements GroupStates {
  private final GroupStates inner;
  private final BatchRun run;

  /** The arguments with the number of their group. */
  private final GroupNumbers seen;

  /** Those that came after {@link #seen} was full. It can spill. */
  private @Nullable KeyTable seenLater;

  DistinctStates(GroupStates inner, List<ColumnType> types, BatchRun run) {
    this.inner = inner;
    this.run = run;
    this.seen =
        new GroupNumbers(Stream.concat(types.stream(), Stream.of(MySqlTypes.BIGINT)).toList(), run);
  }

  @Override
  public Partial reduce(List<Vector> arguments, Groups groups, Worker worker) {
    Vector ids = numbers(groups.ids());
    List<Vector> withGroup = Stream.concat(arguments.stream(), Stream.of(ids)).toList();
    int[] rows = Groups.of(ids.size(), withGroup).firstRows();
    Vector groupOfRow = ids.take(rows).kept(worker::keep);
    List<Vector> distinct =
        arguments.stream().map(each -> each.take(rows).kept(worker::keep)).toList();
    List<KeyCoder.Prepared> keys = seen.prepare(distinct, worker);
    return into -> {
      long[] numbers = new long[rows.length];
      Arrays.setAll(numbers, row -> into[(int) groupOfRow.numbers()[row]]);
      try (Worker merging = new Worker(run.statement())) {
        merge(Vector.integers(numbers), distinct, keys, merging);
      }
    };
  }

  private static Vector numbers(int[] ids) {
    return Vector.integers(IntStream.of(ids).asLongStream().toArray());
  }

  private void merge(
      Vector groupOfRow, List<Vector> arguments, List<KeyCoder.Prepared> keys, Worker worker) {
    List<KeyCoder.Prepared> withGroup = new ArrayList<>(keys);
    withGroup.add(seen.prepare(keys.size(), groupOfRow, worker));
    int[] fresh = unseen(groupOfRow.size(), withGroup);
    if (fresh.length == 0) {
      return;
    }
    Vector numbers = groupOfRow.take(fresh);
    Groups groups = Groups.of(fresh.length, List.of(numbers));
    inner
        .reduce(arguments.stream().map(each -> each.take(fresh)).toList(), groups, worker)
        .mergeInto(
            IntStream.of(groups.firstRows()).map(row -> (int) numbers.numbers()[row]).toArray());
  }

  /** Adds the keys of all rows, and returns the rows whose keys are new. */
  private int[] unseen(int rows, List<KeyCoder.Prepared> keys) {
    if (seenLater == null && seen.admits(rows, keys)) {
      int known = seen.size();
      return Groups.firstRows(seen.intern(rows, keys), known, seen.size());
    }
    if (seenLater == null) {
      seenLater = run.newKeyTable();
      run.countFallback();
    }
    int[] found = seen.find(rows, keys);
    IntStream.Builder fresh = IntStream.builder();
    for (int row = 0; row < rows; row++) {
      run.statement().tick();
      if (found[row] == LongTable.ABSENT && seenLater.add(key(keys, row))) {
        fresh.add(row);
      }
    }
    return fresh.build().toArray();
  }

  private static HashKey key(List<KeyCoder.Prepared> keys, int row) {
    return new HashKey(keys.stream().map(key -> key.key(row)).toArray());
  }

  @Override
  public long bytesPerGroup() {
    return inner.bytesPerGroup();
  }

  @Override
  public void resize(int groups) {
    inner.resize(groups);
  }

  @Override
  public Vector results(int groups, Execution context) {
    return inner.results(groups, context);
  }
}
