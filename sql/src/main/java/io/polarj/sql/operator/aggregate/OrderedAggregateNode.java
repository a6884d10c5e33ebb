package io.polarj.sql.operator.aggregate;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.SortNode;
import io.polarj.sql.operator.order.ValueOrder;
import java.util.List;

/**
 * GROUP BY over rows whose groups are adjacent. There is at least one group field. It keeps one
 * group at a time. A result row has the group fields and then the aggregates.
 */
public record OrderedAggregateNode(
    PlanNode input,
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
    private final Grouping grouping;
    private Grouping.Group open;
    private Object[] firstRow;
    private boolean ended;

    Groups(Execution execution, RowSource rows) {
      this.execution = execution;
      this.rows = rows;
      this.grouping = new Grouping(groupFields, calls, execution);
    }

    @Override
    public Object[] next() {
      Object[] finished = null;
      while (finished == null && !ended) {
        Object[] row = rows.next();
        ended = row == null;
        if (open != null && (ended || !inOpenGroup(row))) {
          Grouping.Group group = open;
          open = null;
          finished = grouping.end(group);
        }
        if (!ended) {
          add(row);
        }
      }
      return finished;
    }

    private void add(Object[] row) {
      execution.tick();
      if (open == null) {
        open = grouping.begin(row, groupFields.length);
        firstRow = row;
      }
      grouping.add(open, row);
    }

    private boolean inOpenGroup(Object[] row) {
      for (int i = 0; i < groupFields.length; i++) {
        if (orders[i].compare(row[groupFields[i]], firstRow[groupFields[i]]) != 0) {
          return false;
        }
      }
      return true;
    }

    @Override
    public void close() {
      rows.close();
      if (open != null) {
        grouping.discard(open);
        open = null;
      }
    }
  }

  @Override
  public String label() {
    return (calls.isEmpty() ? "Distinct" : "Group aggregate")
        + (input instanceof SortNode ? " of sorted rows" : " in index order");
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
