package io.polarj.verify.storage;

import io.polarj.verify.storage.fault.CrashPoint;
import io.polarj.verify.storage.fault.FaultPlan;
import java.util.ArrayList;
import java.util.List;

/**
 * Injects a power failure after each disk request of a short, otherwise fault-free run. Each point
 * is tested on one host, on all hosts, and with a second failure during recovery.
 */
final class CrashSweep {
  private final NamedScenario scenario;
  private final long seed;
  private final List<String> failures = new ArrayList<>();
  private long points;

  CrashSweep(NamedScenario scenario, long seed) {
    this.scenario = scenario;
    this.seed = seed;
  }

  long points() {
    return points;
  }

  /** Returns each failure followed by the command that replays it. */
  List<String> failures() {
    return failures;
  }

  /** Tests every {@code step}th crash point and returns the number of disk requests. */
  long sweep(RunConfig basis, long step) {
    RunConfig quiet = basis.with(FaultPlan.only(List.of())).withChaos(scenario.sweepMillis());
    long requests = scenario.run(seed, quiet).trace().requests();
    for (long k = 1; k <= requests; k += step) {
      point(quiet, new CrashPoint(k, false, 0));
      point(quiet, new CrashPoint(k, true, 0));
      point(quiet, new CrashPoint(k, true, 1 + k % 12));
    }
    return requests;
  }

  private void point(RunConfig quiet, CrashPoint point) {
    points++;
    RunConfig config = quiet.with(point);
    Run run = scenario.run(seed, config);
    if (!run.passed()) {
      failures.add(run.line());
      failures.add(
          "replay: polarj sim replay --scenario %s --seed %d%s"
              .formatted(scenario.title(), seed, config.arguments(scenario)));
    }
  }
}
