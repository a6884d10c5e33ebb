package io.polarj.sql.plan.rewrite;

import io.polarj.sql.bind.rel.EqualValues;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.analysis.Subtree;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;

/**
 * An EXISTS or IN subquery without the operators that cannot change its result: DISTINCT, and the
 * LIMIT and select list of EXISTS.
 *
 * @param values the expressions over {@code rows} that IN compares; empty for EXISTS
 */
public record SubQueryBody(RelNode rows, List<RexNode> values) {

  public static SubQueryBody of(RexSubQuery subQuery) {
    boolean exists = subQuery.getKind() == SqlKind.EXISTS;
    RelNode rel = subQuery.rel;
    while ((EqualValues.isDistinct(rel)
            && (exists || EqualValues.ignoresDuplicates(subQuery.getOperands(), rel)))
        || (exists && (rel instanceof Project || keepsFirstRow(rel)))) {
      rel = rel.getInput(0);
    }
    if (exists) {
      return new SubQueryBody(rel, List.of());
    }
    if (rel instanceof Project project
        && project.getProjects().stream().allMatch(LogicalRewrites::plain)) {
      Substitution items = Substitution.below(project);
      List<RexNode> values = new ArrayList<>();
      for (RexNode operand : subQuery.getOperands()) {
        values.add(items.comparedWith(RexInputRef.of(values.size(), rel.getRowType()), operand));
      }
      return new SubQueryBody(project.getInput(), values);
    }
    return new SubQueryBody(
        rel, List.copyOf(rel.getCluster().getRexBuilder().identityProjects(rel.getRowType())));
  }

  private static boolean keepsFirstRow(RelNode rel) {
    return rel instanceof Sort sort
        && sort.offset == null
        && sort.fetch instanceof RexLiteral limit
        && limit.getValueAs(BigDecimal.class).signum() > 0;
  }

  /** The strategies that the hints of the subquery allow. */
  public Set<TableHints.Strategy> strategies() {
    return Subtree.tables(rows)
        .map(table -> table.modifiers().hints().strategies())
        .min(Comparator.comparingInt(Set::size))
        .orElse(TableHints.NONE.strategies());
  }
}
