package io.polarj.verify.sim.cluster;

import io.polarj.engine.trx.Purge;
import io.polarj.engine.trx.PurgeLag;
import io.polarj.verify.sim.hooks.Hooks;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.rewrite.Redirect;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that writers never wait for undo that purge may not remove (R10). It also scales the lag,
 * so that the clients' few changes cause delays.
 */
@NullMarked
public final class PurgeWatch {
  static final List<Redirect> REDIRECTS =
      List.of(
          Redirect.of("io/polarj/engine/trx/PurgeLag", "bytes", PurgeWatch.class),
          Redirect.of("io/polarj/engine/trx/Purge", "runOnce", PurgeWatch.class));

  /** Writers stop at a lag of 128 KiB instead of 32 MiB. */
  private static final int SCALE = 256;

  /** A writer can add undo just before a round returns, but not so many times in a row. */
  private static final int MAX_IDLE_ROUNDS_WITH_LAG = 10;

  private static final Map<Long, PurgeLag> LAGS = new HashMap<>();
  private static final Map<Long, Integer> IDLE_ROUNDS_WITH_LAG = new HashMap<>();

  private PurgeWatch() {}

  private static long pid() {
    return ((SimOs) Hooks.os()).process().pid();
  }

  public static long bytes(PurgeLag lag) {
    if (LAGS.put(pid(), lag) != lag) {
      IDLE_ROUNDS_WITH_LAG.remove(pid());
    }
    return lag.bytes() * SCALE;
  }

  public static int runOnce(Purge purge) {
    int purged = purge.runOnce();
    PurgeLag lag = LAGS.get(pid());
    if (purged > 0 || lag == null || lag.bytes() == 0) {
      IDLE_ROUNDS_WITH_LAG.remove(pid());
    } else if (IDLE_ROUNDS_WITH_LAG.merge(pid(), 1, Integer::sum) > MAX_IDLE_ROUNDS_WITH_LAG) {
      throw new AssertionError(
          "R10: purge has nothing to do, but lags by %d bytes".formatted(lag.bytes()));
    }
    return purged;
  }
}
