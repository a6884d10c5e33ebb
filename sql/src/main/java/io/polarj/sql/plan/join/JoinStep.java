package io.polarj.sql.plan.join;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.JoinStage;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.join.Adaptation;
import io.polarj.sql.operator.join.DependentJoinNode;
import io.polarj.sql.operator.join.HashJoinNode;
import io.polarj.sql.operator.join.IndexJoinNode;
import io.polarj.sql.operator.join.JoinKind;
import io.polarj.sql.operator.join.MatchFinder;
import io.polarj.sql.operator.join.Segments;
import io.polarj.sql.operator.join.VirtualJoinNode;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.access.AccessPath;
import io.polarj.sql.plan.access.AccessPaths;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.access.VirtualAccess;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.estimate.ScanLocking;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * The ways to add one input to rows that have values in the {@code known} fields: a hash table of
 * the input, or a lookup for each row. Not thread-safe.
 */
final class JoinStep {
  private static final double HASH_BUILD_COST = 1.5;
  private static final double ROW_PAIR_COST = 0.3;

  /** Opening the operators of a nested plan for one row. */
  private static final double NESTED_PLAN_COST = 2;

  /** A grouping costs less for one key than for all, even if no index finds the key's rows. */
  private static final double NARROW_GROUPS = 0.25;

  /** A join does not change its method for less work than this. */
  private static final double NEGLIGIBLE_COST = 2000;

  /** The share of a planned hash table's cost that is first spent on lookups, which may suffice. */
  private static final double LOOKUP_SHARE = 0.125;

  /** Makes the operator that joins the input to the left rows. */
  interface Operator {
    PlanNode over(PlanNode left, double estimatedRows, Adaptation adaptation);
  }

  /**
   * A way to find the matches of one row.
   *
   * @param single whether there is at most one match
   * @param locksLess whether a hash join would also lock rows that join with nothing
   * @param keyed whether the left row narrows the search. Otherwise each lookup reads the same
   *     rows.
   * @param ordered whether the plan relies on the order of the matches
   */
  record Lookup(
      double cost,
      double rows,
      boolean single,
      boolean locksLess,
      boolean keyed,
      boolean ordered,
      Operator operator) {}

  private final JoinPlanner joins;
  private final LevelPlanner planner;
  private final JoinInput input;
  private final ImmutableBitSet known;
  private final List<RexNode> conditions;

  /** The conditions that also read other inputs. */
  private final List<RexNode> shared = new ArrayList<>();

  /** The conditions on an optional input that apply after its NULLs have been added. */
  private final List<RexNode> afterwards;

  private final JoinKind kind;
  private final TableHints.JoinMethod hinted;
  private final int position;
  private final Lookup lookup;

  // What an earlier run of the statement has counted.
  private final OptionalDouble countedSelectivity;
  private final double countedLookupCost;

  /** What a hash join needs. A lookup of one row for one row is planned without it. */
  private record Hashing(boolean hasKey, double matches) {}

  private Hashing hashing;

  JoinStep(JoinPlanner joins, int position, ImmutableBitSet joined) {
    JoinGraph graph = joins.graph();
    this.joins = joins;
    this.planner = joins.planner();
    this.input = graph.inputs().get(position);
    this.known = graph.fields(joined);
    List<RexNode> where = graph.newConditions(joined, position);
    this.conditions = input.optional() ? input.on() : where;
    this.afterwards = input.optional() ? where : List.of();
    this.kind = input.kind(afterwards);
    conditions.stream().filter(c -> !joins.readsOnly(c, input.fields())).forEach(shared::add);
    this.hinted =
        input.hints().map(TableHints::joinMethod).filter(Objects::nonNull).findFirst().orElse(null);
    this.position = position;
    this.lookup = hinted == TableHints.JoinMethod.HASH ? null : findLookup();
    this.countedSelectivity = joins.feedback().selectivity(joined, position);
    this.countedLookupCost =
        Math.max(
            joins.feedback().lookupCost(joined, position),
            countedSelectivity.isEmpty() || matchesAtMostOnce() ? 0 : hashing().matches());
  }

  private Planned own() {
    return joins.alone(position);
  }

  private Hashing hashing() {
    if (hashing == null) {
      boolean hasKey = shared.stream().anyMatch(condition -> hashKey(condition) != null);
      hashing = new Hashing(hasKey, estimateMatches(hasKey));
    }
    return hashing;
  }

  boolean matchesAtMostOnce() {
    return (lookup != null && lookup.single()) || joins.hasAtMostOneRow(position);
  }

  /** False for a cross product, which pairs each left row with many unrelated rows. */
  boolean hasKey() {
    return (lookup != null && lookup.keyed()) || hashing().hasKey() || matchesAtMostOnce();
  }

  private boolean joinsSingleRows(double leftRows) {
    return leftRows <= 1 && lookup != null && lookup.single();
  }

  private Lookup findLookup() {
    if (input.table() != null) {
      return indexLookup(List.of(), kind == JoinKind.ANTI ? 1 : Double.POSITIVE_INFINITY);
    }
    return input.virtualTable() != null ? nameLookup() : nestedLookup();
  }

  /** Returns null unless the path has the order or, if no order is asked for, uses a key. */
  Lookup indexLookup(List<Request.FieldOrder> order, double rowsRead) {
    TableDef table = input.table();
    if (table == null || hinted == TableHints.JoinMethod.HASH) {
      return null;
    }
    AccessPaths paths =
        new AccessPaths(
            (TableScan) input.rel(), input.offset(), planner.context(), planner.compilation());
    ImmutableBitSet columns = joins.needs().slice(input.offset(), input.width()).all();
    AccessPath path = paths.best(conditions, known, columns, order, rowsRead);
    if (order.isEmpty() ? !path.keyed() : !path.ordered()) {
      return null;
    }
    double cost = kind == JoinKind.ANTI ? AccessPaths.total(path, order, 1) : path.cost();
    return new Lookup(
        cost,
        path.rows(),
        path.point(),
        paths.locks() && cost < own().cost(),
        path.point() || !path.rest().containsAll(shared) || path.cost() < own().cost(),
        !order.isEmpty(),
        (left, rows, adaptation) ->
            new IndexJoinNode(
                left,
                planner.access(table, paths, path, input.offset(), joins.width(), joins.needs()),
                kind,
                rows,
                adaptation));
  }

  private Lookup nameLookup() {
    VirtualAccess access =
        new VirtualAccess(planner, input.virtualTable(), input.offset(), conditions, known);
    if (!access.usesKnownFields()) {
      return null;
    }
    return new Lookup(
        access.cost(),
        Math.max(1, access.rows()),
        false,
        false,
        true,
        false,
        (left, rows, _) -> new VirtualJoinNode(left, access.node(joins.width()), kind, rows));
  }

  /** Plans a nested join or a view with the known fields as constants. */
  private Lookup nestedLookup() {
    NestedPlan plan =
        shared.isEmpty()
            ? null
            : NestedPlan.of(
                planner, input, conditions, joins.needs().slice(input.offset(), input.width()));
    double share = Subtree.joinsTables(input.rel()) ? 1 : NARROW_GROUPS;
    if (plan == null || plan.planned().cost() >= own().cost() * share) {
      return null;
    }
    Planned nested = plan.planned();
    double cost = nested.cost() / (kind == JoinKind.ANTI ? Math.max(1, nested.rows()) : 1);
    return new Lookup(
        cost + NESTED_PLAN_COST,
        nested.rows(),
        false,
        false,
        true,
        false,
        (left, rows, adaptation) ->
            new DependentJoinNode(
                left, nested.node(), plan.variable(), input.offset(), kind, rows, adaptation));
  }

  private double estimateMatches(boolean hashed) {
    JoinGraph graph = joins.graph();
    Planned own = own();
    if (countedSelectivity.isPresent()) {
      return own.rows() * countedSelectivity.getAsDouble();
    }
    OptionalDouble selectivity =
        new JoinEstimates(planner.compilation(), planner.context(), graph)
            .selectivity(shared, known, input);
    if (selectivity.isPresent()) {
      return own.rows() * selectivity.getAsDouble();
    }
    double guess = own.rows() * Conditions.selectivity(shared);
    if (lookup != null) {
      return Math.min(guess, lookup.rows());
    }
    return hashed ? Math.min(guess, Math.max(1, own.rows() / 10)) : guess;
  }

  private double joinedRows(double leftRows) {
    double matches = kind == JoinKind.ANTI || joinsSingleRows(leftRows) ? 1 : hashing().matches();
    return Math.max(input.optional() ? leftRows : 0.1, leftRows * matches);
  }

  double rows(double leftRows) {
    return joinedRows(leftRows) * Conditions.selectivity(afterwards);
  }

  /** The rows for each of many left rows. */
  double growth() {
    double matches = kind == JoinKind.ANTI ? 1 : hashing().matches();
    return Math.max(input.optional() ? 1 : 0, matches) * Conditions.selectivity(afterwards);
  }

  /** The lookup to use for that many left rows, or null for a hash table. */
  Lookup choose(double leftRows) {
    return lookup != null
            && (lookup.locksLess()
                || joinsSingleRows(leftRows)
                || hinted == TableHints.JoinMethod.NESTED_LOOP
                || (cost(lookup, leftRows) < cost(null, leftRows)
                    && (lookup.keyed() || !hashing().hasKey())))
        ? lookup
        : null;
  }

  double cost(Lookup method, double leftRows) {
    if (method != null) {
      return leftRows * Math.max(method.cost(), countedLookupCost);
    }
    Planned own = own();
    return own.cost()
        + (hashing().hasKey()
            ? own.rows() * HASH_BUILD_COST + leftRows + joinedRows(leftRows)
            : own.rows() + leftRows * own.rows() * ROW_PAIR_COST);
  }

  /** Every method keeps the order of the left rows. */
  Planned build(Lookup method, PartialJoin before) {
    Planned left = before.build();
    double rows = joinedRows(left.rows());
    Adaptation adaptation =
        before.singleRow() && matchesAtMostOnce()
            ? Adaptation.NONE
            : adaptation(method, before, left, rows);
    PlanNode node = operator(method, left.node(), rows, adaptation);
    double cost = left.cost() + cost(method, left.rows());
    return planner.filtered(new Planned(node, rows, cost, left.ordered()), afterwards);
  }

  private PlanNode operator(Lookup method, PlanNode left, double rows, Adaptation adaptation) {
    return method == null
        ? hashJoin(left, rows, adaptation)
        : method.operator().over(left, rows, adaptation);
  }

  /** Either method costs a small multiple of the better one, whatever the number of left rows. */
  private Adaptation adaptation(Lookup method, PartialJoin before, Planned left, double rows) {
    double lookupCost = lookup == null ? 0 : cost(lookup, 1);
    JoinStage stage =
        kind == JoinKind.ANTI
            ? null
            : joins
                .feedback()
                .stage(before.joined(), left.rows(), position, own().rows(), rows, lookupCost);
    double budget =
        method == null
            ? (own().cost() + own().rows() * HASH_BUILD_COST - NEGLIGIBLE_COST) * LOOKUP_SHARE
            : cost(null, left.rows()) + NEGLIGIBLE_COST;
    boolean hasBothMethods =
        hinted == null
            && input.virtualTable() == null
            && lookup != null
            && lookup.keyed()
            && hashing().hasKey()
            && (method == null ? lookupCost < budget : !method.ordered() && !before.singleRow())
            && conditions.stream().allMatch(LogicalRewrites::plain)
            && !StoredCalls.inAny(conditions)
            && mayChangeMethod();
    return hasBothMethods
            && operator(method == null ? lookup : null, left.node(), rows, Adaptation.NONE)
                instanceof MatchFinder other
        ? new Adaptation(stage, other, budget)
        : new Adaptation(stage, null, 0);
  }

  /** Whether the statement may read other rows of the input than its plan names, and later. */
  private boolean mayChangeMethod() {
    ScanLocking locking = planner.context().locking();
    return planner.context().rewrites()
        && !Subtree.reads(input.rel(), planner.context()::mayChange)
        && Subtree.hasNoEffects(input.rel())
        && !Subtree.contains(
            input.rel(),
            rel -> rel instanceof TableScan scan && locking.resolve(scan).lock() != LockMode.NONE);
  }

  private PlanNode hashJoin(PlanNode left, double rows, Adaptation adaptation) {
    List<EqualityKey> keys = new ArrayList<>();
    List<RexNode> rest = new ArrayList<>();
    for (RexNode condition : shared) {
      EqualityKey key = hashKey(condition);
      if (key == null) {
        rest.add(condition);
      } else {
        keys.add(key);
      }
    }
    Compilation compilation = planner.compilation();
    return new HashJoinNode(
        left,
        own().node(),
        keys.stream().map(key -> key.compileLeft(compilation)).toArray(Expr[]::new),
        keys.stream().map(key -> key.compileRight(compilation)).toArray(Expr[]::new),
        keys.stream().map(EqualityKey::order).toArray(ValueOrder[]::new),
        new Segments(new int[] {input.offset(), input.width()}),
        planner.conjunction(rest),
        kind,
        rows,
        adaptation);
  }

  private EqualityKey hashKey(RexNode condition) {
    return hinted == TableHints.JoinMethod.NESTED_LOOP
        ? null
        : EqualityKey.of(
            condition,
            left -> joins.readsOnly(left, known),
            right -> joins.readsOnly(right, input.fields()));
  }
}
