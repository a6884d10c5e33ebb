package io.polarj.sql.operator;

import org.jspecify.annotations.NullMarked;

/** An operator that the workers of a parallel scan can apply to the rows of its input. */
@NullMarked
public interface StagedNode extends PlanNode {
  PlanNode input();

  Stage newStage();
}
