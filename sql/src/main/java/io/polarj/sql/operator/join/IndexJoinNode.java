package io.polarj.sql.operator.join;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.JoinCounts;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.RowWiseNode;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.operator.TableAccess;
import java.util.List;

/** An index nested-loop join. Both sides have the join's full width. */
public record IndexJoinNode(
    PlanNode input, TableAccess access, JoinKind kind, double estimatedRows, Adaptation adaptation)
    implements RowWiseNode, MatchFinder {
  @Override
  public RowSource over(RowSource left, Execution execution) {
    return new NestedLoop(left, this, adaptation.other(), kind, adaptation, execution);
  }

  @Override
  public Matches matches(Execution execution, JoinCounts counts) {
    return row -> access.open(execution, row);
  }

  @Override
  public String label() {
    return kind.nestedLoopLabel() + ": " + access.label();
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input, new ScanNode(access));
  }
}
