package io.polarj.sql.session.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class CpuMeterTest {
  private long cpu;
  private long now;
  private int readings;
  private final CpuMeter meter =
      new CpuMeter(
          () -> {
            readings++;
            return cpu;
          },
          0);

  private long run(long activeNanos, long cpuNanos) {
    meter.begin(now);
    now += activeNanos;
    cpu += cpuNanos;
    return meter.end(now, activeNanos);
  }

  @Test
  void shortStatementsShareOneSystemCall() {
    for (int i = 0; i < 10_000; i++) {
      assertThat(run(10_000, 10_000)).isEqualTo(10_000);
    }
    assertThat(readings).isEqualTo(1 + 10_000 / 50);
  }

  @Test
  void longStatementIsChargedOnlyItsOwnWork() {
    run(100_000, 100_000);
    assertThat(run(1_000_000_000, 3_000_000)).isEqualTo(3_000_000);

    now += 2 * CpuMeter.MAX_PAUSE_NANOS;
    cpu += CpuMeter.MAX_PAUSE_NANOS;
    assertThat(run(1_000_000_000, 0)).isZero();
  }
}
