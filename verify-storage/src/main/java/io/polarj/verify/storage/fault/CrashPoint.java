package io.polarj.verify.storage.fault;

import io.polarj.platform.sim.SimLoop;
import java.util.List;

/**
 * A power failure right after a given request to the first host's disk, before its completion is
 * delivered.
 *
 * @param request the request number, from 1, or 0 for no failure
 * @param all whether all hosts lose power or only the first
 * @param again the number of recovery requests after which the first host loses power again, or 0
 *     for never
 */
public record CrashPoint(long request, boolean all, long again) {
  public static final CrashPoint NONE = new CrashPoint(0, false, 0);
  private static final long DOWN_NANOS = 30_000_000L;

  /** Starts counting requests. */
  public void arm(List<SimHost> hosts, SimLoop loop) {
    if (request == 0) {
      return;
    }
    SimHost first = hosts.getFirst();
    first.crashAfter(
        request,
        () -> {
          for (SimHost host : hosts) {
            if (all && host.running()) {
              host.crash();
            }
            loop.schedule(DOWN_NANOS, () -> restart(host, host == first ? again : 0, loop));
          }
        });
  }

  private static void restart(SimHost host, long crashAgain, SimLoop loop) {
    if (host.running()) {
      return;
    }
    if (crashAgain > 0) {
      host.crashAfter(crashAgain, () -> loop.schedule(DOWN_NANOS, () -> restart(host, 0, loop)));
    }
    host.start();
  }
}
