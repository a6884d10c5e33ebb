package io.polarj.sql.operator.subquery;

import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.DeferredConditions;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.RowMultimap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A hash table of a subquery's rows for all outer rows, which is filled once per execution. It
 * includes rows that no outer row needs, so it is unusable if computing them warns or fails.
 *
 * @param leading conditions that precede the keys. A row for which they or its keys warn or fail is
 *     returned for every outer row, so that the reader raises the same when it tests that row.
 */
@NullMarked
public record KeyedRows(
    PlanNode input,
    int slot,
    List<Expr> leading,
    Expr[] outerKeys,
    Expr[] innerKeys,
    ValueOrder[] orders) {
  private static final Object UNUSABLE = new Object();

  /** No other key has a single part. */
  private static final HashKey EVERY_KEY = new HashKey(new Object[] {0L});

  /** Evaluates {@code reader}, which may read a {@link #scan}, if the table is usable. */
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

  private RowMultimap table(Execution execution) {
    return (RowMultimap) Objects.requireNonNull(execution.slot(slot));
  }

  private int first(Object[] outerRow, Execution execution) {
    Object key = ValueOrder.joinKey(outerRow, outerKeys, orders, execution);
    return key == null ? RowMultimap.END : table(execution).first(key);
  }

  /** The rows that can match an outer row, in the order of the input. */
  private RowSource of(Object[] outerRow, Execution execution) {
    RowMultimap table = table(execution);
    return new RowSource() {
      private int position = first(outerRow, execution);
      private int common = table.first(EVERY_KEY);

      @Override
      public Object @Nullable [] next() {
        execution.tick();
        if (common != RowMultimap.END && (position == RowMultimap.END || common < position)) {
          Object[] row = table.row(common);
          common = table.next(common);
          return row;
        } else if (position == RowMultimap.END) {
          return null;
        }
        Object[] row = table.row(position);
        position = table.next(position);
        return row;
      }

      @Override
      public void close() {}
    };
  }

  /** Evaluates {@code value} on the only matching row, or on {@code width} NULLs without one. */
  public Expr single(Expr value, int width, Expr otherwise) {
    return ifUsable(
        (row, context) -> {
          Execution execution = (Execution) context.statement();
          RowMultimap table = table(execution);
          if (table.first(EVERY_KEY) != RowMultimap.END) {
            return otherwise.eval(row, context);
          }
          int position = first(row, execution);
          return value.eval(
              position == RowMultimap.END ? new Object[width] : table.row(position), context);
        },
        otherwise);
  }

  /** Reads the rows that can match the current row of a correlation variable. */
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
    DeferredConditions conditions = DeferredConditions.forTrial();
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
        Object key = keyOf(row, execution);
        if (key != null) {
          table.add(key, row);
        }
      }
    }
    return table;
  }

  /** Null if no outer row needs the row. */
  private @Nullable Object keyOf(Object[] row, Execution execution) {
    DeferredConditions conditions = DeferredConditions.forTrial();
    try {
      Object key = execution.deferring(conditions, () -> keyIfWanted(row, execution));
      return conditions.isEmpty() ? key : EVERY_KEY;
    } catch (SqlException _) {
      execution.checkInterrupted();
      return EVERY_KEY;
    }
  }

  private @Nullable Object keyIfWanted(Object[] row, Execution execution) {
    Object key = ValueOrder.joinKey(row, innerKeys, orders, execution);
    for (Expr condition : leading) {
      if (!condition.holds(row, execution)) {
        return null;
      }
    }
    return key;
  }
}
