package io.polarj.sql.batch.aggregate;

import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.expr.aggregate.Accumulator;
import io.polarj.sql.expr.aggregate.Aggregation;
import io.polarj.sql.operator.Execution;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Any aggregate with a state of bounded size, by a row accumulator for each group. */
@NullMarked
final class Accumulators implements GroupStates {
  private final Aggregation aggregation;
  private final boolean firstRowDecides;
  private final Execution context;
  private final List<Accumulator> accumulators = new ArrayList<>();

  Accumulators(Aggregation aggregation, boolean firstRowDecides, Execution context) {
    this.aggregation = aggregation;
    this.firstRowDecides = firstRowDecides;
    this.context = context;
  }

  @Override
  public Partial reduce(List<Vector> arguments, Groups groups, Worker worker) {
    if (firstRowDecides) {
      List<Vector> first =
          arguments.stream().map(each -> each.take(groups.firstRows()).kept(worker::keep)).toList();
      return into -> add(first, group -> into[group]);
    }
    if (aggregation.mergeable()) {
      Worker.Mark mark = worker.mark();
      worker.keep(aggregation.stateBytes() * groups.count());
      List<Accumulator> own = Stream.generate(aggregation).limit(groups.count()).toList();
      add(arguments, row -> own.get(groups.ids()[row]), worker.execution());
      if (!worker.conditions().recurSince(mark.conditions())) {
        return into -> {
          for (int group = 0; group < own.size(); group++) {
            accumulators.get(into[group]).merge(own.get(group), context);
          }
        };
      }
      worker.undo(mark);
    }
    List<Vector> all = arguments.stream().map(each -> each.kept(worker::keep)).toList();
    return into -> add(all, row -> into[groups.ids()[row]]);
  }

  void add(List<Vector> arguments, IntUnaryOperator groupOfRow) {
    add(arguments, row -> accumulators.get(groupOfRow.applyAsInt(row)), context);
  }

  private static void add(
      List<Vector> arguments, IntFunction<Accumulator> accumulatorOfRow, Execution context) {
    @Nullable Object[] values = new Object[arguments.size()];
    for (int row = 0; row < arguments.getFirst().size(); row++) {
      for (int i = 0; i < values.length; i++) {
        values[i] = arguments.get(i).get(row);
      }
      accumulatorOfRow.apply(row).add(values, context);
    }
  }

  @Override
  public long bytesPerGroup() {
    return aggregation.stateBytes();
  }

  @Override
  public void resize(int groups) {
    while (accumulators.size() < groups) {
      accumulators.add(aggregation.get());
    }
  }

  @Override
  public Vector results(int groups, Execution resultContext) {
    return Vectors.of(
        accumulators.stream().limit(groups).map(each -> each.result(resultContext)).toArray());
  }
}
