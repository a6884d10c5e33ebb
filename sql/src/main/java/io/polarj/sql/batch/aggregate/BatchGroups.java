package io.polarj.sql.batch.aggregate;

import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.KeyCoder;
import io.polarj.sql.batch.vector.LongTable;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.aggregate.AggregateNode;
import io.polarj.sql.operator.aggregate.GroupTable;
import io.polarj.sql.operator.order.ValueOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The groups of one run of a {@link BatchAggregate}. Once their memory is used up, the groups that
 * exist continue here, and the rows of all later groups go to the table of the row operator, which
 * can spill. The groups are returned in the order of their first rows either way.
 */
@NullMarked
final class BatchGroups {
  /** The objects that a call or a key keeps for each batch, besides their elements. */
  private static final long PARTIAL_BYTES = 256;

  /**
   * A batch that is grouped on its own.
   *
   * @param firstRows the group fields of each group's first row
   */
  record Reduced(
      Batch rows,
      Groups groups,
      Batch firstRows,
      List<KeyCoder.Prepared> keys,
      List<GroupStates.Partial> partials) {}

  private final BatchAggregate aggregate;
  private final BatchRun run;
  private final Allocation memory;
  private final GroupNumbers numbers;
  private final List<GroupStates> states;
  private final int[] keyPositions;
  private final int[] fieldsRead;

  /** The group fields of each group's first row. */
  private final List<Batch> keys = new ArrayList<>();

  private int capacity;
  private boolean full;
  private @Nullable GroupTable laterGroups;

  BatchGroups(BatchAggregate aggregate, BatchRun run) {
    this.aggregate = aggregate;
    this.run = run;
    this.memory = run.allocateBuffer();
    this.numbers = new GroupNumbers(aggregate.groupTypes(), run);
    this.states = aggregate.calls().stream().map(call -> call.newStates(run)).toList();
    this.keyPositions = IntStream.range(0, aggregate.groupFields().length).toArray();
    IntStream arguments =
        aggregate.calls().stream().flatMapToInt(call -> IntStream.of(call.arguments()));
    this.fieldsRead =
        IntStream.concat(IntStream.of(aggregate.groupFields()), arguments).distinct().toArray();
    if (keyPositions.length == 0) {
      states.forEach(state -> state.resize(1));
    }
  }

  /** Runs on any thread. */
  Reduced reduce(Batch batch, Worker worker) {
    Batch rows = Batch.computed(batch.size(), batch.width(), fieldsRead, batch::field);
    List<Vector> fields = rows.fields(aggregate.groupFields());
    Groups groups = Groups.of(rows.size(), fields);
    Batch firstRows =
        new Batch(groups.count(), fields.size(), i -> fields.get(i).take(groups.firstRows()))
            .kept(keyPositions);
    worker.keep(
        firstRows.heapBytes()
            + (Integer.BYTES + (long) Long.BYTES * fieldsRead.length) * rows.size()
            + PARTIAL_BYTES * (states.size() + fields.size()));
    List<GroupStates.Partial> partials = new ArrayList<>();
    for (int i = 0; i < states.size(); i++) {
      List<Vector> arguments = rows.fields(aggregate.calls().get(i).arguments());
      partials.add(states.get(i).reduce(arguments, groups, worker));
    }
    return new Reduced(
        rows, groups, firstRows, numbers.prepare(firstRows.fields(keyPositions), worker), partials);
  }

  void merge(Reduced batch) {
    if (keyPositions.length == 0) {
      mergeInto(new int[] {0}, batch);
      return;
    }
    int count = batch.groups.count();
    full = full || !numbers.admits(count, batch.keys) || !tryReserve(numbers.size() + count);
    if (full) {
      divide(batch);
      return;
    }
    int known = numbers.size();
    int[] groups = numbers.intern(count, batch.keys);
    if (numbers.size() > known) {
      Batch added =
          batch
              .firstRows
              .select(Groups.firstRows(groups, known, numbers.size()))
              .kept(keyPositions);
      keys.add(added);
      full = !memory.tryGrow(added.heapBytes());
    }
    mergeInto(groups, batch);
  }

  private static void mergeInto(int[] groups, Reduced batch) {
    batch.partials.forEach(partial -> partial.mergeInto(groups));
  }

  private boolean tryReserve(int groups) {
    if (groups <= capacity) {
      return true;
    }
    int more = Math.max(groups - capacity, capacity / 2);
    if (!memory.tryGrow(more * states.stream().mapToLong(GroupStates::bytesPerGroup).sum())) {
      return false;
    }
    capacity += more;
    states.forEach(state -> state.resize(capacity));
    return true;
  }

  /** Merges the rows of the groups that exist, and hands over the others. */
  private void divide(Reduced batch) {
    int[] groups = numbers.find(batch.groups.count(), batch.keys);
    IntStream.Builder known = IntStream.builder();
    for (int row = 0; row < batch.rows.size(); row++) {
      if (groups[batch.groups.ids()[row]] == LongTable.ABSENT) {
        run.statement().tick();
        laterGroups().add(batch.rows.row(row, fieldsRead));
      } else {
        known.add(row);
      }
    }
    int[] rows = known.build().toArray();
    if (rows.length == batch.rows.size()) {
      mergeInto(groups, batch);
    } else if (rows.length > 0) {
      try (Worker worker = new Worker(run.statement())) {
        Reduced own = reduce(batch.rows.take(rows), worker);
        mergeInto(numbers.find(own.groups.count(), own.keys), own);
      }
    }
  }

  private GroupTable laterGroups() {
    if (laterGroups == null) {
      run.countFallback();
      laterGroups =
          new GroupTable(
              aggregate.groupFields(),
              aggregate.groupTypes().stream().map(ValueOrder::of).toArray(ValueOrder[]::new),
              aggregate.calls().stream()
                  .map(call -> new AggregateNode.Call(call.aggregation(), call.arguments(), null))
                  .toList(),
              run.statement());
    }
    return laterGroups;
  }

  /** Ends the input. */
  Pipeline results() {
    int count = keyPositions.length == 0 ? 1 : numbers.size();
    Batch groups = Batch.concat(keys, keyPositions.length, keyPositions);
    int width = keyPositions.length + states.size();
    int[] fields = IntStream.range(0, width).toArray();
    Pipeline own =
        Pipeline.of(
            Batch.computed(
                count,
                width,
                fields,
                field ->
                    field < keyPositions.length
                        ? groups.field(field)
                        : states.get(field - keyPositions.length).results(count, run.statement())));
    if (laterGroups == null) {
      return own;
    }
    Pipeline later = run.batchesOf(laterGroups.results(), width, fields);
    return own.followedBy(() -> later);
  }
}
