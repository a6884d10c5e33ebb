package io.polarj.sql.plan;

import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.rel.WindowRel;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.TrialContext;
import io.polarj.sql.operator.ConstantFilterNode;
import io.polarj.sql.plan.analysis.Disjunctions;
import io.polarj.sql.plan.analysis.QuietConditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.partition.Partitioner;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the subqueries of a query's conditions that have one value before it reads a row, as MySQL
 * does. Index ranges and partition pruning need their values at the start, whereas a filter needs
 * them only for some rows, so their errors and warnings would otherwise depend on the plan. The
 * conditions reuse the results.
 */
@NullMarked
final class ConstantSubQueries {
  private static final Expr UNKNOWN = (_, _) -> null;

  private final PlanContext context;
  private final Compilation compilation;

  ConstantSubQueries(PlanContext context, Compilation compilation) {
    this.context = context;
    this.compilation = compilation;
  }

  /** {@code planned} is the plan of {@code rel}, from the same compilation. */
  Planned before(RelNode rel, Planned planned) {
    List<Expr> conditions = new ArrayList<>(0);
    collect(rel, conditions);
    if (conditions.isEmpty()) {
      return planned;
    }
    Expr run =
        (row, execution) -> {
          // The conditions raise their own warnings later. Those of a subquery are not suppressed.
          TrialContext trial = new TrialContext(execution);
          conditions.forEach(condition -> condition.eval(row, trial));
          return 1L;
        };
    return new Planned(
        new ConstantFilterNode(planned.node(), run),
        planned.rows(),
        planned.cost(),
        planned.ordered());
  }

  private void collect(RelNode rel, List<Expr> conditions) {
    RexNode condition =
        rel instanceof Filter filter
            ? filter.getCondition()
            : rel instanceof Join join ? join.getCondition() : null;
    if (condition != null && hasEarlySubQuery(condition)) {
      conditions.add(withoutRow(condition, rel));
    }
    if (plansInputsAtItsLevel(rel)) {
      rel.getInputs().forEach(input -> collect(input, conditions));
    }
  }

  private static boolean plansInputsAtItsLevel(RelNode rel) {
    return switch (rel) {
      case Sort sort -> !(sort.fetch instanceof RexLiteral limit && isZero(limit));
      case Filter _, Project _, Join _, Aggregate _, SetOp _, WindowRel _ -> true;
      default -> false;
    };
  }

  private static boolean isZero(RexLiteral limit) {
    return limit.getValue() instanceof Number number && number.doubleValue() == 0;
  }

  private boolean hasEarlySubQuery(RexNode node) {
    return compilation.references(node).hasSubQuery()
        && Subtree.subQueries(List.of(node))
            .anyMatch(query -> isEarly(query) || hasEarlySubQuery(query.rel));
  }

  private static boolean hasEarlySubQuery(RelNode rel) {
    return Subtree.subQueries(rel).anyMatch(query -> isEarly(query) || hasEarlySubQuery(query.rel));
  }

  private static boolean isEarly(RexSubQuery query) {
    return Subtree.hasOneResult(query.rel)
        && References.direct(query).isEmpty()
        && !(query.isA(SqlKind.SCALAR_QUERY)
            ? isQuietAggregate(query.rel)
            : QuietConditions.raisesNothing(query.rel));
  }

  /** Such a subquery has one row and cannot warn, so it can wait until a row needs it. */
  private static boolean isQuietAggregate(RelNode rel) {
    if (rel instanceof Project list) {
      return list.getProjects().stream().allMatch(RexInputRef.class::isInstance)
          && isQuietAggregate(list.getInput());
    }
    return rel instanceof Aggregate totals
        && totals.getGroupCount() == 0
        && totals.getAggCallList().stream()
            .map(call -> call.getAggregation().getKind())
            .allMatch(kind -> kind == SqlKind.MIN || kind == SqlKind.MAX || kind == SqlKind.COUNT)
        && QuietConditions.raisesNothing(totals.getInput());
  }

  /** The condition's truth for all rows, or NULL. A constant that decides skips what follows it. */
  private Expr withoutRow(RexNode condition, RelNode rel) {
    if (isConstant(condition)) {
      return compilation.compile(condition);
    }
    if (condition instanceof RexSubQuery query) {
      // Batches can turn it into a join, which has no plan of its own.
      List<Expr> inner = new ArrayList<>(0);
      collect(query.rel, inner);
      return each(inner);
    }
    if (!(condition instanceof RexCall call)) {
      return UNKNOWN;
    }
    return switch (call.getKind()) {
      case AND, OR ->
          connected(
              Disjunctions.flatten(call, call.getKind()).stream()
                  .map(each -> withoutRow(each, rel))
                  .toList(),
              call.isA(SqlKind.OR));
      case NOT -> negated(withoutRow(call.getOperands().getFirst(), rel));
      case CASE, COALESCE -> UNKNOWN;
      default -> operands(call, rel);
    };
  }

  /** A value that is compared with other columns than keys waits for a row in every plan. */
  private Expr operands(RexCall call, RelNode rel) {
    if (call.getOperands().stream().noneMatch(operand -> isKey(rel, operand, false))) {
      return UNKNOWN;
    }
    return each(
        call.getOperands().stream()
            .filter(each -> hasEarlySubQuery(each))
            .map(each -> withoutRow(each, rel))
            .toList());
  }

  /** {@code computed}: whether an expression further up computes the compared value from this. */
  private boolean isKey(RelNode rel, RexNode value, boolean computed) {
    return References.direct(value).asList().stream()
        .anyMatch(field -> isKey(rel, field, computed || value instanceof RexCall));
  }

  private boolean isKey(RelNode rel, int field, boolean computed) {
    return switch (rel) {
      case Filter _, Sort _, SetOp _ ->
          rel.getInputs().stream().anyMatch(input -> isKey(input, field, computed));
      case Project list -> isKey(list.getInput(), list.getProjects().get(field), computed);
      case Join join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        yield field < width
            ? isKey(join.getLeft(), field, computed)
            : isKey(join.getRight(), field - width, computed);
      }
      case TableScan scan ->
          isKey(scan.getTable().unwrapOrThrow(PolarTable.class).def(), field, computed);
      default -> false;
    };
  }

  private boolean isKey(TableDef table, int column, boolean computed) {
    return Partitioner.columnsOf(table, BindInputs.of(context.peek().session())).contains(column)
        || table.indexes().stream()
            .flatMap(index -> index.columns().stream())
            .map(IndexColumn::column)
            .anyMatch(key -> key == column || (computed && isComputedFrom(table, key, column)));
  }

  private boolean isComputedFrom(TableDef table, int key, int column) {
    return table.columns().get(key).generated()
        && References.direct(context.generation(table, key)).get(column);
  }

  private static Expr each(List<Expr> operands) {
    return (row, execution) -> {
      operands.forEach(operand -> operand.eval(row, execution));
      return null;
    };
  }

  private boolean isConstant(RexNode node) {
    References references = compilation.references(node);
    return references.movable()
        && references.fields().isEmpty()
        && !references.readsOuterRow()
        && !references.callsStoredFunction()
        && Subtree.subQueries(List.of(node)).allMatch(query -> Subtree.hasOneResult(query.rel));
  }

  private static Expr negated(Expr operand) {
    return (row, execution) ->
        operand.eval(row, execution) instanceof Long truth ? (Object) (truth == 0 ? 1L : 0L) : null;
  }

  private static Expr connected(List<Expr> operands, boolean decisive) {
    return (row, execution) -> {
      Long result = decisive ? 0L : 1L;
      for (Expr operand : operands) {
        if (!(operand.eval(row, execution) instanceof Long truth)) {
          result = null;
        } else if ((truth != 0) == decisive) {
          return truth;
        }
      }
      return result;
    };
  }
}
