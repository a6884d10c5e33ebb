package io.polarj.sql.operator.aggregate;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.order.ValueOrder;
import java.util.List;

/**
 * GROUP BY over rows that are sorted by fields that have one value in each group. Each run of rows
 * that are equal in those fields is aggregated by hash, and its groups are returned before the next
 * run is read.
 */
public record SegmentedAggregateNode(
    PlanNode input,
    RowOrder sorted,
    int[] groupFields,
    ValueOrder[] orders,
    List<AggregateNode.Call> calls,
    double estimatedRows)
    implements PlanNode {

  @Override
  public RowSource open(Execution execution) {
    return new Groups(execution, input.open(execution));
  }

  private final class Groups implements RowSource {
    private final Execution execution;
    private final RowSource rows;
    private RowSource groups = RowSource.EMPTY;
    private Object[] lookahead;
    private boolean started;

    Groups(Execution execution, RowSource rows) {
      this.execution = execution;
      this.rows = rows;
    }

    @Override
    public Object[] next() {
      if (!started) {
        started = true;
        lookahead = rows.next();
      }
      Object[] group = groups.next();
      if (group == null && lookahead != null) {
        groups.close();
        groups = RowSource.EMPTY;
        GroupTable table = new GroupTable(groupFields, orders, calls, execution);
        table.addAll(segment(lookahead));
        groups = table.results();
        group = groups.next();
      }
      return group;
    }

    private RowSource segment(Object[] first) {
      return new RowSource() {
        @Override
        public Object[] next() {
          Object[] row = lookahead;
          if (row == null || sorted.compare(first, row) != 0) {
            return null;
          }
          lookahead = rows.next();
          return row;
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public void close() {
      groups.close();
      rows.close();
    }
  }

  @Override
  public String label() {
    return "Group aggregate in index order, hashing the other keys";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
