package io.polarj.sql.plan.join;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.Arrays;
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
public record JoinEstimates(Compilation compilation, PlanContext context, JoinGraph graph) {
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
    if (partners.isEmpty() || keys == 0) {
      return OptionalDouble.empty();
    }
    double share = Conditions.selectivity(others) / keys;
    for (Map.Entry<Integer, Integer> pair : partners.entrySet()) {
      share *= skew(pair.getKey(), pair.getValue()) * skew(pair.getValue(), pair.getKey());
    }
    return OptionalDouble.of(Math.min(1, share));
  }

  /**
   * See {@link TableEstimates#skewOfReferenced}. It is 1 unless {@code key} is the primary key of a
   * filtered table.
   */
  private double skew(int reference, int key) {
    JoinInput from = graph.inputs().get(graph.inputOf(reference));
    JoinInput to = graph.inputs().get(graph.inputOf(key));
    TableDef fact = from.table();
    TableDef dimension = to.table();
    if (fact == null
        || dimension == null
        || to.optional()
        || !Arrays.equals(dimension.rowKeyColumns(), new int[] {key - to.offset()})
        || !areEqualIntegers(
            fact.columns().get(reference - from.offset()).type(),
            dimension.columns().get(key - to.offset()).type())) {
      return 1;
    }
    List<RexNode> conditions =
        graph.newConditions(ImmutableBitSet.of(), graph.inputOf(key)).stream()
            .filter(condition -> isOfSmallColumns(condition, to, key))
            .toList();
    return conditions.isEmpty()
        ? 1
        : context
            .estimates(dimension)
            .skewOfReferenced(
                context.estimates(fact),
                reference - from.offset(),
                conditions,
                to.offset(),
                compilation);
  }

  private static boolean areEqualIntegers(ColumnType a, ColumnType b) {
    return MySqlTypes.isInteger(a) && a.kind() == b.kind() && a.unsigned() == b.unsigned();
  }

  /** A condition on the key is measured in the index, and not on a sample. */
  private boolean isOfSmallColumns(RexNode condition, JoinInput input, int key) {
    ImmutableBitSet fields = compilation.references(condition).fields();
    return !fields.get(key)
        && fields.asList().stream()
            .noneMatch(field ->
                MySqlTypes.isLarge(input.table().columns().get(field - input.offset()).type()));
  }

  /** Fields of several tables have no more combinations than equal fields of a single table. */
  private double distinctAmong(ImmutableBitSet fields, ImmutableBitSet known) {
    double fewest = distinct(fields);
    for (JoinInput input : graph.inputs()) {
      if (fields.cardinality() > 1 && input.table() != null && known.contains(input.fields())) {
        List<Integer> equal =
            fields.asList().stream()
                .flatMap(field ->
                    graph.equalColumns().equalField(field, input.fields()).stream().boxed())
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
    for (JoinInput input : graph.inputs()) {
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
