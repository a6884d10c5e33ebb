package io.polarj.sql.plan.rewrite;

import io.polarj.sql.bind.rel.EqualValues;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Disjunctions;
import io.polarj.sql.plan.analysis.QuietConditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.UniqueKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * Divides the conditions on an operator that combines rows with equal keys: a grouping, a window or
 * a set operation. A condition goes {@code below} only if it keeps or drops such rows together.
 */
@NullMarked
record KeyConditions(List<RexNode> below, List<RexNode> above) {

  /** For keys that have the same positions in the operator's input as in its result. */
  static KeyConditions of(
      List<RexNode> conditions, Predicate<RexNode> movable, RelNode input, ImmutableBitSet keys) {
    ImmutableBitSet.Builder varying = ImmutableBitSet.builder();
    for (int key : EqualValues.distinguishable(input).intersect(keys)) {
      if (conditions.stream().anyMatch(each -> References.direct(each).get(key))
          && !UniqueKeys.determine(input, keys, key)) {
        varying.set(key);
      }
    }
    return of(conditions, movable, List.of(input), keys, varying.build());
  }

  /**
   * {@code varying}: the keys whose values below the operator can differ from the equal one above.
   */
  static KeyConditions of(
      List<RexNode> conditions,
      Predicate<RexNode> movable,
      List<RelNode> inputs,
      ImmutableBitSet keys,
      ImmutableBitSet varying) {
    KeyConditions parts = new KeyConditions(new ArrayList<>(), new ArrayList<>());
    for (RexNode condition : conditions) {
      if (!movable.test(condition)) {
        parts.above.add(condition);
      } else if (keys.contains(References.direct(condition))
          && (EqualValues.treatedAlike(condition, varying)
              || Conditions.onlyNarrowsScan(condition))) {
        parts.below.add(condition);
      } else {
        parts.addWithImplied(condition, inputs.getFirst(), keys, varying);
      }
    }
    return parts;
  }

  /**
   * The branches of an OR can imply a condition on the keys. LIKE tells equal strings apart, but an
   * index range has either all of them or none. IS TRUE keeps the rules from deriving either again.
   */
  private void addWithImplied(
      RexNode condition, RelNode rel, ImmutableBitSet keys, ImmutableBitSet varying) {
    Predicate<RexNode> onKeys =
        part ->
            !References.direct(part).isEmpty()
                && keys.contains(References.direct(part))
                && LogicalRewrites.plain(part)
                && !StoredCalls.in(part);
    RexNode implied =
        Disjunctions.implied(
            condition,
            onKeys.and(part -> isPatternSearch(part) || EqualValues.treatedAlike(part, varying)));
    if (implied == null) {
      above.add(condition);
    } else {
      below.add(
          EqualValues.treatedAlike(implied, varying) && QuietConditions.raisesNothing(implied)
              ? implied
              : Conditions.call(rel, MySqlFunction.KEY_RANGES, List.of(implied)));
      above.add(Conditions.call(rel, SqlStdOperatorTable.IS_TRUE, List.of(condition)));
    }
  }

  private static boolean isPatternSearch(RexNode condition) {
    return condition instanceof RexCall call
        && call.isA(SqlKind.LIKE)
        && call.getOperands().getFirst() instanceof RexInputRef
        && call.getOperands().stream().skip(1).allMatch(each -> References.direct(each).isEmpty());
  }

  /** An input of the operator, with the conditions that go below it. */
  RelNode filtered(RelNode input) {
    Substitution inputTypes =
        new Substitution(
            input.getCluster().getRexBuilder(), field -> RexInputRef.of(field, input.getRowType()));
    return Conditions.filter(input, inputTypes.apply(below));
  }
}
