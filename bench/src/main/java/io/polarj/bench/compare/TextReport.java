package io.polarj.bench.compare;

import io.polarj.bench.compare.Comparison.Result;
import io.polarj.bench.compare.Comparison.Series;
import io.polarj.bench.jdbc.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The medians and ratios as aligned Markdown tables. */
final class TextReport {
  private TextReport() {}

  static String of(Comparison comparison) {
    List<String> tables = new ArrayList<>();
    if (!comparison.results().isEmpty()) {
      tables.add(table(summary(comparison)));
    }
    for (Timing timing : comparison.timings()) {
      tables.add(table(summary(comparison, timing)));
      timing.writers().forEach(writer -> tables.add(writer.text() + "\n"));
    }
    if (!comparison.space().isEmpty()) {
      tables.add(table(space(comparison)));
    }
    if (!comparison.results().isEmpty()) {
      tables.add(table(steadiness(comparison)));
    }
    if (!comparison.loads().isEmpty()) {
      tables.add(table(loads(comparison)));
    }
    return String.join("\n", tables);
  }

  /** A header row, then one row for each workload, thread count and server. */
  static List<List<String>> steadiness(Comparison comparison) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "Server",
            "Workload",
            "Threads",
            "Mean",
            "Worst second",
            "/ mean",
            "p99 ms",
            "Warm-up s",
            "Kind"));
    for (Result result : comparison.results()) {
      for (Series series : result.series()) {
        rows.add(
            List.of(
                series.server(),
                result.workload(),
                Integer.toString(result.threads()),
                number(series.median()),
                number(series.worstSecond()),
                series.median() == 0 ? "n/a" : number(series.worstSecond() / series.median()),
                number(series.median(Workload.Measurement::p99Millis)),
                Integer.toString(series.conditions().getFirst().warmupSeconds()),
                series.label()));
      }
    }
    return rows;
  }

  /** A header row, then one row for each server and data set. */
  static List<List<String>> loads(Comparison comparison) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("Load", "First table", "Threads", "Seconds"));
    for (Comparison.Load load : comparison.loads()) {
      rows.add(
          List.of(
              load.server(),
              load.tables().getFirst(),
              Integer.toString(load.threads()),
              number(load.seconds())));
    }
    return rows;
  }

  /** A header row, then one row for each server. */
  static List<List<String>> space(Comparison comparison) {
    Space baseline = comparison.space().getFirst();
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("Space after compaction", "Engine", "MiB", "/ " + baseline.server()));
    for (Space space : comparison.space()) {
      rows.add(
          List.of(
              space.server(),
              space.engine(),
              number((double) space.bytes() / (1 << 20)),
              number((double) space.bytes() / baseline.bytes())));
    }
    return rows;
  }

  static String table(List<List<String>> rows) {
    int[] widths = new int[rows.getFirst().size()];
    List<String> rule = new ArrayList<>();
    for (int column = 0; column < widths.length; column++) {
      for (List<String> row : rows) {
        widths[column] = Math.max(widths[column], row.get(column).length());
      }
      rule.add("-".repeat(widths[column]));
    }
    rows.add(1, rule);
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      for (int column = 0; column < widths.length; column++) {
        String cell = row.get(column);
        text.append("| ").append(cell).repeat(' ', widths[column] - cell.length() + 1);
      }
      text.append("|\n");
    }
    return text.toString();
  }

  /** A header row, then one row for each workload and thread count. */
  static List<List<String>> summary(Comparison comparison) {
    List<String> header = header(comparison, "Workload", "Unit", "Threads");
    List<List<String>> rows = new ArrayList<>(List.of(header));
    for (Result result : comparison.results()) {
      List<String> row =
          new ArrayList<>(
              List.of(result.workload(), result.unit(), Integer.toString(result.threads())));
      result.series().forEach(series -> row.add(number(series.median())));
      result.series().stream().skip(1).map(Series::ratioText).forEach(row::add);
      rows.add(row);
    }
    return rows;
  }

  /** A header row, then one row for each step. */
  static List<List<String>> summary(Comparison comparison, Timing timing) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(header(comparison, timing.workload() + ", seconds"));
    for (Timing.Step step : timing.steps()) {
      List<String> row = new ArrayList<>(List.of(step.name()));
      step.series().forEach(series -> row.add(series.medianText()));
      step.series().stream().skip(1).map(Timing.Series::ratioText).forEach(row::add);
      rows.add(row);
    }
    return rows;
  }

  private static List<String> header(Comparison comparison, String... labels) {
    List<String> names = comparison.servers().stream().map(Comparison.Server::name).toList();
    List<String> header = new ArrayList<>(List.of(labels));
    header.addAll(names);
    names.stream().skip(1).forEach(name -> header.add(name + " / " + names.getFirst()));
    return header;
  }

  static String number(double value) {
    return String.format(Locale.ROOT, value >= 100 ? "%,.0f" : "%.2f", value);
  }
}
