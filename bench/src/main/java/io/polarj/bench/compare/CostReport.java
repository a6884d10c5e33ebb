package io.polarj.bench.compare;

import io.polarj.bench.process.MachineUsage;
import io.polarj.bench.process.Usage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Markdown tables: the costs under each load, and then all throughputs. */
@NullMarked
final class CostReport {
  private static final int LISTED_THREADS = 5;

  private CostReport() {}

  static String of(List<Cost> costs) {
    Map<Cost.Load, List<Cost>> byLoad =
        costs.stream()
            .collect(Collectors.groupingBy(Cost::load, LinkedHashMap::new, Collectors.toList()));
    List<String> parts = new ArrayList<>();
    byLoad.forEach((load, runs) -> {
      parts.add("%s, %d thread(s), %s%n".formatted(load.workload(), load.threads(), load.data()));
      parts.add(TextReport.table(overview(runs)));
      parts.add(TextReport.table(roles(runs)));
    });
    List<List<String>> summary = new ArrayList<>();
    summary.add(List.of("Workload", "Threads", "Server", "Per second", "Ratio"));
    byLoad.values().forEach(runs -> runs.forEach(run -> summary.add(summary(run, runs))));
    parts.add(TextReport.table(summary));
    return String.join("\n", parts);
  }

  /** One column for each run. */
  private static List<List<String>> overview(List<Cost> runs) {
    Map<String, Function<Cost, String>> figures = new LinkedHashMap<>();
    figures.put("Server", Cost::server);
    figures.put("Kind", run -> run.conditions().label());
    figures.put("Warm-up, s", run -> Integer.toString(run.warmup().size()));
    figures.put("Transactions per second", run -> number(run.throughput()));
    figures.put("Seconds 20 to 80 / mean", run -> number(run.warmupShare(20, 80)));
    figures.put("Worst second / mean", run -> unlessPaired(run, run.worstSecond()));
    figures.put("p99, ms", run -> unlessPaired(run, run.p99Millis()));
    figures.put(
        "Backlog at start, end",
        run -> Math.round(run.backlog().atStart()) + ", " + Math.round(run.backlog().atEnd()));
    figures.put("Machine busy, idle, stolen", run -> shares(run.machine()));
    figures.put("Per transaction:", _ -> "");
    figures.put("CPU, us", run -> each(run, run.total().totalCpuNanos() / 1e3));
    figures.put("Context switches", run -> each(run, (double) run.total().switches()));
    figures.put("KiB read", run -> each(run, run.total().readBytes() / 1024.0));
    figures.put("KiB written", run -> each(run, run.total().writtenBytes() / 1024.0));
    figures.put("Machine's disk reads", run -> each(run, (double) run.machine().reads()));
    figures.put("Machine's disk writes", run -> each(run, (double) run.machine().writes()));
    figures.put("Machine's disk flushes", run -> each(run, (double) run.machine().flushes()));
    for (Cost counted : runs) {
      for (String name : counted.counters().keySet()) {
        figures.put(
            name,
            run -> run.counters().containsKey(name) ? each(run, run.counters().get(name)) : "");
      }
    }
    List<List<String>> rows = new ArrayList<>();
    figures.forEach((label, figure) ->
        rows.add(Stream.concat(Stream.of(label), runs.stream().map(figure)).toList()));
    return rows;
  }

  private static List<List<String>> roles(List<Cost> runs) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("Server", "Role", "CPU, us", "Switches", "Busiest threads: CPU, us"));
    for (Cost run : runs) {
      run.roles().forEach((role, usage) -> rows.add(role(run, role, usage)));
      rows.add(role(run, "(client)", run.client()));
    }
    return rows;
  }

  private static List<String> role(Cost run, String role, Usage usage) {
    String threads =
        usage.cpuNanos().entrySet().stream()
            .filter(thread -> thread.getValue() > run.total().totalCpuNanos() / 200)
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(LISTED_THREADS)
            .map(thread -> thread.getKey() + " " + each(run, thread.getValue() / 1e3))
            .collect(Collectors.joining(", "));
    return List.of(
        run.server(),
        role,
        each(run, usage.totalCpuNanos() / 1e3),
        each(run, (double) usage.switches()),
        threads);
  }

  private static List<String> summary(Cost run, List<Cost> runs) {
    Cost baseline = runs.stream().filter(other -> comparable(run, other)).findFirst().orElseThrow();
    return List.of(
        run.load().workload(),
        Integer.toString(run.load().threads()),
        run.server(),
        number(run.throughput()),
        run.pairedWith().isEmpty() || run == baseline
            ? number(run.throughput() / baseline.throughput())
            : text(PairedRatio.of(run.measured(), baseline.measured())));
  }

  private static boolean comparable(Cost run, Cost other) {
    return run.pairedWith().isEmpty()
        ? other.pairedWith().isEmpty()
        : other == run
            || (other.server().equals(run.pairedWith()) && other.pairedWith().equals(run.server()));
  }

  private static String text(PairedRatio paired) {
    if (!Double.isFinite(paired.high())) {
      return "n/a: a server stalled for a whole block";
    }
    return String.format(
        Locale.ROOT,
        "%.3f (95%%: %.3f to %.3f, %d blocks): %s",
        paired.ratio(),
        paired.low(),
        paired.high(),
        paired.blocks(),
        paired.differs() ? "different" : "no difference shown");
  }

  private static String shares(MachineUsage machine) {
    return Stream.of(machine.busyTicks(), machine.idleTicks(), machine.stolenTicks())
        .map(ticks -> Math.round(100.0 * ticks / machine.ticks()) + "%")
        .collect(Collectors.joining(", "));
  }

  /** A server that is stopped half of the time has no meaningful latency. */
  private static String unlessPaired(Cost run, double value) {
    return run.pairedWith().isEmpty() ? number(value) : "";
  }

  private static String each(Cost run, double total) {
    return number(total / run.transactions());
  }

  private static String number(double value) {
    return Double.isNaN(value) ? "" : TextReport.number(value);
  }
}
