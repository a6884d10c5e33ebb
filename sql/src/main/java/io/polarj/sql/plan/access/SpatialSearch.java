package io.polarj.sql.plan.access;

import io.polarj.engine.schema.CellGrid;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.operator.KeyUse;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.RangeSize;
import io.polarj.sql.plan.estimate.TableEstimates;
import io.polarj.sql.plan.range.SpatialKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * The search of a SPATIAL index for one condition. It only narrows the rows: the condition is still
 * evaluated on each.
 */
@NullMarked
record SpatialSearch(
    ColumnType column,
    IndexDef index,
    RexNode condition,
    List<SpatialConditions.Call> calls,
    RangeSize size)
    implements IndexSearch {
  /** The share of a table that one call is assumed to read if its values are not known yet. */
  private static final double SELECTIVITY = 0.001;

  private static final double RANGES_PER_CALL = 8;

  /** The share of the entries in the ranges whose rows satisfy the condition. */
  private static final double MATCHING_SHARE = 0.5;

  /** Evaluating the condition for a row. Every other path does so too, but omits the cost. */
  private static final double CONDITION_COST = 2;

  /** Each execution of a cached plan repeats the estimate, so it uses few cells. */
  private static final int MIN_CELLS = 16;

  private static final int MAX_CELLS = 256;
  private static final double ENTRIES_PER_CELL = 4;

  /** The calls of an OR share this many, unless that leaves each with fewer than the minimum. */
  private static final int MAX_TOTAL_CELLS = 16_000;

  /** The prefix length that MySQL reports: the four doubles of a rectangle. */
  private static final int REPORTED_KEY_BYTES = 32;

  /** Finds and estimates the searches of a table, whose columns begin at field {@code offset}. */
  record Finder(TableDef table, int offset, PlanContext context, Compilation compilation) {
    /** One search for each condition that the index serves. An index without cells serves none. */
    List<SpatialSearch> searches(IndexDef index, List<RexNode> conditions, ImmutableBitSet known) {
      if (index.options().grid() == CellGrid.NONE) {
        return List.of();
      }
      int ordinal = index.columns().getFirst().column();
      ColumnType column = table.columns().get(ordinal).type();
      SpatialConditions served = new SpatialConditions(offset + ordinal, known, compilation);
      TableEstimates statistics = context.estimates(table);
      List<SpatialSearch> searches = new ArrayList<>();
      for (RexNode condition : conditions) {
        List<SpatialConditions.Call> calls = served.calls(condition);
        if (!calls.isEmpty()) {
          double rows = statistics.rows() * Math.min(1, SELECTIVITY * calls.size());
          RangeSize guess = new RangeSize(rows, RANGES_PER_CALL * calls.size(), false);
          RangeSize size = measure(column, index, condition, calls).orElse(guess);
          searches.add(new SpatialSearch(column, index, condition, calls, size));
        }
      }
      return searches;
    }

    private Optional<RangeSize> measure(
        ColumnType column, IndexDef index, RexNode condition, List<SpatialConditions.Call> calls) {
      if (!context.parametersKnown()
          || !calls.stream()
              .flatMap(call -> call.values().stream())
              .allMatch(compilation::peekable)) {
        return Optional.empty();
      }
      return context
          .values()
          .size(
              context.ordinal(table),
              context.estimates(table).table(),
              index,
              condition,
              () -> keys(column, index, calls, MIN_CELLS));
    }
  }

  private static KeyPlan keys(
      ColumnType column, IndexDef index, List<SpatialConditions.Call> calls, int maxCells) {
    return new SpatialKeys(
        column,
        index.options().grid(),
        calls.stream().map(call -> call.probe().get()).toList(),
        maxCells);
  }

  AccessPath path(
      AccessPaths.Goal goal, double rowCost, ToDoubleFunction<List<RexNode>> selectivity) {
    List<RexNode> others = goal.conditions().stream().filter(each -> each != condition).toList();
    double cost = size.ranges() * AccessPaths.DIVE_COST + size.rows() * (rowCost + CONDITION_COST);
    return new AccessPath(
        index,
        AccessType.RANGE,
        null,
        List.of(),
        this,
        false,
        false,
        false,
        goal.plainTerms(),
        goal.conditions(),
        size,
        Math.max(0.1, size.rows() * MATCHING_SHARE * selectivity.applyAsDouble(others)),
        AccessPaths.DIVE_COST + cost / (1 + CONDITION_COST));
  }

  /** A larger result repays the dives of a closer cover. */
  KeyPlan compile() {
    double cells = Math.min(size.rows() / ENTRIES_PER_CELL, MAX_TOTAL_CELLS) / calls.size();
    return keys(column, index, calls, Math.clamp((long) cells, MIN_CELLS, MAX_CELLS));
  }

  KeyUse keyUse() {
    IndexColumn part = new IndexColumn(index.columns().getFirst().column(), REPORTED_KEY_BYTES);
    return new KeyUse(List.of(part), List.of());
  }
}
