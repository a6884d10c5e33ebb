package io.polarj.sql.batch.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.pipeline.Pipeline;
import io.polarj.sql.batch.vector.Abandoned;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Hash aggregation, with the fields and the order of an {@code AggregateNode}. Workers group each
 * batch on its own, and the session's thread merges these groups in the order of the rows.
 */
@NullMarked
public record BatchAggregate(
    BatchOperator input,
    int[] groupFields,
    List<ColumnType> groupTypes,
    List<Call> calls,
    double estimatedRows)
    implements BatchOperator {
  /** The objects that a call or a key keeps for each batch, besides their elements. */
  private static final long PARTIAL_BYTES = 256;

  @Override
  public Pipeline open(BatchRun run, List<KeyFilter> filters) {
    List<KeyFilter> below =
        filters.stream()
            .filter(filter -> filter.field() < groupFields.length)
            .map(filter -> filter.on(groupFields[filter.field()]))
            .toList();
    Table table = new Table(run);
    run.drain(run.open(input, below), table::reduce);
    return Pipeline.of(table.results());
  }

  private final class Table {
    private final BatchRun run;
    private final Allocation memory;
    private final GroupNumbers numbers;
    private final List<GroupStates> states;
    private final int[] keyPositions = IntStream.range(0, groupFields.length).toArray();

    /** The group fields of each group's first row. */
    private final List<Batch> keys = new ArrayList<>();

    private int capacity;

    Table(BatchRun run) {
      this.run = run;
      this.memory = run.allocateBuffer();
      this.numbers = new GroupNumbers(groupTypes, run);
      this.states = calls.stream().map(call -> call.newStates(run)).toList();
    }

    Runnable reduce(Batch batch, Execution worker, Allocation partMemory) {
      List<Vector> fields = batch.fields(groupFields);
      Groups groups = Groups.of(batch.size(), fields);
      Batch firstRows =
          new Batch(groups.count(), fields.size(), i -> fields.get(i).take(groups.firstRows()))
              .kept(keyPositions, partMemory);
      Supplier<int[]> lookup =
          numbers.prepare(groups.count(), firstRows.fields(keyPositions), partMemory);
      Abandoned.unlessReserved(partMemory, PARTIAL_BYTES * (calls.size() + fields.size()));
      List<GroupStates.Partial> partials = new ArrayList<>();
      for (int i = 0; i < calls.size(); i++) {
        List<Vector> arguments = batch.fields(calls.get(i).arguments());
        partials.add(states.get(i).reduce(arguments, groups, worker, partMemory));
      }
      return () -> merge(firstRows, lookup, partials);
    }

    private void merge(
        Batch firstRows, Supplier<int[]> lookup, List<GroupStates.Partial> partials) {
      int known = numbers.size();
      int[] groups = lookup.get();
      if (numbers.size() > known) {
        keys.add(
            firstRows
                .select(Groups.firstRows(groups, known, numbers.size()))
                .kept(keyPositions, memory));
        ensureCapacity(numbers.size());
      }
      partials.forEach(partial -> partial.mergeInto(groups));
    }

    private void ensureCapacity(int groups) {
      if (groups > capacity) {
        int more = Math.max(groups - capacity, capacity / 2);
        capacity += more;
        for (GroupStates state : states) {
          Abandoned.unlessReserved(memory, more * state.bytesPerGroup());
          state.resize(capacity);
        }
      }
    }

    Batch results() {
      int count = groupFields.length == 0 ? 1 : numbers.size();
      ensureCapacity(count);
      Batch groups = Batch.concat(keys, groupFields.length, keyPositions);
      int width = groupFields.length + calls.size();
      return Batch.computed(
          count,
          width,
          IntStream.range(0, width).toArray(),
          field ->
              field < groupFields.length
                  ? groups.field(field)
                  : states.get(field - groupFields.length).results(count, run.local()));
    }
  }

  @Override
  public String label() {
    return calls.isEmpty() ? "Distinct" : groupFields.length == 0 ? "Aggregate" : "Group aggregate";
  }

  @Override
  public List<BatchOperator> inputs() {
    return List.of(input);
  }
}
