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
 * @param loads the data sets that were loaded, without the reused ones
 * @param problems failed consistency checks, results that differ between servers, and the error
 *     that ended the comparison early
 */
record Comparison(
    Method method,
    List<Server> servers,
    List<Result> results,
    List<Timing> timings,
    List<Space> space,
    List<Load> loads,
    List<String> problems) {
  record Method(
      String startedAt,
      String client,
      int rounds,
      int warmupSeconds,
      int maxWarmupSeconds,
      int settleSeconds,
      int seconds,
      boolean prepared,
      long seed) {}

  record Load(String server, List<String> tables, int threads, double seconds) {}

  record Server(String name, String url, Map<String, String> variables) {}

  /** One workload at one thread count, with a series for each server. */
  record Result(
      String workload, String description, String unit, int threads, List<Series> series) {}

  /** One server's measurements. {@code ratio} is null if the baseline completed no transaction. */
  record Series(
      String server,
      double median,
      Double ratio,
      List<Measurement> rounds,
      List<Conditions> conditions) {
    static Series of(
        String server,
        List<Measurement> rounds,
        List<Conditions> conditions,
        List<Measurement> baseline) {
      double median = medianOf(rounds, Measurement::throughput);
      double base = medianOf(baseline, Measurement::throughput);
      return new Series(server, median, base == 0 ? null : median / base, rounds, conditions);
    }

    @JsonProperty
    double min() {
      return rounds.stream().mapToDouble(Measurement::throughput).min().orElseThrow();
    }

    @JsonProperty
    double max() {
      return rounds.stream().mapToDouble(Measurement::throughput).max().orElseThrow();
    }

    @JsonProperty
    double worstSecond() {
      return rounds.stream().mapToDouble(Measurement::worstSecond).min().orElseThrow();
    }

    /** A series is sustained only if all its rounds are. */
    String label() {
      return conditions.stream()
          .filter(round -> !round.sustained())
          .findFirst()
          .orElse(conditions.getFirst())
          .label();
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
