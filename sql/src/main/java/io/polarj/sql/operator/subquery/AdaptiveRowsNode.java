package io.polarj.sql.operator.subquery;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Like {@link AdaptiveSubQuery}, for rows. Reads {@code probe} until its runs in this execution
 * have cost {@code budget} rows more than those of {@code materialized} would have, and then reads
 * that.
 *
 * @param materializedRun the cost of one run once the rows are materialized
 */
@NullMarked
public record AdaptiveRowsNode(
    PlanNode probe, PlanNode materialized, int slot, double budget, double materializedRun)
    implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    double spent = execution.slot(slot) instanceof Double work ? work : 0;
    if (spent > budget) {
      return materialized.open(execution);
    }
    long start = execution.work();
    RowSource rows = probe.open(execution);
    return new RowSource() {
      private long work = 1 + execution.work() - start;

      @Override
      public Object @Nullable [] next() {
        long before = execution.work();
        Object[] row = rows.next();
        work += execution.work() - before;
        return row;
      }

      @Override
      public void close() {
        execution.slot(slot, Math.max(0, spent + work - materializedRun));
        rows.close();
      }
    };
  }

  @Override
  public String label() {
    return "Compute for each outer row, then materialize";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(probe, materialized);
  }
}
