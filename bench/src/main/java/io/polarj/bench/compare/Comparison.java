package io.polarj.bench.compare;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.polarj.bench.jdbc.Workload.Measurement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The results of a comparison. The first server is the baseline of all ratios. The component names
 * are the keys of the JSON output.
 *
 * @param results the throughput workloads
 * @param timings the timed workloads
 * @param space by server; empty unless it was measured
 * @param problems failed consistency checks, results that differ between servers, and the error
 *     that ended the comparison early
 */
record Comparison(
    Method method,
    List<Server> servers,
    List<Result> results,
    List<Timing> timings,
    List<Space> space,
    List<String> problems) {
  record Method(
      String startedAt,
      String client,
      int rounds,
      int warmupSeconds,
      int seconds,
      boolean prepared,
      long seed) {}

  record Server(String name, String url, Map<String, String> variables) {}

  /** One workload at one thread count, with a series for each server. */
  record Result(
      String workload, String description, String unit, int threads, List<Series> series) {}

  /** One server's measurements. {@code ratio} is null if the baseline completed no transaction. */
  record Series(String server, double median, Double ratio, List<Measurement> rounds) {
    static Series of(String server, List<Measurement> rounds, List<Measurement> baseline) {
      double median = medianOf(rounds, Measurement::throughput);
      double base = medianOf(baseline, Measurement::throughput);
      return new Series(server, median, base == 0 ? null : median / base, rounds);
    }

    @JsonProperty
    double min() {
      return rounds.stream().mapToDouble(Measurement::throughput).min().orElseThrow();
    }

    @JsonProperty
    double max() {
      return rounds.stream().mapToDouble(Measurement::throughput).max().orElseThrow();
    }

    double median(ToDoubleFunction<Measurement> value) {
      return medianOf(rounds, value);
    }

    String ratioText() {
      return ratio == null ? "n/a" : String.format(Locale.ROOT, "%.2f", ratio);
    }
  }

  static <T> double medianOf(List<T> rounds, ToDoubleFunction<T> value) {
    double[] sorted = rounds.stream().mapToDouble(value).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }
}
