package io.polarj.sql.plan.analysis;

import io.polarj.sql.bind.rel.ComputedTable;
import io.polarj.sql.bind.rel.LateralJoin;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.expr.function.Volatility;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;

/** Properties of a relational expression that limit how it may be planned. */
public final class Subtree {
  private Subtree() {}

  /** The tables that the tree reads, except in subqueries. */
  public static Stream<PolarTable> tables(RelNode rel) {
    return leaves(rel)
        .filter(TableScan.class::isInstance)
        .map(scan -> scan.getTable().unwrap(PolarTable.class));
  }

  /** The subqueries in the tree's expressions, without those nested in them. */
  public static Stream<RexSubQuery> subQueries(RelNode rel) {
    return Stream.concat(
        subQueries(expressions(rel)), rel.getInputs().stream().flatMap(Subtree::subQueries));
  }

  public static Stream<RexSubQuery> subQueries(List<RexNode> expressions) {
    return expressions.stream()
        .flatMap(node -> References.of(node, Set.of()).subQueries().stream());
  }

  /** Whether the tree only filters, projects and joins tables. */
  public static boolean joinsTables(RelNode rel) {
    return switch (rel) {
      case TableScan _ -> true;
      case Filter _, Project _, Join _ -> rel.getInputs().stream().allMatch(Subtree::joinsTables);
      default -> false;
    };
  }

  /**
   * Like {@link #joinsTables}, but a {@link ComputedTable} counts too, since a key can narrow it.
   */
  public static boolean isSearchable(RelNode rel) {
    return switch (rel) {
      case TableScan _, ComputedTable _ -> true;
      case Filter _, Project _, Join _ -> rel.getInputs().stream().allMatch(Subtree::isSearchable);
      default -> false;
    };
  }

  /** The operators that have no inputs, except in subqueries. */
  public static Stream<RelNode> leaves(RelNode rel) {
    return rel.getInputs().isEmpty()
        ? Stream.of(rel)
        : rel.getInputs().stream().flatMap(Subtree::leaves);
  }

  /** Whether the tree may be planned several times, and run for parts of its rows. */
  public static boolean allowsChoice(RelNode rel) {
    return all(rel, Subtree::isRepeatable);
  }

  /** Whether an expression leaves a choice to the level that contains it. */
  public static boolean allowsChoice(RexNode node) {
    return all(node, Subtree::isRepeatable);
  }

  /** Whether the tree may be planned several times, and run once instead of for each outer row. */
  public static boolean allowsMaterialization(RelNode rel) {
    return all(rel, references -> !references.callsStoredFunction());
  }

  /** Whether it makes no difference when, and for which rows, the tree's expressions run. */
  public static boolean hasNoEffects(RelNode rel) {
    return Volatility.of(rel) != Volatility.VOLATILE && !StoredCalls.in(rel);
  }

  public static boolean hasNoEffects(RexNode node) {
    return Volatility.of(node) != Volatility.VOLATILE && !StoredCalls.in(node);
  }

  /** Whether one run of the tree can serve the whole statement. */
  public static boolean hasOneResult(RelNode rel) {
    return References.freeVariables(rel).isEmpty() && hasNoEffects(rel);
  }

  private static boolean isRepeatable(References references) {
    return !references.callsVolatileBuiltIn() && !references.callsStoredFunction();
  }

  private static boolean all(RelNode rel, Predicate<References> test) {
    return expressions(rel).stream().allMatch(node -> all(node, test))
        && rel.getInputs().stream().allMatch(input -> all(input, test));
  }

  private static boolean all(RexNode node, Predicate<References> test) {
    References references = References.of(node, Set.of());
    return test.test(references)
        && references.subQueries().stream().allMatch(query -> all(query.rel, test));
  }

  /** Whether the tree or one of its subqueries reads a selected table. */
  public static boolean reads(RelNode rel, Predicate<PolarTable> selected) {
    return contains(rel, each -> each instanceof TableScan && tables(each).anyMatch(selected));
  }

  /** Whether the tree or one of its subqueries has a selected operator. */
  public static boolean contains(RelNode rel, Predicate<RelNode> selected) {
    return contains(rel, selected, new HashSet<>(0));
  }

  private static boolean contains(RelNode rel, Predicate<RelNode> selected, Set<RelNode> visited) {
    if (rel instanceof ComputedTable table) {
      return visited.add(table.query()) && contains(table.query(), selected, visited);
    }
    return selected.test(rel)
        || Stream.concat(
                rel.getInputs().stream(), subQueries(expressions(rel)).map(query -> query.rel))
            .anyMatch(input -> contains(input, selected, visited));
  }

  static List<RexNode> expressions(RelNode rel) {
    return switch (rel) {
      case Filter filter -> List.of(filter.getCondition());
      case Project project -> project.getProjects();
      case Join join -> List.of(join.getCondition());
      case LateralJoin join -> List.of(join.condition());
      default -> List.of();
    };
  }
}
