package io.polarj.sql.operator;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.session.monitor.StatusCounter;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Reads a virtual table into its positions of a row of {@code width} fields. The {@code names} let
 * the source skip objects, but only {@code residual} (which may be null) decides about a row.
 */
public record VirtualScanNode(
    String table,
    VirtualRows source,
    List<NameCondition.Plan> names,
    int offset,
    int width,
    Expr residual,
    double estimatedRows)
    implements PlanNode {

  @Override
  public RowSource open(Execution execution) {
    return newLookup(execution).apply(new Object[width]);
  }

  /** Finds the rows for each outer row of a join. Consecutive equal lookups share their rows. */
  public Function<Object[], RowSource> newLookup(Execution execution) {
    Map<List<NameCondition>, List<Object[]>> latest = new HashMap<>();
    return outer -> {
      List<NameCondition> conditions =
          names.stream().map(name -> name.evaluate(outer, execution)).toList();
      if (!latest.containsKey(conditions)) {
        latest.clear();
        latest.put(conditions, source.rows(execution.session(), conditions));
      }
      return matching(latest.get(conditions).iterator(), outer, execution);
    };
  }

  private RowSource matching(Iterator<Object[]> rows, Object[] outer, Execution execution) {
    return new RowSource() {
      @Override
      public Object[] next() {
        while (rows.hasNext()) {
          execution.tick();
          execution.count(StatusCounter.POLARJ_ROWS_EXAMINED);
          Object[] own = rows.next();
          Object[] row = outer.clone();
          System.arraycopy(own, 0, row, offset, own.length);
          if (residual == null || residual.holds(row, execution)) {
            return row;
          }
        }
        return null;
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public String label() {
    return "Computed rows of "
        + table
        + (names.isEmpty() ? "" : " by name")
        + (residual == null ? "" : " with filter");
  }
}
