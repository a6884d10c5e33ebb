package io.polarj.sql.plan.range;

import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.TrialContext;
import io.polarj.sql.operator.Execution;
import java.util.BitSet;
import java.util.List;

/**
 * Answers a question about a condition from a statement's values, without reading rows or raising
 * errors and warnings. Single-use.
 */
public final class TrialAnalysis {
  /** A branch of an OR, with the branches of the ORs that it contains. */
  public record Branch(int number, KeyCondition condition, List<Branch> inner) {}

  private final TrialContext context;
  private final KeyCondition.Analysis analysis;

  public TrialAnalysis(EvalContext statement) {
    this.context = new TrialContext(statement);
    this.analysis =
        new KeyCondition.Analysis(
            Execution.NO_ROW, context, Integer.MAX_VALUE, new WorkLimit(RangePlan.MAX_RANGES));
  }

  /**
   * The numbers of the branches that are true for no row that satisfies {@code whole}. There are
   * none if omitting them would hide an error, or a warning that no filter is left to raise.
   */
  public BitSet impossibleBranches(KeyCondition whole, List<Branch> branches) {
    try {
      KeyTree keys = whole.keys(analysis);
      BitSet impossible = new BitSet();
      findImpossible(keys, branches, impossible);
      return keys == KeyTree.NONE && context.warned() ? new BitSet() : impossible;
    } catch (SqlException _) {
      return new BitSet();
    }
  }

  private void findImpossible(KeyTree outer, List<Branch> branches, BitSet impossible) {
    for (Branch branch : branches) {
      KeyTree keys =
          KeyTree.combine(outer, branch.condition.keys(analysis), KeyTree.NONE, analysis.limit());
      if (keys == KeyTree.NONE) {
        impossible.set(branch.number);
      } else {
        findImpossible(keys, branch.inner, impossible);
      }
    }
  }

  /** Whether a condition on the first column of a layout allows at most one of its values. */
  public boolean allowsOneValue(KeyCondition condition, KeyColumn column) {
    try {
      List<KeyTree.Segment> segments = condition.keys(analysis).segments(column);
      return segments.isEmpty() || (segments.size() == 1 && segments.getFirst().point());
    } catch (SqlException _) {
      return false;
    }
  }
}
