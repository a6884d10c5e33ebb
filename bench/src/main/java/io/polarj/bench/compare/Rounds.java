package io.polarj.bench.compare;

import io.polarj.bench.compare.Comparison.Series;
import io.polarj.bench.jdbc.RunPlan;
import io.polarj.bench.jdbc.Workload;
import io.polarj.bench.jdbc.Workload.Measurement;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures a workload on one target at a time. The targets alternate in every round, so that a
 * drift in the machine's speed affects all of them. Within a round they receive the same seed.
 */
record Rounds(List<Target> targets, Comparison.Method method, PrintStream out) {
  Comparison.Result measure(Workload workload, int threads)
      throws SQLException, InterruptedException {
    if (method.warmupSeconds() > 0) {
      RunPlan plan = new RunPlan(threads, 0, method.warmupSeconds(), 0, method.seed());
      for (Target target : targets) {
        run(workload, target, plan, "warm-up");
      }
    }
    Map<Target, List<Measurement>> measured = new HashMap<>();
    for (int round = 1; round <= method.rounds(); round++) {
      RunPlan plan = new RunPlan(threads, 0, method.seconds(), 0, method.seed() + round);
      for (Target target : targets) {
        Measurement measurement =
            run(workload, target, plan, "round " + round + "/" + method.rounds());
        measured.computeIfAbsent(target, _ -> new ArrayList<>()).add(measurement);
      }
    }
    List<Measurement> baseline = measured.get(targets.getFirst());
    List<Series> series =
        targets.stream()
            .map(target -> Series.of(target.name(), measured.get(target), baseline))
            .toList();
    return new Comparison.Result(
        workload.name(), workload.description(), workload.unit(), threads, series);
  }

  private Measurement run(Workload workload, Target target, RunPlan plan, String phase)
      throws SQLException, InterruptedException {
    Measurement measurement = target.call(endpoint -> workload.measure(endpoint, plan));
    out.printf("%s, %d thread(s), %s, %s: ", workload.name(), plan.threads(), phase, target.name());
    out.printf(Locale.ROOT, "%.1f %s%n", measurement.throughput(), workload.unit());
    return measurement;
  }
}
