package io.polarj.bench.compare;

import io.polarj.bench.compare.Comparison.Result;
import io.polarj.bench.compare.Comparison.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The medians and ratios as an aligned Markdown table. */
final class TextReport {
  private TextReport() {}

  static String of(Comparison comparison) {
    List<List<String>> rows = summary(comparison);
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
    List<String> names = comparison.servers().stream().map(Comparison.Server::name).toList();
    List<String> header = new ArrayList<>(List.of("Workload", "Unit", "Threads"));
    header.addAll(names);
    names.stream().skip(1).forEach(name -> header.add(name + " / " + names.getFirst()));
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

  static String number(double value) {
    return String.format(Locale.ROOT, value >= 100 ? "%,.0f" : "%.2f", value);
  }
}
