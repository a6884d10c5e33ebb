package io.polarj.storage.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.storage.raft.RaftSettings;
import org.junit.jupiter.api.Test;

class TimerDelaysTest {
  private static final long MILLI = 1_000_000L;

  private final SimScheduler scheduler = new SimScheduler(1);
  private final SimLoop loop = scheduler.newLoop("node", 0);
  private final TimerDelays delays = new TimerDelays(loop, RaftSettings.DEFAULT);

  /** Runs two timers of that length, with the loop paused at first. */
  private void runTimers(long millis, long pauseMillis) {
    int[] pending = {2};
    delays.schedule(millis * MILLI, () -> pending[0]--);
    delays.schedule(millis * MILLI, () -> pending[0]--);
    loop.pause(pauseMillis * MILLI);
    while (pending[0] > 0) {
      scheduler.step();
    }
  }

  @Test
  void onePauseDoesNotDelayAFailover() {
    runTimers(100, 5_000);
    runTimers(100, 0);
    assertThat(delays.allowanceNanos()).isZero();
  }

  @Test
  void repeatedDelaysExtendTheTimeoutsWithinALimitAndAreForgotten() {
    runTimers(100, 600);
    runTimers(100, 400);
    assertThat(delays.allowanceNanos()).isBetween(990 * MILLI, 1_010 * MILLI);

    runTimers(100, 5_000);
    assertThat(delays.allowanceNanos()).isEqualTo(3_000 * MILLI);

    runTimers(11_000, 0);
    assertThat(delays.allowanceNanos()).isZero();
  }
}
