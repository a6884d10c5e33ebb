package io.polarj.bench.compare;

import static io.polarj.bench.compare.TextReport.number;

import io.polarj.bench.compare.Comparison.Result;
import io.polarj.bench.compare.Comparison.Series;
import io.polarj.bench.compare.Comparison.Server;
import io.polarj.bench.jdbc.Workload.Measurement;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** One HTML page with inline styles and SVG charts. It has no scripts and loads no resources. */
final class HtmlReport {
  private static final int COLORS = 6;

  private final StringBuilder html = new StringBuilder();

  private HtmlReport() {}

  static String of(Comparison comparison) throws IOException {
    HtmlReport report = new HtmlReport();
    report.summary(comparison);
    comparison.results().stream()
        .collect(Collectors.groupingBy(Result::workload, LinkedHashMap::new, Collectors.toList()))
        .values()
        .forEach(report::workload);
    comparison.timings().forEach(timing -> report.timing(comparison, timing));
    if (!comparison.space().isEmpty()) {
      report.element("h2", "Space");
      report.table(TextReport.space(comparison));
    }
    if (!comparison.loads().isEmpty()) {
      report.element("h2", "Load");
      report.table(TextReport.loads(comparison));
    }
    report.servers(comparison.servers());
    try (InputStream page = HtmlReport.class.getResourceAsStream("report.html")) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8)
          .replace("${content}", report.html);
    }
  }

  private void summary(Comparison comparison) {
    Comparison.Method method = comparison.method();
    element(
        "p",
        "Medians of %d alternating round(s), after a warm-up of at least %d s. Ratios are to %s."
            .formatted(
                method.rounds(), method.warmupSeconds(), comparison.servers().getFirst().name()));
    element(
        "p",
        "Started %s. Client: %s, %s statements, seed %d."
            .formatted(
                method.startedAt(),
                method.client(),
                method.prepared() ? "prepared" : "text",
                method.seed()));
    Capacity.describe(comparison.servers()).forEach(line -> element("p", line));
    if (!comparison.problems().isEmpty()) {
      html.append("<aside><strong>This comparison did not complete successfully.</strong><ul>");
      comparison.problems().forEach(problem -> element("li", problem));
      html.append("</ul></aside>\n");
    }
    if (!comparison.results().isEmpty()) {
      element("p", "Each throughput round lasts %d s.".formatted(method.seconds()));
      table(TextReport.summary(comparison));
      table(TextReport.steadiness(comparison));
    }
  }

  private void timing(Comparison comparison, Timing timing) {
    element("h2", timing.workload());
    element("p", timing.description() + ". A ratio below 1 means less time than the baseline.");
    table(TextReport.summary(comparison, timing));
    timing.writers().forEach(writer -> element("p", writer.text()));
    html.append("<div class=\"charts\">");
    timing.steps().forEach(this::chart);
    html.append("</div>\n");
  }

  /** Each step has its own scale, because the steps differ by orders of magnitude. */
  private void chart(Timing.Step step) {
    double max =
        step.series().stream()
            .flatMap(series -> series.roundSeconds().stream())
            .reduce(Double.MIN_NORMAL, Math::max);
    html.append("<figure>");
    element("figcaption", step.name() + " in seconds, lower is better");
    for (int i = 0; i < step.series().size(); i++) {
      Timing.Series series = step.series().get(i);
      element("span", series.server());
      bar(i, series.medianSeconds(), series.roundSeconds(), max);
      element("b", series.medianText());
    }
    html.append("</figure>\n");
  }

  private void workload(List<Result> results) {
    Result first = results.getFirst();
    element("h2", first.workload());
    element("p", first.description() + ". Bars show the median, dots the individual rounds.");
    html.append("<div class=\"charts\">");
    chart(first.unit() + ", higher is better", results, Measurement::throughput);
    chart("95th percentile latency in ms, lower is better", results, Measurement::p95Millis);
    html.append("</div>\n");
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "Server", "Threads", "Median", "Min", "Max", "Ratio", "p50 ms", "p95 ms", "p99 ms",
            "Retries"));
    for (Result result : results) {
      result.series().forEach(series -> rows.add(details(result.threads(), series)));
    }
    table(rows);
  }

  private static List<String> details(int threads, Series series) {
    return List.of(
        series.server(),
        Integer.toString(threads),
        number(series.median()),
        number(series.min()),
        number(series.max()),
        series.ratioText(),
        number(series.median(Measurement::p50Millis)),
        number(series.median(Measurement::p95Millis)),
        number(series.median(Measurement::p99Millis)),
        Long.toString(series.rounds().stream().mapToLong(Measurement::retries).sum()));
  }

  /** Draws one bar for each thread count and server, on a common scale that starts at zero. */
  private void chart(String caption, List<Result> results, ToDoubleFunction<Measurement> value) {
    double max =
        results.stream()
            .flatMap(result -> result.series().stream())
            .flatMap(series -> series.rounds().stream())
            .mapToDouble(value)
            .reduce(Double.MIN_NORMAL, Math::max);
    html.append("<figure>");
    element("figcaption", caption);
    for (Result result : results) {
      element("h3", result.threads() + (result.threads() == 1 ? " thread" : " threads"));
      for (int i = 0; i < result.series().size(); i++) {
        Series series = result.series().get(i);
        element("span", series.server());
        bar(
            i,
            series.median(value),
            series.rounds().stream().map(value::applyAsDouble).toList(),
            max);
        element("b", number(series.median(value)));
      }
    }
    html.append("</figure>\n");
  }

  private void bar(int server, double median, List<Double> rounds, double max) {
    html.append(
        "<svg aria-hidden=\"true\"><rect class=\"color%d\" width=\"%s\" height=\"100%%\"/>"
            .formatted(server % COLORS, percent(median / max)));
    for (double round : rounds) {
      html.append("<circle cx=\"%s\" cy=\"50%%\" r=\"3\"/>".formatted(percent(round / max)));
    }
    html.append("</svg>");
  }

  private void servers(List<Server> servers) {
    element("h2", "Servers");
    List<List<String>> rows = new ArrayList<>();
    rows.add(row("Setting", servers.stream().map(Server::name).toList()));
    rows.add(row("URL", servers.stream().map(Server::url).toList()));
    TreeSet<String> variables = new TreeSet<>();
    servers.forEach(server -> variables.addAll(server.variables().keySet()));
    for (String name : variables) {
      rows.add(
          row(name, servers.stream().map(s -> s.variables().getOrDefault(name, "n/a")).toList()));
    }
    table(rows);
  }

  private static List<String> row(String label, List<String> cells) {
    List<String> row = new ArrayList<>(cells);
    row.addFirst(label);
    return row;
  }

  private void table(List<List<String>> rows) {
    html.append("<div class=\"scroll\"><table>");
    for (int i = 0; i < rows.size(); i++) {
      html.append("<tr>");
      for (String cell : rows.get(i)) {
        element(i == 0 ? "th" : "td", cell);
      }
      html.append("</tr>\n");
    }
    html.append("</table></div>\n");
  }

  /** All text enters the page here, as escaped element content. */
  private void element(String tag, String text) {
    html.append("<%s>%s</%s>".formatted(tag, escape(text), tag));
  }

  static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  private static String percent(double fraction) {
    return String.format(Locale.ROOT, "%.1f%%", 100 * fraction);
  }
}
