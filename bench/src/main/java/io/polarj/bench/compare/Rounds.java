package io.polarj.bench.compare;

import io.polarj.bench.compare.Comparison.Series;
import io.polarj.bench.jdbc.RunPlan;
import io.polarj.bench.jdbc.Workload;
import io.polarj.bench.jdbc.Workload.Measurement;
import java.io.IOException;
import java.io.PrintStream;
import java.sql.Connection;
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
record Rounds(Harness harness, Comparison.Method method, PrintStream out) {
  private record Round(Measurement measurement, Conditions conditions) {}

  Comparison.Result measure(Workload workload, int threads)
      throws IOException, SQLException, InterruptedException {
    Map<Target, List<Measurement>> measured = new HashMap<>();
    Map<Target, List<Conditions>> conditions = new HashMap<>();
    List<Target> targets = harness.targets();
    for (int done = 0; done < method.rounds(); done++) {
      int number = done + 1;
      harness.inTurn(target -> {
        Round round = run(workload, target, threads, number);
        print(workload, target, threads, number, round);
        measured.computeIfAbsent(target, _ -> new ArrayList<>()).add(round.measurement());
        conditions.computeIfAbsent(target, _ -> new ArrayList<>()).add(round.conditions());
      });
    }
    List<Measurement> baseline = measured.get(targets.getFirst());
    List<Series> series =
        targets.stream()
            .map(target ->
                Series.of(target.name(), measured.get(target), conditions.get(target), baseline))
            .toList();
    return new Comparison.Result(
        workload.name(), workload.description(), workload.unit(), threads, series);
  }

  private Round run(Workload workload, Target target, int threads, int number)
      throws SQLException, InterruptedException {
    // A server leaves its steady state while it waits for its turn. Only bursts can ignore that.
    boolean warmsUp = number == 1 || method.seconds() >= Conditions.SUSTAINED_SECONDS;
    RunPlan plan =
        new RunPlan(
            threads,
            warmsUp ? method.warmupSeconds() : 0,
            method.seconds(),
            0,
            method.seed() + number);
    BackgroundWork work =
        new BackgroundWork(
            target.engine(workload.dataset().tables().getFirst()), workload.writes());
    return target.call(endpoint -> {
      try (Connection connection = endpoint.connect()) {
        ObservedWarmup warmup =
            new ObservedWarmup(
                connection, work, plan.warmupSeconds(), warmsUp ? method.maxWarmupSeconds() : 0);
        Measurement measurement = workload.measure(endpoint, plan, warmup);
        return new Round(measurement, warmup.conditions(plan.seconds()));
      }
    });
  }

  private void print(Workload workload, Target target, int threads, int number, Round round) {
    Measurement result = round.measurement();
    out.printf(
        "%s, %d thread(s), round %d/%d, ", workload.name(), threads, number, method.rounds());
    out.printf(Locale.ROOT, "%s: %.1f %s%n", target.name(), result.throughput(), workload.unit());
    out.printf(
        Locale.ROOT,
        "  worst second %.1f, p99 %.2f ms, warm-up %d s, %s%n",
        result.worstSecond(),
        result.p99Millis(),
        round.conditions().warmupSeconds(),
        round.conditions().label());
  }
}
