package io.polarj.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.clock.Clock;
import io.polarj.storage.protocol.NodeMetrics;
import org.junit.jupiter.api.Test;

/** The latency statistics of a disk. */
final class DiskMeterTest {
  private static final long MILLI = 1_000_000L;
  private static final long SECOND = 1_000 * MILLI;

  private long now = 12_345 * SECOND;
  private final DiskMeter meter =
      new DiskMeter(
          new Clock() {
            @Override
            public long nanoTime() {
              return now;
            }

            @Override
            public long wallMillis() {
              return 0;
            }
          },
          500 * MILLI);

  /** Records consecutive flushes, a tenth of a second apart. */
  private void flush(int times, long millis) {
    for (int i = 0; i < times; i++) {
      DiskMeter.Request request = meter.flush();
      now += millis * MILLI;
      request.ended(false);
      now += SECOND / 10;
    }
  }

  @Test
  void newSlownessIsVisibleAfterALongFastPeriod() {
    flush(100_000, 1);
    assertThat(meter.flushLatency().p50Micros()).isBetween(990L, 1_010L);
    flush(200, 600);
    assertThat(meter.flushLatency().p50Micros()).isBetween(595_000L, 605_000L);
    assertThat(meter.flushes()).isEqualTo(100_200);
  }

  @Test
  void latencyIsThatOfOneMinuteAtLeastAndIsForgottenAfterTwo() {
    flush(1, 300);
    now += 59 * SECOND;
    flush(1, 1);
    assertThat(meter.flushLatency().maxMicros()).isGreaterThanOrEqualTo(300_000);
    now += 60 * SECOND;
    assertThat(meter.flushLatency().maxMicros()).isBetween(990L, 1_010L);
    now += 120 * SECOND;
    assertThat(meter.flushLatency()).isEqualTo(NodeMetrics.Latency.NONE);
  }
}
