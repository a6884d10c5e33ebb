package io.polarj.sql.plan;

import static io.polarj.sql.plan.estimate.SubQueryPlanner.comparisons;

import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.expr.compare.Comparisons;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.operator.subquery.SubQueryRows;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.analysis.TreeKey;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.estimate.SubQueryPlanner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans the subqueries in the expressions of one query level. */
public final class SubQueries implements SubQueryPlanner {
  private record Membership(TreeKey subQuery, Set<Integer> outer, boolean nullAware) {}

  private record Shared(TreeKey subQuery) {}

  private final PlanContext context;
  private final Set<Integer> outer;

  /** A subquery that serves as a key and in a filter is planned once, and runs once. */
  private final IdentityHashMap<RexSubQuery, Expr> scalars = new IdentityHashMap<>(0);

  public SubQueries(PlanContext context, Set<Integer> outer) {
    this.context = context;
    this.outer = outer;
  }

  Set<Integer> outer() {
    return outer;
  }

  @Override
  public Expr compile(RexSubQuery subQuery, List<Expr> values) {
    return switch (subQuery.getKind()) {
      case SCALAR_QUERY -> scalars.computeIfAbsent(subQuery, this::scalar);
      case EXISTS -> membership(subQuery, List.of(), false);
      case IN -> in(subQuery, values, true);
      case SOME, ALL ->
          compared(subQuery, values, ((SqlQuantifyOperator) subQuery.getOperator()).comparisonKind);
      default -> throw SqlError.NOT_SUPPORTED_YET.with(subQuery.getKind() + " (subquery)");
    };
  }

  private Expr scalar(RexSubQuery subQuery) {
    return shared(subQuery, Expr.class, () -> new ScalarPlanner(context, this, subQuery).compile());
  }

  /** All levels share the result of a subquery that {@link ConstantSubQueries} may run. */
  private <T> T shared(RexSubQuery subQuery, Class<T> type, Supplier<T> plan) {
    return Subtree.hasOneResult(subQuery.rel)
        ? context.memo().get(new Shared(TreeKey.of(subQuery)), type, plan)
        : plan.get();
  }

  @Override
  public Expr in(RexSubQuery subQuery, List<Expr> values, boolean nullAware) {
    // A constant test has one plan for all callers, so that it runs once.
    References references = References.of(subQuery, Set.of());
    boolean constant = references.fields().isEmpty() && !references.readsOuterRow();
    return comparisons(subQuery).stream().allMatch(ComparisonType::hashable)
        ? membership(subQuery, operands(subQuery, values), nullAware || constant)
        : compared(subQuery, values, SqlKind.EQUALS);
  }

  /** Each plan of the enclosing query would otherwise derive and plan new probes. */
  private Expr membership(RexSubQuery subQuery, List<Expr> operands, boolean nullAware) {
    Supplier<MembershipPlanner.Choice> plan =
        () -> new MembershipPlanner(context, this, subQuery, operands, nullAware).plan();
    Set<Integer> read = new TreeSet<>(References.freeVariables(subQuery.rel).keySet());
    read.retainAll(outer);
    MembershipPlanner.Choice choice =
        StoredCalls.inAny(subQuery.getOperands()) || !Subtree.allowsMaterialization(subQuery.rel)
            ? plan.get()
            : context
                .memo()
                .get(
                    new Membership(TreeKey.of(subQuery), read, nullAware),
                    MembershipPlanner.Choice.class,
                    plan);
    context.explain(subQuery, choice.perRow(), choice.once());
    return choice.expr();
  }

  private static List<Expr> operands(RexSubQuery subQuery, List<Expr> values) {
    List<ComparisonType> types = comparisons(subQuery);
    return IntStream.range(0, values.size())
        .mapToObj(i -> types.get(i).left().applyTo(values.get(i)))
        .toList();
  }

  @Override
  public Expr values(RexSubQuery subQuery) {
    return allRows(subQuery).column();
  }

  /** The correlation variables that are set while the subquery runs. */
  Set<Integer> visible(RelNode rel) {
    Set<Integer> visible = new TreeSet<>(outer);
    visible.addAll(References.freeVariables(rel).keySet());
    return visible;
  }

  @Override
  public Planned estimate(RexSubQuery subQuery) {
    return context.subQueryEstimate(
        subQuery.rel, () -> plan(subQuery.rel, Double.POSITIVE_INFINITY));
  }

  Planned plan(RelNode rel, double rowsRead) {
    return QueryPlanner.subQuery(context, rel, visible(rel), rowsRead);
  }

  /** Plans a subquery that has only one strategy. */
  Planned explained(RexSubQuery subQuery, double rowsRead) {
    Planned planned = plan(subQuery.rel, rowsRead);
    boolean once = References.freeVariables(subQuery.rel).isEmpty();
    context.explain(subQuery, once ? null : planned, once ? planned : null);
    return planned;
  }

  SubQueryRows rows(RelNode rel, Planned planned) {
    Map<Integer, ImmutableBitSet> free = References.freeVariables(rel);
    List<int[]> read = new ArrayList<>();
    free.forEach((id, fields) -> fields.forEach(f -> read.add(new int[] {id, f})));
    int[] own = free.keySet().stream().filter(id -> !outer.contains(id)).mapToInt(i -> i).toArray();
    boolean reruns = References.callsWithoutTables(rel) || (!free.isEmpty() && StoredCalls.in(rel));
    return new SubQueryRows(
        planned.node(), context.newSlot(), own, read.toArray(int[][]::new), reruns);
  }

  private SubQueryRows allRows(RexSubQuery subQuery) {
    Planned planned = explained(subQuery, Double.POSITIVE_INFINITY);
    return comparands(subQuery.rel, planned, List.of(), comparisons(subQuery));
  }

  /**
   * The rows of a subquery. The first columns are replaced by {@code keys}, and each other one is
   * converted as the right side of its comparison.
   */
  SubQueryRows comparands(
      RelNode rel, Planned planned, List<Expr> keys, List<ComparisonType> types) {
    List<Expr> columns = new ArrayList<>(keys);
    for (ComparisonType type : types) {
      RexNode field = RexInputRef.of(columns.size(), rel.getRowType());
      columns.add(new RexCompiler(null).comparand(field, type.right()));
    }
    int[] computed = new int[columns.size()];
    Arrays.fill(computed, -1);
    PlanNode node = new ProjectNode(planned.node(), computed, columns.toArray(Expr[]::new));
    return rows(rel, new Planned(node, planned.rows(), planned.cost(), false));
  }

  /** Compares the operands with one row of the subquery after another. */
  private Expr compared(RexSubQuery subQuery, List<Expr> values, SqlKind operator) {
    List<ComparisonType> types = comparisons(subQuery);
    boolean all = subQuery.getKind() == SqlKind.ALL;
    boolean extremesDecide =
        types.size() == 1
            && types.getFirst().hashable()
            && operator != (all ? SqlKind.NOT_EQUALS : SqlKind.EQUALS);
    return shared(subQuery, SubQueryRows.class, () -> allRows(subQuery))
        .quantified(
            operands(subQuery, values),
            Comparisons.ofHalves(operator, types),
            all,
            extremesDecide ? Comparisons.ofHalves(SqlKind.LESS_THAN, types) : null);
  }
}
