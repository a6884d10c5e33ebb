package io.polarj.engine.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.polarj.platform.clock.Clock;
import org.junit.jupiter.api.Test;

final class PagePaceTest {
  private long nanos;

  @Test
  void idleTimeEarnsOnlyOneSecondOfWork() {
    PagePace pace =
        new PagePace(
            new Clock() {
              @Override
              public long nanoTime() {
                return nanos;
              }

              @Override
              public long wallMillis() {
                return 0;
              }
            });
    nanos = 100_000_000_000L;
    assertThat(pace.pauseNanos(4096)).isZero();
    for (int pages = 0; pages < 10 * 4096; pages += 64) {
      nanos += pace.pauseNanos(64);
    }
    assertThat(nanos / 1e9).isCloseTo(110, within(0.01));
  }
}
