package io.polarj.bench.compare;

import io.polarj.bench.jdbc.TimedWorkload;
import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Measures a timed workload on one target at a time, in alternating rounds like {@link Rounds}. A
 * result that differs from the first target's in the same round is added to {@code problems}.
 */
record TimedRounds(
    List<Target> targets, Comparison.Method method, List<String> problems, PrintStream out) {
  private record Outcome(double seconds, Object result) {}

  Timing measure(TimedWorkload workload) throws SQLException, InterruptedException {
    for (Target target : targets) {
      warmUp(workload.warmUp(), target);
    }
    Map<Target, List<Map<String, Outcome>>> passes = new HashMap<>();
    for (int round = 1; round <= method.rounds(); round++) {
      String phase = "round " + round + "/" + method.rounds();
      for (Target target : targets) {
        Map<String, Outcome> pass = run(workload, target, method.seed() + round, phase);
        passes.computeIfAbsent(target, _ -> new ArrayList<>()).add(pass);
        compareResults(workload, target, pass, passes.get(targets.getFirst()).getLast());
      }
    }
    List<Timing.Step> steps =
        passes.get(targets.getFirst()).getFirst().keySet().stream()
            .map(step -> step(step, passes))
            .toList();
    return new Timing(workload.name(), workload.description(), steps);
  }

  private void warmUp(TimedWorkload workload, Target target)
      throws SQLException, InterruptedException {
    long end = System.nanoTime() + Duration.ofSeconds(method.warmupSeconds()).toNanos();
    while (System.nanoTime() - end < 0) {
      run(workload, target, method.seed(), "warm-up");
    }
  }

  private Map<String, Outcome> run(TimedWorkload workload, Target target, long seed, String phase)
      throws SQLException, InterruptedException {
    Map<String, Outcome> pass = new LinkedHashMap<>();
    TimedWorkload.Stopwatch stopwatch =
        new TimedWorkload.Stopwatch() {
          @Override
          public <T> T time(String step, TimedWorkload.Work<T> work) throws SQLException {
            long start = System.nanoTime();
            T result = work.run();
            double seconds = Math.max(1, System.nanoTime() - start) / 1e9;
            pass.put(step, new Outcome(seconds, result));
            out.printf("%s, %s, %s, %s: ", workload.name(), phase, target.name(), step);
            out.printf(Locale.ROOT, "%.3f s%n", seconds);
            return result;
          }
        };
    target.call(endpoint -> {
      workload.run(endpoint, seed, stopwatch);
      return null;
    });
    double total = pass.values().stream().mapToDouble(Outcome::seconds).sum();
    pass.put("total", new Outcome(total, null));
    return pass;
  }

  private void compareResults(
      TimedWorkload workload,
      Target target,
      Map<String, Outcome> pass,
      Map<String, Outcome> baseline) {
    pass.forEach((step, outcome) -> {
      Object expected = baseline.get(step).result;
      if (!Objects.equals(outcome.result, expected)) {
        String problem =
            "%s %s: %s returned %s, but %s returned %s"
                .formatted(
                    workload.name(),
                    step,
                    target.name(),
                    outcome.result,
                    targets.getFirst().name(),
                    expected);
        if (!problems.contains(problem)) {
          problems.add(problem);
        }
      }
    });
  }

  private Timing.Step step(String step, Map<Target, List<Map<String, Outcome>>> passes) {
    List<Timing.Series> series = new ArrayList<>();
    for (Target target : targets) {
      List<Double> seconds = passes.get(target).stream().map(p -> p.get(step).seconds).toList();
      double median = Comparison.medianOf(seconds, Double::doubleValue);
      double ratio = series.isEmpty() ? 1 : median / series.getFirst().medianSeconds();
      String result = Objects.toString(passes.get(target).getLast().get(step).result, null);
      series.add(new Timing.Series(target.name(), median, ratio, seconds, result));
    }
    return new Timing.Step(step, series);
  }
}
