package io.polarj.sql.operator.aggregate;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;

/**
 * GROUP BY ... WITH ROLLUP over rows sorted by the group fields. A subtotal row follows the groups
 * that share each prefix of those fields, and the grand total comes last.
 */
public record RollupNode(
    PlanNode input,
    int[] groupFields,
    ValueOrder[] orders,
    List<AggregateNode.Call> calls,
    double estimatedRows)
    implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    return new Levels(execution);
  }

  private final class Levels implements RowSource {
    private final Execution execution;
    private final RowSource rows;

    /** The open groups. Element i aggregates the rows that share the first i fields. */
    private final Grouping.Group[] open = new Grouping.Group[groupFields.length + 1];

    /** One per level, so that the end of a group releases the values of its DISTINCT calls. */
    private final Grouping[] groupings = new Grouping[open.length];

    private final ArrayDeque<Object[]> finished = new ArrayDeque<>();
    private Object[] last;
    private boolean ended;

    Levels(Execution execution) {
      this.execution = execution;
      Arrays.setAll(groupings, _ -> new Grouping(groupFields, calls, execution));
      this.rows = input.open(execution);
    }

    @Override
    public Object[] next() {
      while (finished.isEmpty() && !ended) {
        Object[] row = rows.next();
        if (row == null) {
          ended = true;
          finish(0);
          break;
        }
        execution.tick();
        int same = last == null ? 0 : shared(row);
        if (last != null && same < groupFields.length) {
          finish(same + 1);
        }
        for (int level = last == null ? 0 : same + 1; level < open.length; level++) {
          open[level] = groupings[level].begin(row, level);
        }
        for (int level = 0; level < open.length; level++) {
          groupings[level].add(open[level], row);
        }
        last = row;
      }
      return finished.poll();
    }

    /** The number of leading group fields that equal those of the previous row. */
    private int shared(Object[] row) {
      int same = 0;
      while (same < groupFields.length
          && orders[same].compare(row[groupFields[same]], last[groupFields[same]]) == 0) {
        same++;
      }
      return same;
    }

    private void finish(int downTo) {
      for (int level = open.length - 1; level >= downTo; level--) {
        if (open[level] != null) {
          finished.add(groupings[level].end(open[level]));
          open[level] = null;
        }
      }
    }

    @Override
    public void close() {
      rows.close();
      for (int level = 0; level < open.length; level++) {
        if (open[level] != null) {
          groupings[level].discard(open[level]);
          open[level] = null;
        }
      }
    }
  }

  @Override
  public String label() {
    return "Group aggregate with rollup";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
