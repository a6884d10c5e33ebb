package io.polarj.sql.operator.subquery;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.RowMultimap;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Returns the rows whose keys equal those of the outer row, in their order. The input reads no
 * outer row, and is hashed once per execution.
 */
@NullMarked
public record HashLookupNode(
    PlanNode input,
    int slot,
    Expr[] outerKeys,
    Expr[] innerKeys,
    ValueOrder[] orders,
    double estimatedRows)
    implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    RowMultimap table =
        execution.slot(slot) instanceof RowMultimap filled ? filled : fill(execution);
    Object key = ValueOrder.joinKey(Execution.NO_ROW, outerKeys, orders, execution);
    return new RowSource() {
      private int position = key == null ? RowMultimap.END : table.first(key);

      @Override
      public Object @Nullable [] next() {
        execution.tick();
        if (position == RowMultimap.END) {
          return null;
        }
        Object[] row = table.row(position);
        position = table.next(position);
        return row.clone();
      }

      @Override
      public void close() {}
    };
  }

  private RowMultimap fill(Execution execution) {
    RowMultimap table = new RowMultimap(execution.memory());
    try (RowSource rows = input.open(execution)) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        execution.tick();
        Object key = ValueOrder.joinKey(row, innerKeys, orders, execution);
        if (key != null) {
          table.add(key, row);
        }
      }
    }
    execution.slot(slot, table);
    return table;
  }

  @Override
  public String label() {
    return "Hash lookup";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
