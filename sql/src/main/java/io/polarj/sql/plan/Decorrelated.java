package io.polarj.sql.plan;

import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.join.EqualityKey;
import io.polarj.sql.plan.rewrite.Correlation;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import io.polarj.sql.plan.rewrite.SubQueryBody;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * An EXISTS or IN subquery without its outer fields, which occurred only in equalities. {@code rel}
 * has the inner sides of those equalities, followed by the values that IN compares. The left side
 * of a key is an expression over the outer row, and its right side is a field of {@code rel}.
 */
record Decorrelated(RelNode rel, List<EqualityKey> keys) {
  /**
   * Returns null if the subquery cannot be decorrelated. {@code outer} holds the correlation
   * variables of enclosing queries.
   */
  static Decorrelated of(RexSubQuery subQuery, Set<Integer> outer) {
    Map<Integer, ImmutableBitSet> free = References.freeVariables(subQuery.rel);
    if (free.isEmpty() || free.keySet().stream().anyMatch(outer::contains)) {
      return null;
    }
    SubQueryBody body = SubQueryBody.of(subQuery);
    return body.values().stream().noneMatch(Decorrelated::readsOuterRow)
            && body.rows() instanceof Filter filter
            && References.freeVariables(filter.getInput()).isEmpty()
            && Subtree.allowsMaterialization(subQuery.rel)
        ? of(filter, body.values())
        : null;
  }

  private static Decorrelated of(Filter filter, List<RexNode> values) {
    List<EqualityKey> keys = new ArrayList<>();
    List<RexNode> projects = new ArrayList<>();
    List<RexNode> rest = new ArrayList<>();
    for (RexNode condition : Conditions.split(filter.getCondition())) {
      if (!readsOuterRow(condition)) {
        rest.add(condition);
        continue;
      }
      EqualityKey key =
          EqualityKey.of(
              condition, side -> !RexUtil.containsInputRef(side), side -> !readsOuterRow(side));
      if (key == null || !LogicalRewrites.plain(condition)) {
        return null;
      }
      RexNode field = new RexInputRef(projects.size(), key.right().getType());
      keys.add(key.withSides(Correlation.ontoRow(key.left()), field));
      projects.add(key.right());
    }
    projects.addAll(values);
    RelNode input = Conditions.filter(filter.getInput(), rest);
    return new Decorrelated(
        LogicalProject.create(input, List.of(), projects, (List<String>) null, Set.of()), keys);
  }

  /** A nested subquery with any correlation counts too. */
  private static boolean readsOuterRow(RexNode node) {
    return RexUtil.containsCorrelation(node) || References.of(node, Set.of()).correlated();
  }
}
