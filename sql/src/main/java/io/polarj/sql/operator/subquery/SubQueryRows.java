package io.polarj.sql.operator.subquery;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.HashKey;
import java.util.List;
import java.util.function.Function;

/**
 * Runs a subquery for a row. Its reduced result is cached for the statement's execution: once if
 * the subquery is uncorrelated, and otherwise per combination of outer values (see {@link
 * SubQueryMemo}). {@code own} lists the correlation variables that this row sets. {@code read}
 * lists the (variable, field) pairs that the subquery reads, including those of enclosing queries.
 * With {@code reruns}, nothing is cached, because stored functions must run each time.
 */
public record SubQueryRows(PlanNode node, int slot, int[] own, int[][] read, boolean reruns) {
  private static final ValueOrder[] NO_GROUPS = {};
  private static final HashKey UNCORRELATED = new HashKey(Execution.NO_ROW);

  /** Another plan for the same rows. Both share their results, so neither repeats a warning. */
  public SubQueryRows withPlan(PlanNode other) {
    return new SubQueryRows(other, slot, own, read, reruns);
  }

  /** Applies {@code reduce} to the subquery's rows for this row. Null results are also cached. */
  Object value(Object[] row, EvalContext context, Function<RowSource, Object> reduce) {
    Execution execution = execution(context);
    for (int id : own) {
      execution.outerRow(id, row);
    }
    SubQueryMemo memo = (SubQueryMemo) execution.slot(slot);
    if (memo == null) {
      memo = new SubQueryMemo(execution.memory());
      execution.slot(slot, memo);
    }
    if (reruns) {
      memo.clear();
    }
    return memo.get(
        outerValues(execution),
        () -> {
          execution.countSubQueryRun();
          try (RowSource rows = node.open(execution)) {
            return reduce.apply(rows);
          }
        });
  }

  private static Execution execution(EvalContext context) {
    return (Execution) context.statement();
  }

  private HashKey outerValues(Execution execution) {
    if (read.length == 0) {
      return UNCORRELATED;
    }
    Object[] values = new Object[read.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = execution.outerRow(read[i][0])[read[i][1]];
    }
    return new HashKey(values);
  }

  /** A scalar subquery, which is NULL if it returns no row. */
  public Expr scalar() {
    return (row, context) ->
        value(
            row,
            context,
            rows -> {
              Object[] first = rows.next();
              if (first == null) {
                return null;
              }
              if (rows.next() != null) {
                context.statement().failUnlessIgnored(SqlError.SUBQUERY_NO_1_ROW);
                return null;
              }
              return first[0];
            });
  }

  /** All rows, for a {@code KeyPlan}. */
  public Expr column() {
    return this::buffered;
  }

  /** An EXISTS subquery. */
  public Expr exists() {
    return (row, context) -> value(row, context, rows -> rows.next() != null ? 1L : 0L);
  }

  /**
   * ALL or ANY, by a comparison with each row. With {@code less}, which orders two rows of one
   * column, only the lowest row, the highest one and a NULL are kept.
   */
  public Expr quantified(List<Expr> operands, Expr comparison, boolean all, Expr less) {
    return (row, context) -> {
      RowBuffer rows =
          less == null
              ? buffered(row, context)
              : (RowBuffer) value(row, context, source -> extremes(source, less, context));
      int width = operands.size();
      Object[] pair = new Object[width * 2];
      for (int i = 0; i < width; i++) {
        pair[i] = operands.get(i).eval(row, context);
      }
      boolean unknown = false;
      for (int candidate = 0; candidate < rows.size(); candidate++) {
        System.arraycopy(rows.get(candidate), 0, pair, width, width);
        Object result = comparison.eval(pair, context);
        if (result == null) {
          unknown = true;
        } else if (((Long) result != 0) != all) {
          return all ? 0L : 1L;
        }
      }
      return unknown ? null : (Object) (all ? 1L : 0L);
    };
  }

  private static RowBuffer extremes(RowSource rows, Expr less, EvalContext context) {
    Object lowest = null;
    Object highest = null;
    boolean hasNull = false;
    for (Object[] row = rows.next(); row != null; row = rows.next()) {
      Object value = row[0];
      if (value == null) {
        hasNull = true;
      } else if (lowest == null) {
        lowest = value;
        highest = value;
      } else if (less.holds(new Object[] {value, lowest}, context)) {
        lowest = value;
      } else if (less.holds(new Object[] {highest, value}, context)) {
        highest = value;
      }
    }
    RowBuffer kept = new RowBuffer(execution(context));
    if (lowest != null) {
      kept.add(new Object[] {lowest});
      kept.add(new Object[] {highest});
    }
    if (hasNull) {
      kept.add(new Object[1]);
    }
    return kept;
  }

  RowBuffer buffered(Object[] row, EvalContext context) {
    return (RowBuffer)
        value(
            row,
            context,
            rows -> {
              RowBuffer buffer = new RowBuffer(execution(context));
              buffer.addAll(rows);
              return buffer;
            });
  }

  /** An IN subquery, evaluated with a hash table of its rows. */
  public Expr in(List<Expr> operands, ValueOrder[] orders) {
    return (row, context) -> {
      KeySet set =
          (KeySet)
              value(row, context, rows -> new KeySet(rows, NO_GROUPS, orders, execution(context)));
      return set.contains(set.group(Execution.NO_ROW), values(operands, row, context));
    };
  }

  static Object[] values(List<Expr> expressions, Object[] row, EvalContext context) {
    Object[] values = new Object[expressions.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = expressions.get(i).eval(row, context);
    }
    return values;
  }

  /**
   * EXISTS or IN for a subquery that is correlated only through equalities. Its rows (the equality
   * keys, followed by the IN values) are read once and grouped by key. {@code keys} are expressions
   * over the outer row. Without {@code operands}, this is EXISTS.
   */
  public Expr grouped(
      List<Expr> keys, ValueOrder[] keyOrders, List<Expr> operands, ValueOrder[] orders) {
    return (row, context) -> {
      KeySet set =
          (KeySet)
              value(row, context, rows -> new KeySet(rows, keyOrders, orders, execution(context)));
      int group = set.group(values(keys, row, context));
      if (operands.isEmpty() || group < 0) {
        return group < 0 ? 0L : 1L;
      }
      return set.contains(group, values(operands, row, context));
    };
  }
}
