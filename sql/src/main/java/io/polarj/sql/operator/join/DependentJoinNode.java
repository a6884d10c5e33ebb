package io.polarj.sql.operator.join;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.JoinCounts;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import java.util.List;

/**
 * Runs the right input once for each left row, which it reads through a correlation variable. The
 * left rows have the join's full width, and the right rows are copied into them at {@code offset}.
 */
public record DependentJoinNode(
    PlanNode left,
    PlanNode right,
    int variable,
    int offset,
    JoinKind kind,
    double estimatedRows,
    Adaptation adaptation)
    implements PlanNode, MatchFinder {

  @Override
  public RowSource open(Execution execution) {
    return new NestedLoop(
        left.open(execution), this, adaptation.other(), kind, adaptation, execution);
  }

  @Override
  public Matches matches(Execution execution, JoinCounts counts) {
    return row -> lookUp(row, execution);
  }

  private RowSource lookUp(Object[] leftRow, Execution execution) {
    execution.outerRow(variable, leftRow);
    RowSource rows = right.open(execution);
    return new RowSource() {
      @Override
      public Object[] next() {
        Object[] row = rows.next();
        if (row == null) {
          return null;
        }
        Object[] joined = leftRow.clone();
        System.arraycopy(row, 0, joined, offset, row.length);
        return joined;
      }

      @Override
      public void close() {
        rows.close();
      }
    };
  }

  @Override
  public String label() {
    return kind.nestedLoopLabel();
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(left, right);
  }
}
