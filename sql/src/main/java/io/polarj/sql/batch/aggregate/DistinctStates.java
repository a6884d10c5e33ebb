package io.polarj.sql.batch.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.vector.Abandoned;
import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.KeyCoder;
import io.polarj.sql.batch.vector.LongTable;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** An aggregate with DISTINCT: passes on the first row of each group with the same arguments. */
@NullMarked
final class DistinctStates implements GroupStates {
  private final GroupStates inner;
  private final List<KeyCoder> coders;
  private final BatchRun run;

  /** Each group's number with its arguments. */
  private final LongTable seen;

  DistinctStates(GroupStates inner, List<ColumnType> types, BatchRun run) {
    Allocation memory = run.allocateBuffer();
    this.inner = inner;
    this.run = run;
    this.coders = types.stream().map(type -> KeyCoder.of(type, run.local().memory())).toList();
    this.seen =
        new LongTable(types.size() + 1, 0, bytes -> Abandoned.unlessReserved(memory, bytes));
  }

  @Override
  public Partial reduce(
      List<Vector> arguments, Groups groups, Execution worker, Allocation memory) {
    Vector ids = numbers(groups.ids());
    List<Vector> withGroup = Stream.concat(arguments.stream(), Stream.of(ids)).toList();
    int[] rows = Groups.of(ids.size(), withGroup).firstRows();
    Vector groupOfRow = ids.take(rows).kept(memory);
    List<Vector> distinct = arguments.stream().map(each -> each.take(rows).kept(memory)).toList();
    List<KeyCoder.Prepared> keys = new ArrayList<>();
    for (int i = 0; i < distinct.size(); i++) {
      keys.add(coders.get(i).prepare(distinct.get(i), memory));
    }
    return into -> {
      long[] numbers = new long[rows.length];
      Arrays.setAll(numbers, row -> into[(int) groupOfRow.numbers()[row]]);
      merge(Vector.integers(numbers), distinct, keys);
    };
  }

  private static Vector numbers(int[] ids) {
    return Vector.integers(IntStream.of(ids).asLongStream().toArray());
  }

  private void merge(Vector groupOfRow, List<Vector> arguments, List<KeyCoder.Prepared> keys) {
    List<long[]> columns = new ArrayList<>(List.of(groupOfRow.numbers()));
    keys.forEach(key -> columns.add(key.intern()));
    int known = seen.size();
    int[] fresh = Groups.firstRows(seen.intern(groupOfRow.size(), columns), known, seen.size());
    if (fresh.length == 0) {
      return;
    }
    Vector numbers = groupOfRow.take(fresh);
    Groups groups = Groups.of(fresh.length, List.of(numbers));
    Allocation memory = run.allocateBuffer();
    inner
        .reduce(
            arguments.stream().map(each -> each.take(fresh)).toList(), groups, run.local(), memory)
        .mergeInto(
            IntStream.of(groups.firstRows()).map(row -> (int) numbers.numbers()[row]).toArray());
    memory.close();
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
