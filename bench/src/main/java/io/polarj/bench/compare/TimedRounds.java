package io.polarj.bench.compare;

import io.polarj.bench.jdbc.Answer;
import io.polarj.bench.jdbc.TimedRun;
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
import java.util.Optional;

/**
 * Measures a timed workload on one target at a time, in alternating rounds like {@link Rounds}. A
 * result that differs from the first target's in the same round is added to {@code problems}.
 */
record TimedRounds(
    List<Target> targets, Comparison.Method method, List<String> problems, PrintStream out) {
  private record Outcome(double seconds, Object result) {}

  private record Pass(Map<String, Outcome> steps, PacedWriter.Progress writes) {}

  Timing measure(TimedWorkload workload) throws SQLException, InterruptedException {
    for (Target target : targets) {
      warmUp(workload.warmUp(), target);
    }
    Map<Target, List<Map<String, Outcome>>> passes = new HashMap<>();
    Map<Target, PacedWriter.Progress> writes = new HashMap<>();
    for (int round = 1; round <= method.rounds(); round++) {
      String phase = "round " + round + "/" + method.rounds();
      for (Target target : targets) {
        Pass pass = run(workload, target, method.seed() + round, phase);
        passes.computeIfAbsent(target, _ -> new ArrayList<>()).add(pass.steps);
        writes.merge(target, pass.writes, PacedWriter.Progress::plus);
        compareResults(workload, target, pass.steps, passes.get(targets.getFirst()).getLast());
      }
    }
    List<Timing.Step> steps =
        passes.get(targets.getFirst()).getFirst().keySet().stream()
            .map(step -> step(step, passes))
            .toList();
    return new Timing(workload.name(), workload.description(), steps, writers(writes));
  }

  private List<Timing.Writer> writers(Map<Target, PacedWriter.Progress> writes) {
    List<Timing.Writer> writers = new ArrayList<>();
    for (Target target : targets) {
      PacedWriter.Progress progress = writes.get(target);
      if (!progress.equals(PacedWriter.Progress.NONE)) {
        int requested = target.writer().orElseThrow().perSecond();
        double achieved = progress.updates() / progress.seconds();
        writers.add(new Timing.Writer(target.name(), requested, achieved, progress.updates()));
      }
    }
    return writers;
  }

  private void warmUp(TimedWorkload workload, Target target)
      throws SQLException, InterruptedException {
    long end = System.nanoTime() + Duration.ofSeconds(method.warmupSeconds()).toNanos();
    while (System.nanoTime() - end < 0) {
      run(workload, target, method.seed(), "warm-up");
    }
  }

  private Pass run(TimedWorkload workload, Target target, long seed, String phase)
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
    PacedWriter.Progress writes =
        target.call(endpoint -> {
          TimedRun.Observer steps = () -> workload.run(endpoint, seed, stopwatch);
          if (target.writer().isPresent() && workload.updates().isPresent()) {
            return target.writer().get().during(steps, workload.updates().get());
          }
          steps.observe();
          return PacedWriter.Progress.NONE;
        });
    double total = pass.values().stream().mapToDouble(Outcome::seconds).sum();
    pass.put("total", new Outcome(total, null));
    return new Pass(pass, writes);
  }

  private void compareResults(
      TimedWorkload workload,
      Target target,
      Map<String, Outcome> pass,
      Map<String, Outcome> baseline) {
    pass.forEach((step, outcome) ->
        difference(outcome.result, baseline.get(step).result)
            .map(text ->
                "%s %s: %s returned %s".formatted(workload.name(), step, target.name(), text))
            .filter(problem -> !problems.contains(problem))
            .ifPresent(problems::add));
  }

  private Optional<String> difference(Object result, Object expected) {
    String baseline = targets.getFirst().name();
    if (result instanceof Answer answer && expected instanceof Answer other) {
      return answer.difference(other).map(text -> text + ", which " + baseline + " returned");
    }
    return Objects.equals(result, expected)
        ? Optional.empty()
        : Optional.of("%s, but %s returned %s".formatted(result, baseline, expected));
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
