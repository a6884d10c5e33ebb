package io.polarj.sql.operator.order;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.FilterNode;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sorts rows for a consumer that is expected to stop early. It selects only the first page, and
 * reads its input again for a larger page whenever the consumer goes on.
 *
 * @param first the first {@code pageRows} rows of {@code all}, sorted
 * @param order has no ties, so a page begins right after the last row of the one before
 */
@NullMarked
public record PagedSortNode(PlanNode first, PlanNode all, RowOrder order, long pageRows)
    implements PlanNode {
  private static final int PAGE_GROWTH = 32;

  @Override
  public RowSource open(Execution execution) {
    return new RowSource() {
      private RowSource page = first.open(execution);
      private long size = pageRows;
      private long read;
      private Object[] last = Execution.NO_ROW;

      @Override
      public Object @Nullable [] next() {
        Object[] row = page.next();
        if (row == null && read == size) {
          page.close();
          page = RowSource.EMPTY;
          size *= PAGE_GROWTH;
          read = 0;
          page = pageAfter(last, size).open(execution);
          row = page.next();
        }
        if (row != null) {
          read++;
          last = row;
        }
        return row;
      }

      @Override
      public void close() {
        page.close();
      }
    };
  }

  private PlanNode pageAfter(Object[] last, long size) {
    PlanNode rest = new FilterNode(all, (row, _) -> order.compare(row, last) > 0 ? 1L : 0L, 0);
    return new SortNode(rest, order, new Limits((_, _) -> size, null));
  }

  @Override
  public String label() {
    return "Sort further rows on demand";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(first);
  }

  @Override
  public double estimatedRows() {
    return (double) pageRows;
  }
}
