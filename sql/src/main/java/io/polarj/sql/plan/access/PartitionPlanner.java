package io.polarj.sql.plan.access;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.operator.PartitionPlan;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Restriction;
import io.polarj.sql.plan.partition.LevelPruning;
import io.polarj.sql.plan.partition.PartitionFunction;
import io.polarj.sql.plan.partition.Partitioner;
import io.polarj.sql.plan.partition.Pruning;
import io.polarj.sql.plan.range.KeyCondition;
import io.polarj.sql.plan.range.KeyLayout;
import io.polarj.sql.plan.range.RangePlan;
import java.util.BitSet;
import java.util.List;
import org.apache.calcite.util.ImmutableBitSet;

/** Compiles the conditions on partitioning columns. The scan still checks each of them. */
final class PartitionPlanner {
  private PartitionPlanner() {}

  /** Returns null if the table is not partitioned. */
  static PartitionPlan plan(
      PolarTable table, AccessPath path, PlanContext context, Compilation compilation) {
    TableDef def = table.def();
    Partitioner partitioner = Partitioner.of(def, BindInputs.of(context.peek().session()));
    if (partitioner == null) {
      return null;
    }
    List<Term> terms = path.terms().stream().map(PartitionPlanner::withRepeatableValues).toList();
    List<Term> known =
        terms.stream()
            .filter(term -> context.parametersKnown() && term.peekable(compilation))
            .toList();
    BitSet named = table.namedLeaves();
    boolean skips = path.ranges() != null && path.ranges().skipped() > 0;
    return new Pruning(
        partitioner,
        levels(def, partitioner, terms, compilation),
        named,
        path.ordered() || skips,
        Pruning.leaves(
            levels(def, partitioner, known, compilation), named, Execution.NO_ROW, context.peek()));
  }

  private static Term withRepeatableValues(Term term) {
    return new Term(
        term.origin(),
        term.restriction()
            .map(part ->
                part.operands().stream().allMatch(References::canBeRepeated)
                    ? part
                    : Restriction.unknown()));
  }

  private static List<LevelPruning> levels(
      TableDef table, Partitioner partitioner, List<Term> terms, Compilation compilation) {
    return partitioner.functions().stream()
        .map(function -> level(table, function, terms, compilation))
        .toList();
  }

  private static LevelPruning level(
      TableDef table, PartitionFunction function, List<Term> terms, Compilation compilation) {
    List<Integer> columns = function.columns();
    Restriction restriction = Term.conjunction(terms).on(ImmutableBitSet.of(columns));
    if (restriction.columns().isEmpty()) {
      return new LevelPruning(table, function, null, false);
    }
    KeyLayout layout = KeyLayout.of(table, columns);
    KeyCondition condition = new RestrictionCompiler(layout, compilation).condition(restriction);
    KeyPlan ranges = new RangePlan(layout, KeyCondition.ALWAYS, condition, RangePlan.MAX_RANGES, 0);
    boolean readsTables =
        restriction
            .leaves()
            .flatMap(leaf -> leaf.operands().stream())
            .map(compilation::references)
            .anyMatch(value -> value.hasSubQuery() || value.callsStoredFunction());
    return new LevelPruning(table, function, ranges, readsTables);
  }
}
