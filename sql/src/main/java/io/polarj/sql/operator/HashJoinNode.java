package io.polarj.sql.operator;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.RowMultimap;
import java.util.List;

/**
 * Builds a hash table of the right input by its keys and looks up each left row. Both inputs have
 * the join's full width; {@code right} says which places the right side fills. Without keys it is a
 * nested loop over the buffered right rows. {@code condition} (may be null) is on the joined row.
 * The order of left rows is kept, also if the table spills.
 */
public record HashJoinNode(
    PlanNode left,
    PlanNode right,
    Expr[] leftKeys,
    Expr[] rightKeys,
    ValueOrder[] orders,
    Segments segments,
    Expr condition,
    boolean outer,
    double estimatedRows)
    implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    return new Join(execution);
  }

  /** Null when a part is NULL: such a row equals none. */
  private static Object key(
      Object[] row, Expr[] expressions, ValueOrder[] orders, Execution execution) {
    if (expressions.length == 1) {
      return orders[0].key(expressions[0].eval(row, execution));
    }
    Object[] parts = new Object[expressions.length];
    for (int i = 0; i < parts.length; i++) {
      Object value = expressions[i].eval(row, execution);
      if (value == null) {
        return null;
      }
      parts[i] = orders[i].key(value);
    }
    return new HashKey(parts);
  }

  @Override
  public String label() {
    return (outer ? "Left " : "Inner ") + (leftKeys.length > 0 ? "hash join" : "nested loop join");
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(left, right);
  }

  private final class Join implements RowSource {
    private final Execution execution;
    private final RowSource probe;
    private RowMultimap table;
    private Object[] leftRow;
    private int candidate = RowMultimap.END;
    private boolean matched = true;

    Join(Execution execution) {
      this.execution = execution;
      this.probe = left.open(execution);
    }

    private void build() {
      table = new RowMultimap(execution.memory());
      try (RowSource rows = right.open(execution)) {
        for (Object[] row = rows.next(); row != null; row = rows.next()) {
          execution.tick();
          Object key = key(row, rightKeys, orders, execution);
          if (key != null) {
            table.add(key, segments.extract(row));
          }
        }
      }
    }

    @Override
    public Object[] next() {
      while (true) {
        while (candidate != RowMultimap.END) {
          execution.tick();
          Object[] joined = segments.join(leftRow, table.row(candidate));
          candidate = table.next(candidate);
          if (condition == null || condition.holds(joined, execution)) {
            matched = true;
            return joined;
          }
        }
        if (outer && !matched) {
          matched = true;
          return leftRow;
        }
        leftRow = probe.next();
        if (leftRow == null) {
          matched = true;
          return null;
        }
        if (table == null) {
          build();
        }
        matched = false;
        Object key = key(leftRow, leftKeys, orders, execution);
        candidate = key == null ? RowMultimap.END : table.first(key);
      }
    }

    @Override
    public void close() {
      probe.close();
      if (table != null) {
        table.close();
      }
    }
  }
}
