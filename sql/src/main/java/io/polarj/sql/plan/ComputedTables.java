package io.polarj.sql.plan;

import io.polarj.sql.bind.rel.ComputedTable;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.subquery.ComputedLookupNode;
import io.polarj.sql.operator.subquery.ComputedRowsNode;
import io.polarj.sql.operator.subquery.SharedRowsNode;
import io.polarj.sql.operator.subquery.SubQueryRows;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.TreeKey;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.rewrite.Correlation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The plans of a statement's {@link ComputedTable}s. A table has one <em>variant</em> for each set
 * of conditions that its readers bring. Outer values are parameters of a variant, so readers that
 * differ only in those share it.
 *
 * <p>Nested tables could multiply the sets of conditions. For one outermost reader, a table
 * therefore gets as many variants as it has references. Further readers keep only the conditions
 * that all those have in common. One thread.
 */
@NullMarked
final class ComputedTables {
  /**
   * The stored rows for one reader.
   *
   * @param satisfied the conditions that the reader need not test
   * @param cost of computing the rows, of which {@code rows} has only this reader's share
   */
  record Selection(Planned rows, List<RexNode> satisfied, double cost) {}

  private record OfStatement() {}

  private record Shape(TreeKey expression, List<RelDataType> parameters) {}

  /** In {@code general}, the outer values are fields that follow those of the table. */
  private record Condition(RexNode written, RexNode general, Shape shape) {}

  private record Key(RelNode table, Set<Shape> conditions) {}

  private record Purpose(RelNode table, boolean lookup) {}

  /**
   * @param reads the variants of other tables that the plan may need
   * @param worstCost unlike the plan's cost, never less than that of one of those
   */
  private record Variant(
      Set<Shape> conditions,
      RelNode query,
      Planned plan,
      int slot,
      Set<Key> reads,
      double worstCost) {}

  private final PlanContext context;
  private final Map<Key, Variant> variants = new HashMap<>();
  private final Set<Key> explained = new HashSet<>();

  /** The {@link Variant#reads} of the variants that are being planned, innermost first. */
  private final Deque<Set<Key>> unfinished = new ArrayDeque<>();

  /** The variants that have been planned for the current outermost reader. */
  private final Map<Purpose, List<Variant>> attempts = new HashMap<>();

  private ComputedTables(PlanContext context) {
    this.context = context;
  }

  static ComputedTables of(PlanContext context) {
    return context
        .memo()
        .get(new OfStatement(), ComputedTables.class, () -> new ComputedTables(context));
  }

  /**
   * The conditions read no outer row. They apply first if that is cheaper than sharing all rows.
   */
  Selection select(ComputedTable table, List<RexNode> written) {
    List<Condition> conditions = generalized(table, written, new ArrayList<>());
    Variant all = variant(table, List.of());
    double shared = all.worstCost / table.references() + all.plan.rows();
    Predicate<Variant> pays = own -> own.plan.cost() + own.plan.rows() < shared;
    Variant own = narrowed(table, conditions, false, pays);
    Variant chosen = own != null ? own : all;
    use(new Key(table.query(), chosen.conditions));
    double rows = chosen.plan.rows();
    PlanNode node = new ComputedRowsNode(new SharedRowsNode(chosen.plan.node(), chosen.slot), rows);
    return new Selection(
        new Planned(node, rows, share(table, chosen), false),
        conditions.stream()
            .filter(each -> chosen.conditions.contains(each.shape))
            .map(Condition::written)
            .toList(),
        own != null ? own.plan.cost() : all.worstCost);
  }

  /**
   * Computes the rows for one outer row, among which are all that satisfy the conditions. Returns
   * null unless that costs less than {@code budget}.
   */
  @Nullable Planned lookUp(
      ComputedTable table, List<RexNode> written, Compilation reader, double budget) {
    List<RexNode> values = new ArrayList<>();
    List<Condition> conditions = generalized(table, written, values);
    Variant variant = narrowed(table, conditions, true, each -> share(table, each) < budget);
    if (variant == null) {
      return null;
    }
    variant.reads.forEach(this::use);
    Map.Entry<Integer, ImmutableBitSet> outer =
        References.freeVariables(variant.query).entrySet().iterator().next();
    int[][] read =
        outer.getValue().asList().stream()
            .map(field -> new int[] {outer.getKey(), field})
            .toArray(int[][]::new);
    List<Expr> arguments = new ArrayList<>();
    table.getRowType().getFieldList().forEach(_ -> arguments.add((_, _) -> null));
    values.forEach(value -> arguments.add(reader.compile(value)));
    Planned plan = variant.plan;
    PlanNode node =
        new ComputedLookupNode(
            new SubQueryRows(plan.node(), variant.slot, new int[] {outer.getKey()}, read, false),
            arguments,
            unfinished.isEmpty() ? List.of(plan.node()) : List.of(),
            plan.rows());
    return new Planned(node, plan.rows(), share(table, variant), false);
  }

  /** What one reader is charged. */
  private static double share(ComputedTable table, Variant variant) {
    return variant.plan.cost() / table.references() + variant.plan.rows();
  }

  /** The variant for as many of the conditions as the limit allows, or null if it does not pay. */
  private @Nullable Variant narrowed(
      ComputedTable table, List<Condition> conditions, boolean lookup, Predicate<Variant> pays) {
    if (Volatility.of(table.query()) == Volatility.VOLATILE) {
      return null; // All readers must see the same rows.
    }
    List<Variant> earlier =
        unfinished.isEmpty()
            ? new ArrayList<>()
            : attempts.computeIfAbsent(new Purpose(table.query(), lookup), _ -> new ArrayList<>());
    List<Condition> kept = new ArrayList<>(conditions);
    if (earlier.size() >= table.references() && !variants.containsKey(key(table, kept))) {
      if (earlier.stream().noneMatch(pays)) {
        return null;
      }
      earlier.forEach(other -> kept.removeIf(each -> !other.conditions.contains(each.shape)));
    }
    if (kept.stream().allMatch(each -> lookup && each.shape.parameters.isEmpty())) {
      return null;
    }
    boolean isNew = !variants.containsKey(key(table, kept));
    Variant variant = variant(table, kept);
    if (isNew) {
      earlier.add(variant);
    }
    return pays.test(variant) ? variant : null;
  }

  private Variant variant(ComputedTable table, List<Condition> conditions) {
    Key key = key(table, conditions);
    Variant known = variants.get(key);
    if (known != null) {
      return known;
    }
    int width = table.getRowType().getFieldCount();
    Correlation parameters = new Correlation(table.getCluster(), field -> field >= width);
    RelNode query =
        Conditions.filter(
            table.query(), parameters.apply(conditions.stream().map(Condition::general).toList()));
    if (unfinished.isEmpty()) {
      attempts.clear();
    }
    unfinished.push(new LinkedHashSet<>());
    Planned plan = QueryPlanner.part(context, query, References.freeVariables(query).keySet());
    Set<Key> reads = unfinished.pop();
    double worstCost =
        reads.stream().mapToDouble(read -> planned(read).worstCost).reduce(plan.cost(), Math::max);
    Variant variant = new Variant(key.conditions, query, plan, context.newSlot(), reads, worstCost);
    variants.put(key, variant);
    return variant;
  }

  /** EXPLAIN and the statement's cost omit the variants that were only compared. */
  private void use(Key key) {
    if (!unfinished.isEmpty()) {
      unfinished.element().add(key);
    } else if (explained.add(key)) {
      Variant variant = planned(key);
      variant.reads.forEach(this::use);
      context.explain(RexSubQuery.exists(variant.query), null, variant.plan);
    }
  }

  private Variant planned(Key key) {
    return Objects.requireNonNull(variants.get(key));
  }

  private static Key key(ComputedTable table, List<Condition> conditions) {
    return new Key(
        table.query(), conditions.stream().map(Condition::shape).collect(Collectors.toSet()));
  }

  /** Adds the outer values that the conditions read to {@code values}. */
  private static List<Condition> generalized(
      ComputedTable table, List<RexNode> conditions, List<RexNode> values) {
    int width = table.getRowType().getFieldCount();
    RexShuttle toParameters =
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess value) {
            values.add(value);
            return new RexInputRef(width + values.size() - 1, value.getType());
          }
        };
    List<Condition> result = new ArrayList<>();
    for (RexNode written : conditions) {
      int first = values.size();
      RexNode general = written.accept(toParameters);
      List<RelDataType> types = values.stream().skip(first).map(RexNode::getType).toList();
      result.add(new Condition(written, general, new Shape(TreeKey.of(general), types)));
    }
    return result;
  }
}
