package io.polarj.sql.plan.join;

import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.QuietConditions;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link GroupedSubQuery} as its unevaluated rows, and the steps that remain for each outer row.
 * This form raises only the warnings and errors of the rows that the outer rows need. The
 * expressions other than {@code value} read one of the {@code rows}.
 *
 * @param leading the conditions that a table scan tests before the last key, so on other keys too
 * @param conditions all conditions that {@code rows} lacks, including the keys, in their order
 * @param arguments the input of {@code aggregate}
 * @param value the subquery's result, from the row of {@code aggregate}
 */
@NullMarked
public record KeyedSubQuery(
    RelNode rows,
    List<EqualityKey> keys,
    List<RexNode> leading,
    List<RexNode> conditions,
    List<RexNode> arguments,
    Aggregate aggregate,
    RexNode value) {
  /**
   * With {@code tableScan}, the conditions keep their written order, as in the scan that this form
   * replaces. An index or a join has no such order, so those that can warn are then tested last.
   */
  public static KeyedSubQuery of(RexSubQuery query, GroupedSubQuery grouped, boolean tableScan) {
    Aggregate aggregate =
        (Aggregate) (query.rel instanceof Project list ? list.getInput() : query.rel);
    Project arguments = (Project) aggregate.getInput();
    Filter filter = (Filter) arguments.getInput();
    List<RexNode> early = new ArrayList<>();
    List<RexNode> late = new ArrayList<>();
    List<RexNode> leading = List.of();
    boolean keepsOrder = false;
    for (RexNode condition : Conditions.split(filter.getCondition())) {
      if (isKey(condition)) {
        leading = late.stream().filter(each -> tableScan && !isKey(each)).toList();
        late.add(condition);
        keepsOrder |= tableScan && !isQuiet(condition);
      } else if (isPostponed(condition, filter)
          || (keepsOrder && LogicalRewrites.plain(condition))) {
        late.add(condition);
        keepsOrder = tableScan;
      } else {
        early.add(condition);
      }
    }
    List<RexNode> fields = new ArrayList<>();
    RexShuttle moved = Decorrelated.appendingTo(fields);
    List<RexNode> conditions = moved.apply(late);
    List<RexNode> values = moved.apply(arguments.getProjects());
    List<RexNode> innerSides = ((Project) grouped.groups().getInput()).getProjects();
    List<EqualityKey> keys = new ArrayList<>();
    for (EqualityKey key : grouped.keys()) {
      keys.add(key.withSides(key.left(), innerSides.get(keys.size()).accept(moved)));
    }
    return new KeyedSubQuery(
        Decorrelated.project(Decorrelated.withConditions(filter, early), fields),
        keys,
        moved.apply(leading),
        conditions,
        values,
        aggregate,
        query.rel instanceof Project list
            ? list.getProjects().getFirst()
            : RexInputRef.of(0, aggregate.getRowType()));
  }

  /** Whether a condition should be tested only on the rows that an outer row needs. */
  static boolean postponesConditions(Filter filter) {
    return Conditions.split(filter.getCondition()).stream()
        .anyMatch(condition -> !isKey(condition) && isPostponed(condition, filter));
  }

  private static boolean isKey(RexNode condition) {
    return LogicalRewrites.plain(condition) && RexUtil.containsCorrelation(condition);
  }

  /** Without its conditions on several tables, a join could become a cross product. */
  private static boolean isPostponed(RexNode condition, Filter filter) {
    return LogicalRewrites.plain(condition)
        && !isQuiet(condition)
        && areOfOneTable(RelOptUtil.InputFinder.bits(condition), filter.getInput());
  }

  private static boolean isQuiet(RexNode condition) {
    return !RexUtil.containsInputRef(condition)
        || QuietConditions.isQuiet(condition, operand -> !RexUtil.containsInputRef(operand));
  }

  private static boolean areOfOneTable(ImmutableBitSet fields, RelNode rows) {
    if (!(rows instanceof Join join)) {
      return true;
    }
    int left = join.getLeft().getRowType().getFieldCount();
    return fields.length() <= left
        ? areOfOneTable(fields, join.getLeft())
        : fields.nth(0) >= left && areOfOneTable(fields.shift(-left), join.getRight());
  }
}
