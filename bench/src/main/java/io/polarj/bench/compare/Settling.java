package io.polarj.bench.compare;

import java.io.PrintStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Keeps the background writes of the other servers out of one server's measurement. */
record Settling(List<Target> targets, int maxSeconds, PrintStream out) {
  private static final int QUIET_SECONDS = 2;

  /** Waits until the counters of all other targets stop changing, or the time is up. */
  void before(Target next) throws SQLException, InterruptedException {
    if (maxSeconds == 0 || targets.size() == 1) {
      return;
    }
    List<BackgroundWork.Counters> previous = others(next);
    for (int waited = 0; waited < maxSeconds; waited += QUIET_SECONDS) {
      TimeUnit.SECONDS.sleep(Math.min(QUIET_SECONDS, maxSeconds - waited));
      List<BackgroundWork.Counters> now = others(next);
      if (now.equals(previous)) {
        return;
      }
      previous = now;
    }
    out.printf(
        "Another server is still writing after %d s; continuing with %s%n",
        maxSeconds, next.name());
  }

  private List<BackgroundWork.Counters> others(Target next)
      throws SQLException, InterruptedException {
    List<BackgroundWork.Counters> counters = new ArrayList<>();
    for (Target target : targets) {
      if (!target.equals(next)) {
        counters.add(BackgroundWork.Counters.of(target.status()));
      }
    }
    return counters;
  }
}
