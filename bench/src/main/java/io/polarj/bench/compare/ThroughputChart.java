package io.polarj.bench.compare;

import io.polarj.bench.compare.Comparison.Result;
import io.polarj.bench.compare.Comparison.Series;
import io.polarj.bench.jdbc.Workload;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Throughput over time as an SVG image: a panel per result, and a line per server and round. */
final class ThroughputChart {
  private static final List<String> COLORS =
      List.of("#6e7781", "#2f81f7", "#e69f00", "#009e73", "#cc79a7", "#d55e00");
  private static final int WIDTH = 800;
  private static final int LEFT = 70;
  private static final int PLOT_WIDTH = 700;
  private static final int PLOT_HEIGHT = 180;
  private static final int LINE_HEIGHT = 20;

  private final StringBuilder svg = new StringBuilder();
  private int bottom;

  private ThroughputChart() {}

  static String of(List<Result> results) {
    ThroughputChart chart = new ThroughputChart();
    results.forEach(chart::panel);
    return """
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %s %s" font-family="sans-serif" font-size="12">
    <rect width="100%%" height="100%%" fill="white"/>
    %s</svg>
    """
        .formatted(WIDTH, chart.bottom, chart.svg);
  }

  private void panel(Result result) {
    caption(
        "black",
        "%s, %d thread(s), %s".formatted(result.workload(), result.threads(), result.unit()));
    caption("black", result.description());
    bottom += LINE_HEIGHT + PLOT_HEIGHT;
    double peak =
        result.series().stream()
            .flatMap(series -> series.rounds().stream())
            .flatMap(round -> round.perSecond().stream())
            .reduce(1.0, Math::max);
    int seconds = result.series().getFirst().rounds().getFirst().perSecond().size();
    long step = tickStep(peak);
    double max = Math.ceil(peak / step) * step;
    for (long value = 0; value <= max; value += step) {
      line("#d8dee4", point(0, value / max) + " " + point(1, value / max));
      text(LEFT - 8, y(value / max) + 4, "end", "black", String.format(Locale.ROOT, "%,d", value));
    }
    for (long second = 0; second <= seconds; second += tickStep(seconds)) {
      text(x((double) second / seconds), bottom + LINE_HEIGHT, "middle", "black", second + " s");
    }
    for (int i = 0; i < result.series().size(); i++) {
      for (Workload.Measurement round : result.series().get(i).rounds()) {
        line(
            color(i),
            IntStream.range(0, seconds)
                .mapToObj(
                    second -> point((second + 1.0) / seconds, round.perSecond().get(second) / max))
                .collect(Collectors.joining(" ")));
      }
    }
    bottom += LINE_HEIGHT;
    for (int i = 0; i < result.series().size(); i++) {
      Series series = result.series().get(i);
      caption(
          color(i),
          "%s: mean %s, worst second %s (%s)"
              .formatted(
                  series.server(),
                  TextReport.number(series.median()),
                  TextReport.number(series.worstSecond()),
                  series.label()));
    }
    bottom += LINE_HEIGHT;
  }

  /** 1, 2 or 5 times a power of ten, for at most six steps up to {@code max}. */
  private static long tickStep(double max) {
    for (long power = 1; ; power *= 10) {
      for (int factor : List.of(1, 2, 5)) {
        if (6.0 * factor * power >= max) {
          return factor * power;
        }
      }
    }
  }

  private static String color(int server) {
    return COLORS.get(server % COLORS.size());
  }

  private static int x(double fraction) {
    return LEFT + (int) Math.round(fraction * PLOT_WIDTH);
  }

  private int y(double fraction) {
    return bottom - (int) Math.round(fraction * PLOT_HEIGHT);
  }

  private String point(double across, double up) {
    return x(across) + "," + y(up);
  }

  private void line(String color, String points) {
    svg.append(
        "<polyline fill=\"none\" stroke=\"%s\" stroke-width=\"1.5\" points=\"%s\"/>\n"
            .formatted(color, points));
  }

  private void caption(String color, String text) {
    bottom += LINE_HEIGHT;
    text(LEFT, bottom, "start", color, text);
  }

  private void text(int x, int y, String anchor, String color, String text) {
    svg.append(
        "<text x=\"%s\" y=\"%s\" text-anchor=\"%s\" fill=\"%s\">%s</text>\n"
            .formatted(x, y, anchor, color, HtmlReport.escape(text)));
  }
}
