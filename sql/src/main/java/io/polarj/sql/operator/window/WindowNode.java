package io.polarj.sql.operator.window;

import io.polarj.sql.expr.aggregate.Accumulator;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.parse.ast.WindowFrame;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Appends the results of window functions to rows that are sorted by partition and window order. It
 * buffers at most one partition at a time.
 */
public record WindowNode(PlanNode input, RowOrder partition, RowOrder order, List<Call> calls)
    implements PlanNode {
  /** {@code accumulator} is null unless the function is an aggregate. */
  public record Call(
      String function, List<Integer> arguments, Supplier<Accumulator> accumulator, Frame frame) {}

  /**
   * {@code start} and {@code end} are the fields that hold a bound's offset (ROWS) or its value of
   * {@code rangeKey} (RANGE). {@code rangeKey} is null unless a RANGE bound has an offset.
   */
  public record Frame(String window, WindowFrame bounds, int start, int end, RowOrder rangeKey) {}

  @Override
  public RowSource open(Execution execution) {
    return new Partitions(execution);
  }

  private final class Partitions implements RowSource {
    private final Execution execution;
    private final WindowPartition rows;
    private List<WindowEvaluator> evaluators;
    private int position;

    Partitions(Execution execution) {
      this.execution = execution;
      this.rows = new WindowPartition(input.open(execution), partition, execution);
      this.evaluators = newEvaluators();
    }

    @Override
    public Object[] next() {
      if (!rows.has(position) && !nextPartition()) {
        return null;
      }
      execution.tick();
      Object[] row = rows.get(position);
      Object[] result = Arrays.copyOf(row, row.length + calls.size());
      for (int i = 0; i < calls.size(); i++) {
        result[row.length + i] = evaluators.get(i).valueAt(position);
      }
      position++;
      return result;
    }

    private boolean nextPartition() {
      evaluators.forEach(WindowEvaluator::release);
      evaluators = newEvaluators();
      position = 0;
      return rows.advance();
    }

    private List<WindowEvaluator> newEvaluators() {
      return calls.stream().map(call -> new WindowEvaluator(call, order, rows, execution)).toList();
    }

    @Override
    public void close() {
      evaluators.forEach(WindowEvaluator::release);
      rows.close();
    }
  }

  @Override
  public String label() {
    return calls.stream()
        .map(call -> call.function.toLowerCase(Locale.ROOT) + "()")
        .collect(Collectors.joining(", ", "Window aggregate: ", ""));
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
