package io.polarj.bench.compare;

import java.util.List;
import java.util.Locale;

/**
 * The times of a timed workload. The component names are the keys of the JSON output.
 *
 * @param steps the steps in order, followed by their total
 * @param writers one entry for each server whose data was updated during the rounds
 */
record Timing(String workload, String description, List<Step> steps, List<Writer> writers) {
  /** The updates that were committed during all rounds of one server. */
  record Writer(String server, int requestedPerSecond, double achievedPerSecond, long updates) {
    String text() {
      return String.format(
          Locale.ROOT,
          "%s ran during %,d updates: %.1f per second, of %d requested.",
          server,
          updates,
          achievedPerSecond,
          requestedPerSecond);
    }
  }

  /** One step, with a series for each server. */
  record Step(String name, List<Series> series) {}

  /**
   * One server's times for a step.
   *
   * @param ratio the median over the baseline's median; below 1 is faster
   * @param result the step's result in the last round, or null for the total
   */
  record Series(
      String server, double medianSeconds, double ratio, List<Double> roundSeconds, String result) {
    String medianText() {
      return String.format(Locale.ROOT, medianSeconds >= 10 ? "%,.1f" : "%.3f", medianSeconds);
    }

    String ratioText() {
      return String.format(Locale.ROOT, "%.2f", ratio);
    }
  }
}
