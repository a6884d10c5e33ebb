package io.polarj.sql.plan.rewrite;

import io.polarj.sql.bind.rel.Materialized;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Moves calls of stored functions to where MySQL makes them. A function can read and change tables,
 * so its place decides results. MySQL merges views and derived tables into the query that uses
 * them, and evaluates the select list last, for the rows that it sends. The binder has marked the
 * exceptions with {@link Materialized}. A tree without such calls stays as it is. Stateless.
 */
final class FunctionTiming {
  /** Merging copies an expression for each use, so nested queries could double it at each level. */
  private static final int MAX_MERGED_NODES = 1000;

  private FunctionTiming() {}

  static RelNode arrange(RelNode rel) {
    return StoredCalls.in(rel) ? arrange(rel, ImmutableBitSet.of()) : rel;
  }

  /** {@code compared}: the fields that conditions further up read. */
  private static RelNode arrange(RelNode rel, ImmutableBitSet compared) {
    return switch (rel) {
      case Project project -> project(project, compared);
      case Filter filter -> filter(filter, compared);
      case Join join -> join(join, compared);
      case Sort sort -> sort(sort, arrange(sort.getInput()));
      default ->
          rel.getInputs().isEmpty()
              ? rel
              : rel.copy(
                  rel.getTraitSet(),
                  rel.getInputs().stream().map(FunctionTiming::arrange).toList());
    };
  }

  private static RelNode project(Project project, ImmutableBitSet compared) {
    List<RexNode> items = project.getProjects();
    RelNode input = arrange(project.getInput(), fields(select(items, compared)));
    if (!project.getVariablesSet().isEmpty()
        || !isMergeable(input)
        || copiesLargeItem(items, (Project) input)) {
      return project.copy(project.getTraitSet(), List.of(input));
    }
    Project inner = (Project) input;
    return project.copy(
        project.getTraitSet(),
        inner.getInput(),
        Substitution.below(inner).apply(items),
        project.getRowType());
  }

  private static boolean copiesLargeItem(List<RexNode> items, Project inner) {
    Set<Integer> seen = new HashSet<>();
    return items.stream()
        .flatMapToInt(Substitution::reads)
        .anyMatch(field ->
            !seen.add(field) && inner.getProjects().get(field).nodeCount() > MAX_MERGED_NODES);
  }

  private static RelNode filter(Filter filter, ImmutableBitSet compared) {
    RexNode condition = withConstantCallsCached(filter, filter.getCondition());
    RelNode input = arrange(filter.getInput(), compared.union(fields(List.of(condition))));
    if (filter.getVariablesSet().isEmpty() && isMergeable(input)) {
      Project inner = (Project) input;
      RelNode filtered =
          LogicalFilter.create(inner.getInput(), Substitution.below(inner).apply(condition));
      return inner.copy(inner.getTraitSet(), List.of(filtered));
    }
    UnaryOperator<RelNode> filtered = rows -> filter.copy(filter.getTraitSet(), rows, condition);
    return isLiftable(input, fields(List.of(condition)))
        ? withCallsAbove((Project) input, filtered)
        : filtered.apply(input);
  }

  /**
   * Lifts the calls over an operator whose correlated subqueries need the other columns in their
   * places. Below it a constant stands for each call, and the input row is appended.
   */
  private static RelNode withCallsAbove(Project list, UnaryOperator<RelNode> operator) {
    RexBuilder rex = list.getCluster().getRexBuilder();
    int width = list.getProjects().size();
    List<RexNode> below = new ArrayList<>();
    List<RexNode> above = new ArrayList<>();
    for (RexNode item : list.getProjects()) {
      boolean calls = StoredCalls.in(item);
      above.add(
          calls ? Conditions.shift(item, width) : new RexInputRef(below.size(), item.getType()));
      below.add(calls ? rex.makeLiteral(false) : item);
    }
    below.addAll(rex.identityProjects(list.getInput().getRowType()));
    RelNode rows =
        LogicalProject.create(list.getInput(), List.of(), below, (List<String>) null, Set.of());
    return list.copy(list.getTraitSet(), operator.apply(rows), above, list.getRowType());
  }

  /** A call whose result is compared stays below the join, where it can serve as a hash key. */
  private static RelNode join(Join join, ImmutableBitSet compared) {
    RexNode condition = withConstantCallsCached(join, join.getCondition());
    ImmutableBitSet all = compared.union(fields(List.of(condition)));
    int width = join.getLeft().getRowType().getFieldCount();
    ImmutableBitSet onLeft = all.intersect(ImmutableBitSet.range(width));
    ImmutableBitSet onRight = all.except(onLeft).shift(-width);
    RelNode left = arrange(join.getLeft(), onLeft);
    RelNode right = arrange(join.getRight(), onRight);
    JoinRelType type = join.getJoinType();
    Join copy = join.copy(join.getTraitSet(), condition, left, right, type, false);
    if (!join.getVariablesSet().isEmpty()) {
      return copy;
    }
    if (!type.generatesNullsOnLeft() && coversCalls(left, onLeft)) {
      return project(ProjectAboveJoin.merged(copy, 0), compared);
    }
    if (!type.generatesNullsOnRight() && coversCalls(right, onRight)) {
      return project(ProjectAboveJoin.merged(copy, 1), compared);
    }
    boolean liftsLeft = !type.generatesNullsOnLeft() && isLiftable(left, onLeft);
    boolean liftsRight = !type.generatesNullsOnRight() && isLiftable(right, onRight);
    if (!liftsLeft && !liftsRight) {
      return copy;
    }
    Project above = ProjectAboveJoin.merged(copy, liftsLeft ? 0 : 1);
    return liftsLeft && liftsRight ? project(above, compared) : above;
  }

  private static boolean isLiftable(RelNode side, ImmutableBitSet compared) {
    return isMergeable(side)
        && !StoredCalls.inAny(select(((Project) side).getProjects(), compared));
  }

  /** A select list that was too large to merge with the calls below it. It moves before them. */
  private static boolean coversCalls(RelNode rel, ImmutableBitSet compared) {
    if (!(rel instanceof Project list)
        || !list.getVariablesSet().isEmpty()
        || callVolatileBuiltIn(list.getProjects())) {
      return false;
    }
    List<RexNode> read = select(list.getProjects(), compared);
    return read.stream().allMatch(RexInputRef.class::isInstance)
        && (isLiftable(list.getInput(), fields(read))
            || coversCalls(list.getInput(), fields(read)));
  }

  /**
   * Sorts and limits the input rows of a select list, with the sort keys appended. MySQL evaluates
   * the whole list first if a key calls a stored function or one like RAND(), or if it sorts the
   * result of a join.
   */
  private static RelNode sort(Sort sort, RelNode input) {
    List<RelFieldCollation> order = sort.getCollation().getFieldCollations();
    if (coversCalls(input, ImmutableBitSet.of(sort.getCollation().getKeys()))) {
      return project(LateSelectList.above(sort, (Project) input), ImmutableBitSet.of());
    }
    if (!(input instanceof Project list && StoredCalls.inAny(list.getProjects()))) {
      return sort.copy(sort.getTraitSet(), List.of(input));
    }
    List<RexNode> keys =
        order.stream().map(key -> list.getProjects().get(key.getFieldIndex())).toList();
    if (StoredCalls.inAny(keys)
        || callVolatileBuiltIn(keys)
        || !comeFromOneTable(fields(keys), list.getInput())) {
      return sort.copy(sort.getTraitSet(), List.of(input));
    }
    return LateSelectList.above(sort, list);
  }

  /** Whether the fields belong to one table that could come first in the join order. */
  private static boolean comeFromOneTable(ImmutableBitSet fields, RelNode rel) {
    if (rel instanceof Filter filter) {
      return comeFromOneTable(fields, filter.getInput());
    }
    if (fields.isEmpty() || !(rel instanceof Join join)) {
      return true;
    }
    int width = join.getLeft().getRowType().getFieldCount();
    if (fields.length() <= width) {
      return !join.getJoinType().generatesNullsOnLeft() && comeFromOneTable(fields, join.getLeft());
    }
    return fields.nth(0) >= width
        && !join.getJoinType().generatesNullsOnRight()
        && comeFromOneTable(fields.shift(-width), join.getRight());
  }

  /** A select list whose items can replace each use of their columns. */
  private static boolean isMergeable(RelNode rel) {
    return rel instanceof Project project
        && project.getVariablesSet().isEmpty()
        && StoredCalls.inAny(project.getProjects())
        && !callVolatileBuiltIn(project.getProjects());
  }

  private static boolean callVolatileBuiltIn(List<RexNode> nodes) {
    return nodes.stream().anyMatch(node -> References.of(node, Set.of()).callsVolatileBuiltIn());
  }

  /** In a condition, a DETERMINISTIC function of constants runs once per statement. */
  private static RexNode withConstantCallsCached(RelNode owner, RexNode condition) {
    RexBuilder rex = owner.getCluster().getRexBuilder();
    return condition.accept(
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            return call.getOperator() instanceof ProgramOperator.FunctionCall function
                    && References.of(call, Set.of()).constant()
                ? rex.makeCall(call.getType(), function.cached(), call.getOperands())
                : super.visitCall(call);
          }
        });
  }

  private static List<RexNode> select(List<RexNode> items, ImmutableBitSet positions) {
    return positions.asList().stream().filter(i -> i < items.size()).map(items::get).toList();
  }

  private static ImmutableBitSet fields(List<RexNode> nodes) {
    return References.fields(nodes, Set.of());
  }
}
