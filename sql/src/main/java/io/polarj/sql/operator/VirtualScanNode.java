package io.polarj.sql.operator;

import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.spill.SpillList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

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
    Lookup lookup = newLookup(execution);
    return lookup.closedWith(lookup.rows(new Object[width]));
  }

  public Lookup newLookup(Execution execution) {
    return new Lookup(this, execution);
  }

  /** Finds the rows for each outer row of a join. Consecutive equal lookups share their rows. */
  public static final class Lookup {
    /** A spilled row is read back, and the next one is built, outside the list. */
    private static final int COPIES_OF_LONGEST_ROW = 3;

    private final VirtualScanNode node;
    private final Execution execution;
    private final SpillList<Object[]> rows;
    private final Allocation copies;
    private long longestRow;
    private List<NameCondition> latest;

    private Lookup(VirtualScanNode node, Execution execution) {
      this.node = node;
      this.execution = execution;
      this.rows = SpillList.ofRows(execution.memory());
      this.copies = execution.memory().allocate();
    }

    private void add(Object[] row) {
      execution.tick();
      longestRow = Math.max(longestRow, HeapSize.of(row));
      copies.resize(COPIES_OF_LONGEST_ROW * longestRow);
      rows.add(row);
    }

    /** The result is valid until the next call. */
    public RowSource rows(Object[] outer) {
      List<NameCondition> conditions =
          node.names.stream().map(name -> name.evaluate(outer, execution)).toList();
      if (!conditions.equals(latest)) {
        rows.close();
        node.source.rows(execution.session(), conditions).forEachOrdered(this::add);
        latest = conditions;
      }
      return node.matching(
          IntStream.range(0, rows.size()).mapToObj(rows::get).iterator(), outer, execution);
    }

    /** Returns the reader's rows in a source that also releases this lookup when it is closed. */
    public RowSource closedWith(RowSource reader) {
      return new RowSource() {
        @Override
        public Object[] next() {
          return reader.next();
        }

        @Override
        public void close() {
          try (rows) {
            copies.close();
            reader.close();
          }
        }
      };
    }
  }

  private RowSource matching(Iterator<Object[]> rows, Object[] outer, Execution execution) {
    return RowSource.of(() -> {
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
    });
  }

  @Override
  public String label() {
    return "Computed rows of "
        + table
        + (names.isEmpty() ? "" : " by name")
        + (residual == null ? "" : " with filter");
  }
}
