package io.polarj.verify.soak;

import java.util.List;
import java.util.Locale;

/**
 * A metric's medians in the second and the last quarter of a run. The first quarter is the warm-up.
 * Medians ignore single spikes, and the phase of a cycle such as backup and prune.
 */
record Growth(Metric metric, double second, double last) {
  /** The samples are evenly spaced, and there are at least four. */
  static Growth of(Metric metric, List<Double> samples) {
    int count = samples.size();
    return new Growth(
        metric,
        median(samples.subList(count / 4, count / 2)),
        median(samples.subList(count * 3 / 4, count)));
  }

  boolean exceedsTolerance() {
    return last > metric.limit(second);
  }

  String row() {
    return String.format(
        Locale.ROOT,
        "| %-12s | %14.1f | %12.1f | %7.1f |",
        metric.label(),
        second,
        last,
        metric.limit(second));
  }

  private static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }
}
