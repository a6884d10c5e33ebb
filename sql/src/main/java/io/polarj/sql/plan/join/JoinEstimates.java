package io.polarj.sql.plan.join;

import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.EqualColumns;
import io.polarj.sql.plan.estimate.PlanContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Estimates the selectivity of a join from the distinct values of its key columns. It assumes that
 * every key of the side with fewer distinct keys occurs on the other side.
 */
public record JoinEstimates(
    PlanContext context, List<JoinInput> inputs, EqualColumns equalColumns) {
  /**
   * The fraction of row pairs that satisfy the conditions between {@code right} and the earlier
   * inputs. Empty unless they have an equality of columns for which statistics exist.
   */
  public OptionalDouble selectivity(
      List<RexNode> conditions, ImmutableBitSet known, JoinInput right) {
    Map<Integer, Integer> partners = new HashMap<>();
    List<RexNode> others = new ArrayList<>();
    for (RexNode condition : conditions) {
      if ((condition.isA(SqlKind.EQUALS) || condition.isA(SqlKind.IS_NOT_DISTINCT_FROM))
          && ((RexCall) condition).getOperands().get(0) instanceof RexInputRef a
          && ((RexCall) condition).getOperands().get(1) instanceof RexInputRef b
          && right.fields().get(a.getIndex()) != right.fields().get(b.getIndex())) {
        boolean firstIsRight = right.fields().get(a.getIndex());
        partners.putIfAbsent((firstIsRight ? a : b).getIndex(), (firstIsRight ? b : a).getIndex());
      } else {
        others.add(condition);
      }
    }
    double keys =
        Math.max(
            distinct(ImmutableBitSet.of(partners.keySet())),
            distinctAmong(ImmutableBitSet.of(partners.values()), known));
    return partners.isEmpty() || keys == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(Conditions.selectivity(others) / keys);
  }

  /** Fields of several tables have no more combinations than equal fields of a single table. */
  private double distinctAmong(ImmutableBitSet fields, ImmutableBitSet known) {
    double fewest = distinct(fields);
    for (JoinInput input : inputs) {
      if (fields.cardinality() > 1 && input.table() != null && known.contains(input.fields())) {
        List<Integer> equal =
            fields.asList().stream()
                .flatMap(field -> equalColumns.equalField(field, input.fields()).stream().boxed())
                .toList();
        if (equal.size() == fields.cardinality()) {
          fewest = Math.min(fewest, distinct(ImmutableBitSet.of(equal)));
        }
      }
    }
    return fewest;
  }

  /** The number of distinct combinations of the fields, or 0 if it is unknown. */
  private double distinct(ImmutableBitSet fields) {
    double combinations = 1;
    for (JoinInput input : inputs) {
      ImmutableBitSet columns = fields.intersect(input.fields()).shift(-input.offset());
      if (!columns.isEmpty()) {
        combinations *=
            input.table() == null
                ? 0
                : context.estimates(input.table()).distinct(columns).orElse(0);
      }
    }
    return combinations;
  }
}
