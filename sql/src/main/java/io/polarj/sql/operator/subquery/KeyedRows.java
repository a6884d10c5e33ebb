package io.polarj.sql.operator.subquery;

import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.DeferredConditions;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.RowMultimap;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A hash table of a subquery's rows for all outer rows, which is filled once per execution. It
 * includes rows that no outer row needs, so it is unusable if computing them warns or fails.
 */
@NullMarked
public record KeyedRows(
    PlanNode input, int slot, Expr[] outerKeys, Expr[] innerKeys, ValueOrder[] orders) {
  private static final Object UNUSABLE = new Object();

  /** Evaluates {@code reader}, which may call {@link #of}, if the table is usable. */
  public Expr ifUsable(Expr reader, Expr otherwise) {
    return (row, context) -> {
      Execution execution = (Execution) context.statement();
      if (execution.slot(slot) == null) {
        RowMultimap table = new RowMultimap(execution.memory());
        execution.slot(slot, tryFill(table, execution) ? table : UNUSABLE);
      }
      return (execution.slot(slot) == UNUSABLE ? otherwise : reader).eval(row, context);
    };
  }

  /** The rows that match an outer row. */
  public RowSource of(Object[] outerRow, Execution execution) {
    RowMultimap table = (RowMultimap) Objects.requireNonNull(execution.slot(slot));
    Object key = ValueOrder.joinKey(outerRow, outerKeys, orders, execution);
    return new RowSource() {
      private int position = key == null ? RowMultimap.END : table.first(key);

      @Override
      public Object @Nullable [] next() {
        if (position == RowMultimap.END) {
          return null;
        }
        execution.tick();
        Object[] row = table.row(position);
        position = table.next(position);
        return row;
      }

      @Override
      public void close() {}
    };
  }

  /** Evaluates {@code value} on the only matching row, or on {@code width} NULLs without one. */
  public Expr single(Expr value, int width) {
    return (row, context) -> {
      try (RowSource matches = of(row, (Execution) context.statement())) {
        return value.eval(
            Objects.requireNonNullElseGet(matches.next(), () -> new Object[width]), context);
      }
    };
  }

  /** Reads the rows that match the current row of a correlation variable. */
  public PlanNode scan(int variable) {
    return new PlanNode() {
      @Override
      public RowSource open(Execution execution) {
        return of(execution.outerRow(variable), execution);
      }

      @Override
      public String label() {
        return "Hash lookup";
      }
    };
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
    try (RowSource rows = input.open(execution)) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        execution.tick();
        Object key = ValueOrder.joinKey(row, innerKeys, orders, execution);
        if (key != null) {
          table.add(key, row);
        }
      }
    }
    return table;
  }
}
