package io.polarj.sql.plan.estimate;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Table;
import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.TrialContext;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.KeyPlan;
import java.util.List;

/**
 * The estimated size of the ranges of an index.
 *
 * @param ranges 0 if no key matches
 * @param wholeIndex whether the conditions exclude no key
 */
public record RangeSize(double rows, double ranges, boolean wholeIndex) {
  /** The rows of further ranges are extrapolated. */
  private static final int MAX_DIVES = 200;

  public static final RangeSize ONE_ROW = new RangeSize(1, 1, false);

  /** These lookups, which are guessed to find at most half the rows of wider ranges. */
  public RangeSize within(RangeSize wider) {
    return new RangeSize(Math.min(rows, wider.rows / 2), ranges, false);
  }

  /** Dives into the index. Returns null if the values raise an error. */
  static RangeSize measure(Table table, IndexDef index, KeyPlan keys, Execution execution) {
    List<KeyRange> ranges;
    try {
      ranges = keys.ranges(Execution.NO_ROW, new TrialContext(execution));
    } catch (SqlException _) {
      // The scan evaluates the same values, and reports the problem.
      return null;
    }
    int count = ranges.size();
    if (count == 0) {
      return new RangeSize(0, 0, false);
    }
    // The first and the last range can be open, and then say nothing about the others.
    double rows = table.rangeEstimate(index, ranges.getFirst());
    rows += count > 1 ? table.rangeEstimate(index, ranges.getLast()) : 0;
    int inner = count - 2;
    int dives = Math.min(inner, MAX_DIVES);
    for (int i = 0; i < dives; i++) {
      KeyRange range = ranges.get(1 + (int) ((long) i * inner / dives));
      rows += (double) table.rangeEstimate(index, range) * inner / dives;
    }
    return new RangeSize(rows, count, ranges.getFirst().equals(KeyRange.ALL));
  }
}
