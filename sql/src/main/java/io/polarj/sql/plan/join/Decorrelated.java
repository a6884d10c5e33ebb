package io.polarj.sql.plan.join;

import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.expr.convert.OperandForm;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Subtree;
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
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a subquery without its conditions on the outer row. {@code rel} has the inner sides
 * of the equalities among those, then the subquery's values, and then the fields that the other
 * conditions read.
 *
 * @param keys each has an expression over the outer row on its left, and a field of {@code rel} on
 *     its right
 * @param residual the other conditions, over {@code rel} and the correlation variable
 */
@NullMarked
public record Decorrelated(RelNode rel, List<EqualityKey> keys, List<RexNode> residual) {
  /**
   * An EXISTS or IN that is correlated by equalities alone, or null. {@code outer} holds the
   * correlation variables of enclosing queries.
   */
  public static @Nullable Decorrelated byKeys(RexSubQuery subQuery, Set<Integer> outer) {
    if (!readsOnlyItsOwnRow(subQuery, outer)) {
      return null;
    }
    SubQueryBody body = SubQueryBody.of(subQuery);
    return of(body.rows(), body.values(), false);
  }

  /** An EXISTS or IN that a join with at least one key can evaluate, or null. */
  public static @Nullable Decorrelated forJoin(RexSubQuery subQuery) {
    SubQueryBody body = SubQueryBody.of(subQuery);
    if (!References.freeVariables(subQuery.rel).isEmpty()) {
      return of(body.rows(), body.values(), true);
    }
    return body.values().isEmpty()
        ? null
        : new Decorrelated(project(body.rows(), body.values()), List.of(), List.of());
  }

  /** Whether the subquery is correlated, but not with enclosing queries, and may run only once. */
  static boolean readsOnlyItsOwnRow(RexSubQuery subQuery, Set<Integer> outer) {
    Map<Integer, ImmutableBitSet> free = References.freeVariables(subQuery.rel);
    return !free.isEmpty()
        && free.keySet().stream().noneMatch(outer::contains)
        && Subtree.allowsMaterialization(subQuery.rel);
  }

  /**
   * Null unless only the topmost filter of {@code rows} reads the outer row. For a join, a
   * comparison with a constant is no key, because a join would convert the constant by other rules.
   */
  static @Nullable Decorrelated of(RelNode rows, List<RexNode> values, boolean forJoin) {
    if (!(rows instanceof Filter filter)
        || values.stream().anyMatch(RexUtil::containsCorrelation)) {
      return null;
    }
    List<EqualityKey> keys = new ArrayList<>();
    List<RexNode> fields = new ArrayList<>();
    List<RexNode> own = new ArrayList<>();
    List<RexNode> others = new ArrayList<>();
    for (RexNode condition : Conditions.split(filter.getCondition())) {
      if (!LogicalRewrites.plain(condition) || !RexUtil.containsCorrelation(condition)) {
        own.add(condition);
        continue;
      }
      EqualityKey key =
          EqualityKey.of(
              condition,
              side -> !RexUtil.containsInputRef(side),
              side ->
                  !RexUtil.containsCorrelation(side)
                      && (!forJoin || RexUtil.containsInputRef(side)));
      if (key == null || !comparesAsField(key)) {
        others.add(condition);
      } else {
        RexNode field = new RexInputRef(fields.size(), key.right().getType());
        keys.add(key.withSides(Correlation.ontoRow(key.left()), field));
        fields.add(key.right());
      }
    }
    RelNode rest = withConditions(filter, own);
    fields.addAll(values);
    if (fields.isEmpty()
        || (!forJoin && !others.isEmpty())
        || !References.freeVariables(rest).isEmpty()) {
      return null;
    }
    List<RexNode> residual = appendingTo(fields).apply(others);
    return new Decorrelated(project(rest, fields), keys, residual);
  }

  /**
   * A join compares the outer row with a field that holds the right side, and not with that side.
   */
  private static boolean comparesAsField(EqualityKey key) {
    RexNode field = new RexInputRef(0, key.right().getType());
    return OperandForm.text(key.right()) == OperandForm.Text.PLAIN
        && ComparisonType.hasSameRules(key.right(), field, key.left());
  }

  /** The copy keeps the variable by which nested subqueries read the filter's rows. */
  static RelNode withConditions(Filter filter, List<RexNode> conditions) {
    return conditions.isEmpty()
        ? filter.getInput()
        : filter.copy(
            filter.getTraitSet(),
            filter.getInput(),
            RexUtil.composeConjunction(filter.getCluster().getRexBuilder(), conditions));
  }

  /** Adds each field that an expression reads to a projection, and reads it from there. */
  static RexShuttle appendingTo(List<RexNode> fields) {
    return new RexShuttle() {
      @Override
      public RexNode visitInputRef(RexInputRef field) {
        if (!fields.contains(field)) {
          fields.add(field);
        }
        return new RexInputRef(fields.indexOf(field), field.getType());
      }
    };
  }

  static RelNode project(RelNode rows, List<RexNode> fields) {
    return LogicalProject.create(rows, List.of(), fields, (List<String>) null, Set.of());
  }
}
