package io.polarj.pfs.device;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.clock.Clock;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class ReplyPollingTest {
  private static final class SteppedClock implements Clock {
    long nanos;

    @Override
    public long nanoTime() {
      return nanos;
    }

    @Override
    public long wallMillis() {
      return 0;
    }
  }

  private final SteppedClock clock = new SteppedClock();
  private long yieldNanos = ReplyPolling.LIMIT_NANOS / 10;
  private int yields;
  private final ReplyPolling polling =
      new ReplyPolling(
          clock,
          () -> {
            yields++;
            clock.nanos += yieldNanos;
          });

  @Test
  void pollingEndsWithTheReplyOrAtTheLimit() {
    polling.pollUntil(() -> yields == 3);
    assertThat(yields).isEqualTo(3);
    polling.pollUntil(() -> false);
    assertThat(yields).isEqualTo(13);
  }

  @Test
  void onlyOneWaiterPolls() {
    polling.pollUntil(() -> {
      polling.pollUntil(() -> false);
      return true;
    });
    assertThat(yields).isZero();
  }

  @Test
  void pollingPausesOnABusyCore() {
    yieldNanos = 2 * ReplyPolling.LIMIT_NANOS;
    polling.pollUntil(() -> false);
    polling.pollUntil(() -> false);
    assertThat(yields).isOne();
    clock.nanos += ReplyPolling.PAUSE_NANOS;
    polling.pollUntil(() -> false);
    assertThat(yields).isEqualTo(2);
  }
}
