package io.polarj.sql.plan.analysis;

import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A hash key for an expression or a tree. Calcite's own equality compares operators and tables by
 * name, which omits details such as a search mode or a hint, and it descends into subqueries.
 *
 * @param identity compared by identity: an operator, a class or a bound query
 */
@NullMarked
public record TreeKey(Object identity, List<Object> parts) {
  /** Equal for the same expression, also if the sides of an {@code =} are swapped. */
  public static TreeKey of(RexNode node) {
    if (!(node instanceof RexCall call)) {
      return new TreeKey(RexNode.class, List.of(node));
    }
    List<TreeKey> operands = of(call.getOperands());
    return new TreeKey(
        call.getOperator(),
        List.of(
            call instanceof RexSubQuery query ? query.rel : call.getType(),
            call.isA(SqlKind.EQUALS) ? Set.copyOf(operands) : operands));
  }

  public static List<TreeKey> of(List<RexNode> nodes) {
    return nodes.stream().map(TreeKey::of).toList();
  }

  /** Equal for the same filters, projections and groupings above one and the same operator. */
  public static TreeKey of(RelNode rel) {
    return switch (rel) {
      case Filter filter -> over(filter, Filter.class, of(filter.getCondition()));
      case Project list -> over(list, Project.class, of(list.getProjects()));
      case Aggregate groups ->
          over(groups, Aggregate.class, List.of(groups.getGroupSets(), groups.getAggCallList()));
      default -> new TreeKey(rel, List.of());
    };
  }

  private static TreeKey over(RelNode rel, Class<? extends RelNode> kind, Object terms) {
    return new TreeKey(kind, List.of(terms, rel.getVariablesSet(), of(rel.getInput(0))));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TreeKey that && identity == that.identity && parts.equals(that.parts);
  }

  @Override
  public int hashCode() {
    return 31 * System.identityHashCode(identity) + parts.hashCode();
  }
}
