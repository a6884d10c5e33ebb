package io.polarj.sql.plan;

import com.google.common.base.Suppliers;
import io.polarj.sql.batch.BatchNode;
import io.polarj.sql.bind.rel.ComputedTable;
import io.polarj.sql.bind.rel.JsonTableRel;
import io.polarj.sql.bind.rel.LateralJoin;
import io.polarj.sql.bind.rel.Materialized;
import io.polarj.sql.bind.rel.RecursiveUnion;
import io.polarj.sql.bind.rel.SharedRows;
import io.polarj.sql.bind.rel.WindowRel;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.operator.ValuesNode;
import io.polarj.sql.operator.order.SetOperationNode;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.analysis.TreeKey;
import io.polarj.sql.plan.batch.BatchChoice;
import io.polarj.sql.plan.batch.FloatingSums;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.join.JoinPlanner;
import io.polarj.sql.plan.rewrite.FilterBelowSetOperation;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Minus;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans one query level. Single-use. */
public final class QueryPlanner extends LevelPlanner {
  private record SubQueryKey(TreeKey rel, Request request) {}

  private final BatchChoice batches = new BatchChoice(this, this::byRows);

  private QueryPlanner(PlanContext context, Set<Integer> outer, boolean handle) {
    super(context, outer, handle);
  }

  /** Plans a query whose fields are sent to the client. */
  public static PlanNode query(PlanContext context, RelNode rel, boolean rawAllowed) {
    ImmutableBitSet all = ImmutableBitSet.range(rel.getRowType().getFieldCount());
    RequiredFields needs =
        rawAllowed ? new RequiredFields(ImmutableBitSet.of(), all) : RequiredFields.evaluated(all);
    if (FloatingSums.readOtherParts(rel)) {
      context.forbidBatches();
    }
    Planned planned = new QueryPlanner(context, Set.of(), false).planWhole(rel, Request.of(needs));
    context.recordCost(context.queryCost().work(planned, context.subQueryPlans()));
    context.recordSource(planned);
    return planned.node();
  }

  /** Plans the source of an UPDATE or DELETE: all columns, followed by the stored row. */
  public static PlanNode changes(PlanContext context, RelNode rel) {
    ImmutableBitSet all = ImmutableBitSet.range(rel.getRowType().getFieldCount());
    Planned planned =
        new QueryPlanner(context, Set.of(), true)
            .plan(LogicalRewrites.rewrite(rel, context), Request.of(RequiredFields.evaluated(all)));
    context.recordSource(planned);
    return planned.node();
  }

  /** Compiles an expression whose input row does not come from a query. */
  public static Expr expression(PlanContext context, RexNode node) {
    return new Compilation(context, Set.of()).compile(node);
  }

  /** Like {@link #expression}, for a value that will be stored. */
  public static Expr toStore(PlanContext context, RexNode node) {
    return new Compilation(context, Set.of()).toStore(node);
  }

  /** Plans a subquery. {@code outer} holds the correlation variables that its caller sets. */
  static Planned subQuery(PlanContext context, RelNode rel, Set<Integer> outer, double rowsRead) {
    return subQuery(context, rel, outer, ImmutableBitSet.range(width(rel)), rowsRead);
  }

  /** Plans a part of a query by itself, with all its fields and in no requested order. */
  static Planned part(PlanContext context, RelNode rel, Set<Integer> outer) {
    RequiredFields all = RequiredFields.evaluated(ImmutableBitSet.range(width(rel)));
    Planned planned = new QueryPlanner(context, outer, false).planWhole(rel, Request.of(all));
    return new Planned(planned.node(), planned.rows(), planned.cost(), false);
  }

  /** The subquery of EXISTS, whose select list is not needed. */
  static Planned existence(PlanContext context, RelNode rel, Set<Integer> outer) {
    return subQuery(context, rel, outer, ImmutableBitSet.of(), 1);
  }

  private static Planned subQuery(
      PlanContext context,
      RelNode rel,
      Set<Integer> outer,
      ImmutableBitSet needed,
      double rowsRead) {
    Request request = new Request(RequiredFields.evaluated(needed), List.of(), List.of(), rowsRead);
    return context
        .memo()
        .get(
            new SubQueryKey(TreeKey.of(rel), request),
            Planned.class,
            () ->
                new QueryPlanner(context, outer, false)
                    .planWhole(SharedTables.inSubQuery(rel, outer, context), request));
  }

  private Planned planWhole(RelNode rel, Request request) {
    RelNode rewritten = LogicalRewrites.rewrite(rel, context());
    return new ConstantSubQueries(context(), compilation())
        .before(rewritten, plan(rewritten, request));
  }

  @Override
  public Planned nested(RelNode rel, int variable, RequiredFields needs) {
    Set<Integer> visible = new HashSet<>(compilation().outer());
    visible.add(variable);
    return new QueryPlanner(context(), visible, false)
        .plan(LogicalRewrites.rewrite(rel, context()), Request.of(needs));
  }

  @Override
  public Planned plan(RelNode rel, Request request) {
    return batches.plan(rel, request);
  }

  private Planned byRows(RelNode rel, Request request) {
    context().step();
    return switch (rel) {
      case Filter filter -> filter(filter, request);
      case Project project -> project(project, request, below -> plan(project.getInput(), below));
      case TableScan scan -> scan(scan, 0, width(scan), request);
      case Join join -> new JoinPlanner(this, join, request).plan();
      case Sort sort -> new SortPlanner(this).plan(sort, request);
      case WindowRel window -> WindowPlanner.plan(this, window, request);
      case LateralJoin join -> new DependentTables(this).lateral(join, request);
      case SharedRows rows -> new SharedTables(this).plan(rows, request);
      case ComputedTable table -> new SharedTables(this).plan(table, request);
      case Materialized rows -> new DependentTables(this).materialized(rows, request);
      case JsonTableRel table -> new DependentTables(this).jsonTable(table, request);
      case RecursiveUnion union -> new DependentTables(this).recursion(union, request);
      case RecursiveUnion.WorkingTable table ->
          new DependentTables(this).workingTable(table, request);
      case Aggregate aggregate -> new AggregatePlanner(this).plan(aggregate, request);
      case SetOp setOp -> filtered(setOperation(setOp, request), request.conditions());
      case Values values -> filtered(values(values), request.conditions());
      default -> throw SqlError.NOT_SUPPORTED_YET.with(rel.getRelTypeName());
    };
  }

  private static int width(RelNode rel) {
    return rel.getRowType().getFieldCount();
  }

  private Planned filter(Filter filter, Request request) {
    List<RexNode> conditions = new ArrayList<>(Conditions.split(filter.getCondition()));
    conditions.addAll(request.conditions());
    if (!context().rewrites()) {
      return plan(filter.getInput(), request.conditions(conditions));
    }
    return filter.getInput() instanceof Filter lower
        ? filter(lower, request.conditions(conditions))
        : new SemiJoins(
                this,
                filter.getInput(),
                request.conditions(SharedConditions.of(conditions, context())))
            .plan();
  }

  /** Plans any projections at the top of a tree, and leaves the rest to {@code source}. */
  Planned projections(RelNode rel, Request request, Function<Request, Planned> source) {
    return rel instanceof Project project
        ? project(project, request, below -> projections(project.getInput(), below, source))
        : source.apply(request);
  }

  private Planned project(Project project, Request request, Function<Request, Planned> source) {
    List<RexNode> projects = project.getProjects();
    // LogicalRewrites has already pushed down every condition that can pass the projection.
    List<RexNode> kept = request.conditions();
    RequiredFields above = request.needs().plus(fields(kept));
    ImmutableBitSet used = above.all();
    ImmutableBitSet.Builder evaluated = ImmutableBitSet.builder();
    ImmutableBitSet.Builder passed = ImmutableBitSet.builder();
    int[] from = new int[projects.size() + (returnsStoredRows() ? 1 : 0)];
    Expr[] expressions = new Expr[from.length];
    for (int i = 0; i < projects.size(); i++) {
      from[i] = -1;
      if (projects.get(i) instanceof RexInputRef ref) {
        from[i] = ref.getIndex();
        if (above.evaluated().get(i)) {
          evaluated.set(ref.getIndex());
        } else if (above.passed().get(i)) {
          passed.set(ref.getIndex());
        }
      } else if (used.get(i)) {
        evaluated.addAll(compilation().references(projects.get(i)).fields());
      }
    }
    if (returnsStoredRows()) {
      from[projects.size()] = width(project.getInput());
    }
    List<Request.FieldOrder> order = withoutConstants(request.order(), project);
    Request below =
        new Request(
            new RequiredFields(evaluated.build(), passed.build()),
            List.of(),
            orderBelow(projects, order),
            kept.isEmpty() ? request.rowsRead() : Double.POSITIVE_INFINITY);
    Planned input = source.apply(below);
    for (int i = 0; i < projects.size(); i++) {
      if (from[i] < 0) {
        expressions[i] =
            used.get(i) || References.assigns(projects.get(i))
                ? compilation().compile(projects.get(i))
                : (row, context) -> null;
      }
    }
    PlanNode node =
        identity(from, width(project.getInput()) + (returnsStoredRows() ? 1 : 0))
            ? input.node()
            : new ProjectNode(input.node(), from, expressions);
    boolean onlyConstantKeys = order.isEmpty() && !request.order().isEmpty();
    boolean ordered = onlyConstantKeys || (input.ordered() && below.order().size() == order.size());
    Planned planned = new Planned(node, input.rows(), input.cost(), ordered);
    return filtered(planned, kept);
  }

  /** A field that has the same value in all rows orders nothing. */
  private List<Request.FieldOrder> withoutConstants(
      List<Request.FieldOrder> order, Project project) {
    Supplier<Boolean> noEffects = Suppliers.memoize(() -> Subtree.hasNoEffects(project));
    Predicate<RexNode> constant =
        item -> readsNoRow(item) && (Volatility.of(item).isFixed() || noEffects.get());
    return order.stream()
        .filter(key -> !constant.test(project.getProjects().get(key.field())))
        .toList();
  }

  private static boolean identity(int[] from, int inputWidth) {
    for (int i = 0; i < from.length; i++) {
      if (from[i] != i) {
        return false;
      }
    }
    return from.length == inputWidth;
  }

  private static List<Request.FieldOrder> orderBelow(
      List<RexNode> projects, List<Request.FieldOrder> order) {
    List<Request.FieldOrder> below = new ArrayList<>();
    for (Request.FieldOrder field : order) {
      if (!(projects.get(field.field()) instanceof RexInputRef ref)) {
        return List.of();
      }
      below.add(new Request.FieldOrder(ref.getIndex(), field.descending()));
    }
    return below;
  }

  private Planned setOperation(SetOp setOp, Request request) {
    int width = width(setOp);
    boolean pass = setOp instanceof Union && setOp.all && request.conditions().isEmpty();
    RequiredFields needs =
        pass ? request.needs() : RequiredFields.evaluated(ImmutableBitSet.range(width));
    List<PlanNode> inputs = new ArrayList<>();
    double rows = 0;
    double cost = 0;
    for (RelNode input : setOp.getInputs()) {
      Planned planned = plan(input, Request.of(needs));
      if (!setOp.all && Double.isInfinite(request.rowsRead())) {
        planned = withoutDuplicates(input, setOp, planned);
      }
      inputs.add(planned.node());
      rows += planned.rows();
      cost += planned.cost();
    }
    int[] fields = new int[width];
    ValueOrder[] orders = new ValueOrder[width];
    for (int i = 0; i < width; i++) {
      fields[i] = i;
      orders[i] = Orders.valueOrder(setOp.getRowType(), i);
    }
    SetOperationNode.Kind kind =
        switch (setOp) {
          case Union union -> SetOperationNode.Kind.UNION;
          case Minus minus -> SetOperationNode.Kind.EXCEPT;
          case Intersect intersect -> SetOperationNode.Kind.INTERSECT;
          default -> throw SqlError.NOT_SUPPORTED_YET.with(setOp.getRelTypeName());
        };
    return new Planned(
        new SetOperationNode(kind, setOp.all, inputs, fields, orders), rows, cost, false);
  }

  /** Batches remove the duplicates of a large arm much faster than the set operation does. */
  private Planned withoutDuplicates(RelNode arm, SetOp setOp, Planned all) {
    if (arm instanceof SetOp
        || SharedRows.returnsGroups(arm)
        || !BatchChoice.isWorthBatches(all, context())
        || !FilterBelowSetOperation.comparesAlike(arm, setOp)
        || !Subtree.allowsChoice(arm)) {
      return all;
    }
    ImmutableBitSet fields = ImmutableBitSet.range(width(arm));
    Planned distinct =
        plan(
            LogicalAggregate.create(arm, List.of(), fields, null, List.of()),
            Request.of(RequiredFields.evaluated(fields)));
    return distinct.node() instanceof BatchNode ? distinct : all;
  }

  private Planned values(Values values) {
    List<Expr[]> rows = new ArrayList<>();
    for (List<RexLiteral> tuple : values.getTuples()) {
      rows.add(tuple.stream().map(compilation()::compile).toArray(Expr[]::new));
    }
    return new Planned(new ValuesNode(rows), rows.size(), rows.size(), rows.size() <= 1);
  }
}
