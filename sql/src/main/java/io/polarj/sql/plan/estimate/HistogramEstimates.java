package io.polarj.sql.plan.estimate;

import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.metadata.statistics.BoundText;
import io.polarj.sql.metadata.statistics.Histogram;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Estimates conditions on one column by testing them on the bounds of its histogram's buckets. One
 * thread, one statement.
 */
@NullMarked
final class HistogramEstimates {
  private final Histogram histogram;

  /** The two bounds of each bucket, and then NULL. */
  private final RowSample bounds;

  HistogramEstimates(PlanContext context, Histogram histogram, int columns) {
    this.histogram = histogram;
    List<IntFunction<@Nullable Object>> rows = new ArrayList<>();
    for (Histogram.Bucket bucket : histogram.buckets()) {
      for (String bound : List.of(bucket.lower(), bucket.upper())) {
        Object value = BoundText.value(bound);
        rows.add(_ -> value);
      }
    }
    rows.add(_ -> null);
    bounds = new RowSample(context, rows, columns);
  }

  /** A histogram of no rows says nothing, and one of shortened strings too little. */
  static boolean isUsable(Histogram histogram) {
    return (!histogram.buckets().isEmpty() || histogram.nullShare() > 0)
        && histogram.buckets().stream()
            .noneMatch(bucket ->
                isShortened(BoundText.value(bucket.lower())) && bucket.distinctValues() == 1);
  }

  private static boolean isShortened(Object bound) {
    return (bound instanceof String text && text.length() >= Histogram.MAX_STRING_LENGTH)
        || (bound instanceof byte[] bytes && bytes.length >= Histogram.MAX_STRING_LENGTH);
  }

  boolean canTest(RexNode condition, int offset, Compilation compilation) {
    return bounds.matches(condition, offset, compilation).isPresent();
  }

  /** The fraction of rows that satisfy conditions which it {@link #canTest}. */
  double selectivity(List<RexNode> conditions, int offset, Compilation compilation) {
    BitSet matching = new BitSet();
    matching.set(0, bounds.size());
    conditions.forEach(
        each -> matching.and(bounds.matches(each, offset, compilation).orElseThrow()));
    OptionalInt listed =
        conditions.stream()
            .mapToInt(HistogramEstimates::listedValues)
            .filter(count -> count > 0)
            .min();
    return (matching.get(bounds.size() - 1) ? histogram.nullShare() : 0)
        + (listed.isPresent() ? ofValues(matching, listed.getAsInt()) : ofRange(matching));
  }

  /** The number of values to which the condition restricts the bare column, or 0. */
  private static int listedValues(RexNode condition) {
    return condition instanceof RexCall call
            && (call.isA(SqlKind.EQUALS) || call.getOperator() == MySqlFunction.IN_LIST)
            && call.getOperands().stream().anyMatch(RexInputRef.class::isInstance)
        ? call.getOperands().size() - 1
        : 0;
  }

  /** A value that is no bound gets the average share of the values between the bounds. */
  private double ofValues(BitSet matching, int values) {
    double share = 0;
    double innerShare = 0;
    long innerValues = 0;
    int found = 0;
    for (int i = 0; i < histogram.buckets().size(); i++) {
      long distinct = histogram.buckets().get(i).distinctValues();
      long matches = Math.min(distinct, matchingBounds(matching, i));
      long inner = Math.max(0, distinct - 2);
      found += (int) matches;
      share += matches * histogram.share(i) / distinct;
      innerShare += inner * histogram.share(i) / distinct;
      innerValues += inner;
    }
    return share
        + innerShare * Math.clamp((values - found) / Math.max(1.0, (double) innerValues), 0, 1);
  }

  /** A bucket with one matching bound counts half. A range without any can lie within a bucket. */
  private double ofRange(BitSet matching) {
    double share = 0;
    double largestOfSeveralValues = 0;
    for (int i = 0; i < histogram.buckets().size(); i++) {
      share += matchingBounds(matching, i) * histogram.share(i) / 2;
      if (histogram.buckets().get(i).distinctValues() > 2) {
        largestOfSeveralValues = Math.max(largestOfSeveralValues, histogram.share(i));
      }
    }
    return matching.isEmpty() ? largestOfSeveralValues / 4 : share;
  }

  private static int matchingBounds(BitSet matching, int bucket) {
    return (matching.get(2 * bucket) ? 1 : 0) + (matching.get(2 * bucket + 1) ? 1 : 0);
  }
}
