package io.polarj.bench.scale;

import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedSet;

/** The measurements of one scenario, with a column for each size. Not thread-safe. */
final class Figures {
  interface Step {
    void run() throws IOException, SQLException, InterruptedException;
  }

  private final PrintWriter out;
  private final SequencedSet<String> columns = new LinkedHashSet<>();
  private final Map<String, Map<String, String>> rows = new LinkedHashMap<>();

  Figures(PrintWriter out) {
    this.out = out;
  }

  static double seconds(Step step) throws IOException, SQLException, InterruptedException {
    long start = System.nanoTime();
    step.run();
    return (System.nanoTime() - start) / 1e9;
  }

  void beginColumn(String title) {
    columns.addLast(title);
  }

  void time(String name, Step step) throws IOException, SQLException, InterruptedException {
    put(name + ", s", seconds(step));
  }

  void putBytes(String name, long bytes) {
    put(name + ", MiB", bytes / (double) (1 << 20));
  }

  /** Also prints the figure at once, because a scenario can take hours. */
  void put(String name, double value) {
    String text = String.format(Locale.ROOT, value < 10 ? "%.2f" : "%,.0f", value);
    rows.computeIfAbsent(name, _ -> new LinkedHashMap<>()).put(columns.getLast(), text);
    out.println(columns.getLast() + ": " + name + ": " + text);
    out.flush();
  }

  void printTable() {
    out.printf("%n| | %s |%n|---|%s%n", String.join(" | ", columns), "---|".repeat(columns.size()));
    rows.forEach((name, cells) -> {
      out.print("| " + name + " |");
      columns.forEach(column -> out.print(" " + cells.getOrDefault(column, "") + " |"));
      out.println();
    });
    out.println();
    out.flush();
  }
}
