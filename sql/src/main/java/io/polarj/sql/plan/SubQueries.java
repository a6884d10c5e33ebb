package io.polarj.sql.plan;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.ComparisonType;
import io.polarj.sql.expr.Comparisons;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.RexCompiler;
import io.polarj.sql.expr.SubQueryCompiler;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.operator.SubQueryRows;
import io.polarj.sql.operator.ValueOrder;
import io.polarj.sql.rel.StoredCalls;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans the subqueries that stand in expressions of one query level. */
final class SubQueries implements SubQueryCompiler {
  /** A subquery that costs less for one outer row is run for each; else it is read once by hash. */
  private static final double CHEAP_RUN = 30;

  private final PlanContext context;
  private final Set<Integer> outer;

  SubQueries(PlanContext context, Set<Integer> outer) {
    this.context = context;
    this.outer = outer;
  }

  @Override
  public Expr compile(RexSubQuery subQuery, List<Expr> values) {
    List<ComparisonType> types = comparisons(subQuery);
    List<Expr> operands =
        IntStream.range(0, values.size())
            .mapToObj(i -> types.get(i).left().applyTo(values.get(i)))
            .toList();
    return switch (subQuery.getKind()) {
      case SCALAR_QUERY -> rows(subQuery.rel, 2).scalar();
      case EXISTS -> {
        Expr grouped = grouped(subQuery, operands);
        yield grouped != null ? grouped : rows(subQuery.rel, singleRun(subQuery)).exists();
      }
      case IN -> in(subQuery, operands);
      case NOT_IN -> {
        Expr in = in(subQuery, operands);
        yield (row, execution) -> {
          Object result = in.eval(row, execution);
          return result == null ? null : (Object) ((Long) result == 0 ? 1L : 0L);
        };
      }
      case SOME, ALL ->
          compared(
              subQuery, operands, ((SqlQuantifyOperator) subQuery.getOperator()).comparisonKind);
      default -> throw SqlError.NOT_SUPPORTED_YET.with(subQuery.getKind() + " (subquery)");
    };
  }

  /** An expression whose value is the list of the subquery's values. */
  Expr values(RexSubQuery subQuery) {
    return comparands(subQuery.rel, comparisons(subQuery)).column();
  }

  /** The correlation variables that are set while the subquery runs. */
  private Set<Integer> visible(RelNode rel) {
    Set<Integer> visible = new TreeSet<>(outer);
    visible.addAll(References.freeVariables(rel).keySet());
    return visible;
  }

  /** The plan for one outer row of an EXISTS or IN. */
  private Planned singleRun(RexSubQuery subQuery) {
    return subQuery.getKind() == SqlKind.EXISTS
        ? QueryPlanner.existence(context, subQuery.rel, visible(subQuery.rel))
        : QueryPlanner.subQuery(context, subQuery.rel, visible(subQuery.rel), 1);
  }

  double estimatedRows(RexSubQuery subQuery) {
    return context.subQueryRows(
        subQuery.rel, () -> plan(subQuery.rel, Double.POSITIVE_INFINITY).rows());
  }

  private Planned plan(RelNode rel, double rowsRead) {
    return QueryPlanner.subQuery(context, rel, visible(rel), rowsRead);
  }

  private SubQueryRows rows(RelNode rel, double rowsRead) {
    return rows(rel, plan(rel, rowsRead));
  }

  private SubQueryRows rows(RelNode rel, Planned planned) {
    Map<Integer, ImmutableBitSet> free = References.freeVariables(rel);
    PlanNode node = planned.node();
    List<int[]> read = new ArrayList<>();
    free.forEach((id, fields) -> fields.forEach(f -> read.add(new int[] {id, f})));
    int[] own = free.keySet().stream().filter(id -> !outer.contains(id)).mapToInt(i -> i).toArray();
    boolean reruns = References.callsWithoutTables(rel) || (!free.isEmpty() && StoredCalls.in(rel));
    return new SubQueryRows(node, context.newSlot(), own, read.toArray(int[][]::new), reruns);
  }

  /** How each operand is compared with its column of the subquery. */
  static List<ComparisonType> comparisons(RexSubQuery subQuery) {
    return IntStream.range(0, subQuery.getOperands().size())
        .mapToObj(i ->
            ComparisonType.of(
                subQuery.getOperands().get(i), RexInputRef.of(i, subQuery.rel.getRowType())))
        .toList();
  }

  /** All rows of a subquery, with each column converted as the right side of its comparison. */
  private SubQueryRows comparands(RelNode rel, List<ComparisonType> types) {
    SubQueryRows rows = rows(rel, Double.POSITIVE_INFINITY);
    int[] computed = new int[types.size()];
    Arrays.fill(computed, -1);
    Expr[] columns = new Expr[types.size()];
    Arrays.setAll(
        columns,
        i ->
            new RexCompiler(null)
                .comparand(RexInputRef.of(i, rel.getRowType()), types.get(i).right()));
    return new SubQueryRows(
        new ProjectNode(rows.node(), computed, columns),
        rows.slot(),
        rows.own(),
        rows.read(),
        rows.reruns());
  }

  private static ValueOrder[] orders(List<ComparisonType> types) {
    return types.stream().map(ValueOrder::of).toArray(ValueOrder[]::new);
  }

  private Expr in(RexSubQuery subQuery, List<Expr> operands) {
    List<ComparisonType> types = comparisons(subQuery);
    if (!types.stream().allMatch(ComparisonType::hashable)) {
      return compared(subQuery, operands, SqlKind.EQUALS);
    }
    Expr grouped = grouped(subQuery, operands);
    return grouped != null ? grouped : comparands(subQuery.rel, types).in(operands, orders(types));
  }

  /** Compares the operands with one row of the subquery after another. */
  private Expr compared(RexSubQuery subQuery, List<Expr> operands, SqlKind operator) {
    List<ComparisonType> types = comparisons(subQuery);
    return comparands(subQuery.rel, types)
        .quantified(
            operands, Comparisons.ofHalves(operator, types), subQuery.getKind() == SqlKind.ALL);
  }

  /** EXISTS or IN whose outer fields stand in equalities only, if reading it once is better. */
  private Expr grouped(RexSubQuery subQuery, List<Expr> operands) {
    Decorrelated decorrelated = Decorrelated.of(subQuery, outer);
    if (decorrelated == null || StoredCalls.in(subQuery.rel)) {
      return null;
    }
    if (singleRun(subQuery).cost() <= CHEAP_RUN) {
      return null;
    }
    RexCompiler compiler = new RexCompiler(this);
    List<ComparisonType> keyTypes = decorrelated.comparisons();
    List<Expr> keys =
        IntStream.range(0, keyTypes.size())
            .mapToObj(
                i -> compiler.comparand(decorrelated.outerKeys().get(i), keyTypes.get(i).left()))
            .toList();
    List<ComparisonType> types = comparisons(subQuery);
    return comparands(decorrelated.rel(), Stream.concat(keyTypes.stream(), types.stream()).toList())
        .grouped(keys, orders(keyTypes), operands, orders(types));
  }
}
