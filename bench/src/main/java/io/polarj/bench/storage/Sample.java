package io.polarj.bench.storage;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** One measurement per round, summarized as a median with a confidence interval. Immutable. */
public final class Sample {
  private final double[] sorted;

  private Sample(double[] values) {
    this.sorted = values.clone();
    Arrays.sort(sorted);
  }

  /** Requires at least one value. */
  public static Sample of(double... values) {
    if (values.length == 0) {
      throw new IllegalArgumentException("a sample needs at least one value");
    }
    return new Sample(values);
  }

  /** Applies {@code relation} to the paired measurements of each round. */
  public static <F> Sample of(
      List<F> first, List<F> second, ToDoubleFunction<F> taken, DoubleBinaryOperator relation) {
    return of(
        IntStream.range(0, first.size())
            .mapToDouble(i ->
                relation.applyAsDouble(
                    taken.applyAsDouble(first.get(i)), taken.applyAsDouble(second.get(i))))
            .toArray());
  }

  public double median() {
    return sorted[sorted.length / 2];
  }

  /**
   * Formats the median with its distribution-free 95 % confidence interval (sign test). With few
   * rounds, the interval spans all values.
   */
  public String withInterval() {
    int reach = (int) Math.ceil(0.98 * Math.sqrt(sorted.length));
    int middle = sorted.length / 2;
    return String.format(
        Locale.ROOT,
        "%d (%d to %d)",
        Math.round(median()),
        Math.round(sorted[Math.max(0, middle - reach)]),
        Math.round(sorted[Math.min(sorted.length - 1, middle + reach)]));
  }
}
