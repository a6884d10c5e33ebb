package io.polarj.sql.operator.subquery;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.KeyTable;
import java.util.List;

/**
 * A recursive common table expression. An iteration runs only when its rows are requested, so a
 * LIMIT ends the recursion.
 *
 * @param slot where the step finds the rows of the previous iteration
 * @param distinct all fields for UNION DISTINCT, or null for UNION ALL
 */
public record RecursiveNode(
    PlanNode seed, PlanNode step, int slot, RowOrder distinct, double estimatedRows)
    implements PlanNode {
  /** Reads the rows of the previous iteration. */
  public record WorkingScan(int slot) implements PlanNode {
    @Override
    public RowSource open(Execution execution) {
      RowBuffer rows = (RowBuffer) execution.slot(slot);
      return new RowSource() {
        private int position;

        @Override
        public Object[] next() {
          return position < rows.size() ? rows.get(position++) : null;
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public String label() {
      return "Scan new records";
    }
  }

  @Override
  public RowSource open(Execution execution) {
    return new Iterations(execution);
  }

  private final class Iterations implements RowSource {
    private final Execution execution;
    private final KeyTable seen;
    private final RowBuffer produced;
    private final RowBuffer working;
    private int position;
    private long depth;

    Iterations(Execution execution) {
      this.execution = execution;
      seen = new KeyTable(execution.memory());
      produced = new RowBuffer(execution);
      working = new RowBuffer(execution);
      produced.fill(seed);
    }

    @Override
    public Object[] next() {
      while (position < produced.size() || iterate()) {
        Object[] row = produced.get(position++);
        if (distinct != null
            && !seen.add(ValueOrder.key(row, distinct.fields(), distinct.orders()))) {
          continue;
        }
        working.add(row);
        return row;
      }
      return null;
    }

    private boolean iterate() {
      if (working.size() == 0) {
        return false;
      }
      if (++depth > execution.settings().variable(Variables.CTE_MAX_RECURSION_DEPTH)) {
        throw SqlError.CTE_MAX_RECURSION_DEPTH.with(depth);
      }
      execution.slot(slot, working);
      produced.fill(step);
      working.clear();
      position = 0;
      return produced.size() > 0;
    }

    @Override
    public void close() {
      seen.close();
      produced.clear();
      working.clear();
    }
  }

  @Override
  public String label() {
    return "Repeat until convergence";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(seed, step);
  }
}
