package io.polarj.sql.plan.range;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Row;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.GroupedKeyPlan;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.operator.KeyRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Finds the ranges of an index by evaluating its conditions.
 *
 * @param exact conditions that the scan does not check again. The planner guarantees that their
 *     ranges are exact and within the limit.
 * @param filtered conditions that the scan also checks on each row, so that their ranges can be
 *     widened
 * @param maxRanges the limit past which {@code filtered} restricts fewer columns
 * @param skipped the number of leading columns whose values a skip scan reads from the index
 */
public record RangePlan(
    KeyLayout layout, KeyCondition exact, KeyCondition filtered, int maxRanges, int skipped)
    implements GroupedKeyPlan {
  /** The limit on ranges, unless the conditions have more than half as many comparisons. */
  public static final int MAX_RANGES = 16_384;

  /** Merging n values takes about 2n log n steps. */
  private static final long WORK_PER_RANGE = 64;

  KeyTree keys(Object[] outer, EvalContext context) {
    KeyTree keys =
        exact.keys(new KeyCondition.Analysis(outer, context, layout.size(), WorkLimit.none()));
    if (keys == KeyTree.NONE || filtered == KeyCondition.ALWAYS) {
      return keys;
    }
    for (int columns = layout.size(); columns >= 0; columns--) {
      WorkLimit limit = new WorkLimit(WORK_PER_RANGE * maxRanges);
      KeyTree more = filtered.keys(new KeyCondition.Analysis(outer, context, columns, limit));
      KeyTree both = KeyTree.combine(keys, more, KeyTree.NONE, limit);
      if (!limit.exceeded() && both.rangeCount() <= maxRanges) {
        return both;
      }
    }
    return keys;
  }

  /** The ranges of a skip scan within the group that has this row. */
  public KeyPlan inGroupOf(Row row) {
    List<KeyCondition> conditions = new ArrayList<>(List.of(exact));
    for (int position = 0; position < skipped; position++) {
      KeyColumn column = layout.column(position);
      conditions.add(KeyCondition.stored(column, row.get(column.ordinal())));
    }
    return new RangePlan(layout, KeyCondition.and(conditions), filtered, maxRanges, 0);
  }

  @Override
  public List<KeyRange> ranges(Object[] outer, EvalContext context) {
    return keys(outer, context).ranges(layout, Execution.NO_ROW);
  }

  @Override
  public KeyRanges open(Object[] outer, Execution execution, boolean reverse, IndexProbe probe) {
    if (skipped == 0) {
      return KeyRanges.of(ranges(outer, execution), reverse);
    }
    Supplier<Group> groups = groups(outer, execution, reverse, probe);
    return KeyRanges.concat(
        () -> {
          Group group = groups.get();
          return group == null ? null : group.ranges(false);
        },
        reverse,
        () -> {});
  }

  @Override
  public Supplier<Group> groups(
      Object[] outer, EvalContext context, boolean reverse, IndexProbe probe) {
    return new KeyGroups(layout, keys(outer, context), skipped, reverse, probe);
  }
}
