package io.polarj.sql.operator.join;

import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.JoinCounts;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.RowMultimap;
import java.util.List;

/**
 * A hash join that builds on the right input and probes with the left. Both inputs have the join's
 * full width, and {@code right} gives the positions that the right side fills. Without keys, it is
 * a nested loop over the buffered right rows. {@code condition}, if not null, applies to the joined
 * row. The order of the left rows is preserved, even if the hash table spills.
 */
public record HashJoinNode(
    PlanNode left,
    PlanNode right,
    Expr[] leftKeys,
    Expr[] rightKeys,
    ValueOrder[] orders,
    Segments segments,
    Expr condition,
    JoinKind kind,
    double estimatedRows,
    Adaptation adaptation)
    implements PlanNode, MatchFinder {

  @Override
  public RowSource open(Execution execution) {
    return new NestedLoop(
        left.open(execution), adaptation.other(), this, kind, adaptation, execution);
  }

  @Override
  public Matches matches(Execution execution, JoinCounts counts) {
    return new Probe(execution, counts.input());
  }

  @Override
  public String label() {
    String method = leftKeys.length > 0 ? "hash join" : "nested loop join";
    return switch (kind) {
      case INNER -> "Inner " + method;
      case LEFT -> "Left " + method;
      case ANTI -> leftKeys.length > 0 ? "Hash antijoin" : kind.nestedLoopLabel();
    };
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(left, right);
  }

  private RowMultimap build(Execution execution, JoinCounts.Count count) {
    execution.count(StatusCounter.SELECT_FULL_JOIN);
    RowMultimap table = new RowMultimap(execution.memory());
    try (RowSource rows = right.open(execution)) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        execution.tick();
        count.add(1);
        Object key = ValueOrder.joinKey(row, rightKeys, orders, execution);
        if (key != null) {
          table.add(key, segments.extract(row));
        }
      }
    }
    count.finish();
    return table;
  }

  private final class Probe implements Matches {
    private final Execution execution;
    private final JoinCounts.Count buildRows;
    private final RowSource matches = RowSource.of(this::next);

    /** Built for the first left row. */
    private RowMultimap table;

    private Object[] leftRow;
    private int candidate = RowMultimap.END;

    Probe(Execution execution, JoinCounts.Count buildRows) {
      this.execution = execution;
      this.buildRows = buildRows;
    }

    @Override
    public RowSource of(Object[] row) {
      if (table == null) {
        table = build(execution, buildRows);
      }
      leftRow = row;
      Object key = ValueOrder.joinKey(row, leftKeys, orders, execution);
      candidate = key == null ? RowMultimap.END : table.first(key);
      return matches;
    }

    private Object[] next() {
      while (candidate != RowMultimap.END) {
        execution.tick();
        Object[] joined = segments.join(leftRow, table.row(candidate));
        candidate = table.next(candidate);
        if (condition == null || condition.holds(joined, execution)) {
          return joined;
        }
      }
      return null;
    }

    @Override
    public void close() {
      if (table != null) {
        table.close();
      }
    }
  }
}
