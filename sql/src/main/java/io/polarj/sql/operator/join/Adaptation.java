package io.polarj.sql.operator.join;

import io.polarj.sql.operator.JoinStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a join on rows copes with wrong estimates. If it has both methods, it makes lookups until
 * they have cost {@code budget}, and then builds a hash table.
 *
 * @param stage null if the planner cannot learn from the join's counts
 * @param other the method that the planner has not chosen, if the join may use it
 */
@NullMarked
public record Adaptation(@Nullable JoinStage stage, @Nullable MatchFinder other, double budget) {
  public static final Adaptation NONE = new Adaptation(null, null, 0);
}
