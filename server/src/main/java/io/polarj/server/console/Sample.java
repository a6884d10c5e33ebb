package io.polarj.server.console;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One point of every chart: its values by chart and line. */
record Sample(String key, long millis, Map<String, Map<String, Double>> charts) {
  static final String LATENCY = "latency";
  static final String LAG = "lag";

  /** A mean would hide the spikes that these charts exist to show. */
  private static final Set<String> PEAKS = Set.of(LATENCY, LAG);

  private static final MathContext PRECISION = new MathContext(4);

  Sample(long millis) {
    this(Long.toString(millis), millis, new TreeMap<>());
  }

  void put(String chart, String line, double value) {
    charts
        .computeIfAbsent(chart, _ -> new TreeMap<>())
        .put(line, new BigDecimal(value, PRECISION).doubleValue());
  }

  /** Condenses the samples of a period into one. */
  static Sample summarize(long millis, List<Sample> samples) {
    Map<List<String>, DoubleSummaryStatistics> lines = new HashMap<>();
    for (Sample sample : samples) {
      sample.charts.forEach((chart, values) ->
          values.forEach((line, value) ->
              lines
                  .computeIfAbsent(List.of(chart, line), _ -> new DoubleSummaryStatistics())
                  .accept(value)));
    }
    Sample summary = new Sample(millis);
    lines.forEach((name, values) ->
        summary.put(
            name.getFirst(),
            name.getLast(),
            PEAKS.contains(name.getFirst()) ? values.getMax() : values.getAverage()));
    return summary;
  }
}
