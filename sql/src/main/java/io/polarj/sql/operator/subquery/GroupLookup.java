package io.polarj.sql.operator.subquery;

import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.DeferredConditions;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.RowMultimap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A scalar aggregate subquery that is correlated by equalities. It aggregates once for all keys,
 * and looks up the group of each outer row.
 *
 * <p>The groups include some that no outer row needs. If computing them warns or fails, {@code
 * perRow} therefore takes over, and raises only the conditions of the rows that it reads.
 *
 * @param value the result, from a group's row of {@code width} fields or from a row of NULLs
 */
@NullMarked
public record GroupLookup(
    PlanNode groups,
    int slot,
    Expr[] outerKeys,
    Expr[] groupKeys,
    ValueOrder[] orders,
    int width,
    Expr value,
    Expr perRow)
    implements Expr {
  @Override
  public @Nullable Object eval(Object[] row, EvalContext context) {
    Execution execution = (Execution) context.statement();
    if (execution.slot(slot) == null) {
      RowMultimap table = new RowMultimap(execution.memory());
      execution.slot(slot, tryFill(table, execution) ? table : perRow);
    }
    if (!(execution.slot(slot) instanceof RowMultimap table)) {
      return perRow.eval(row, context);
    }
    Object key = ValueOrder.joinKey(row, outerKeys, orders, execution);
    int group = key == null ? RowMultimap.END : table.first(key);
    return value.eval(group == RowMultimap.END ? new Object[width] : table.row(group), context);
  }

  private boolean tryFill(RowMultimap table, Execution execution) {
    DeferredConditions conditions = new DeferredConditions();
    try {
      execution.deferring(conditions, () -> fill(table, execution));
    } catch (SqlException e) {
      execution.checkInterrupted();
      conditions.fail(e);
    }
    if (conditions.recurSince(0)) {
      table.close();
      return false;
    }
    conditions.raiseAll(execution);
    return true;
  }

  private RowMultimap fill(RowMultimap table, Execution execution) {
    try (RowSource rows = groups.open(execution)) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        execution.tick();
        Object key = ValueOrder.joinKey(row, groupKeys, orders, execution);
        if (key != null) {
          table.add(key, row);
        }
      }
    }
    return table;
  }
}
