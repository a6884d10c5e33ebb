package io.polarj.platform.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.clock.ClockPeriod.Origin;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class ClockHistoryTest {
  private static final long HOUR = 3_600_000_000L;

  /** The clock shows the hours 100 to 110, 10 to 11, 111 to 120, and after downtime 130 to 140. */
  private static final ClockHistory HISTORY =
      new ClockHistory(
          List.of(
              period(Origin.START, 100, 110, 0),
              period(Origin.STEP, 110, 111, -100),
              period(Origin.STEP, 111, 120, 0),
              period(Origin.START, 120, 130, 10)));

  private static ClockPeriod period(Origin origin, long first, long last, long offset) {
    return new ClockPeriod(origin, first, first * HOUR, last * HOUR - 1, offset * HOUR);
  }

  @Test
  void aTimeFromAClockThatWasBehindIsNotBeforeAnEarlierMoment() {
    long behind = 10 * HOUR + 1;
    assertThat(HISTORY.cameBefore(behind, 105 * HOUR)).isFalse();
    assertThat(HISTORY.cameBefore(104 * HOUR, 105 * HOUR)).isTrue();
    for (long later : new long[] {115, 125, 135, 999}) {
      assertThat(HISTORY.cameBefore(behind, later * HOUR)).isTrue();
      assertThat(HISTORY.cameBefore(later * HOUR, later * HOUR)).isFalse();
    }
  }

  @Test
  void onlyATimeThatARunningClockLeftOutIsSkippedByAStep() {
    assertThat(HISTORY.isSkippedByStep(50 * HOUR)).isTrue();
    assertThat(HISTORY.isSkippedByStep(105 * HOUR)).isFalse();
    assertThat(HISTORY.isSkippedByStep(125 * HOUR)).isFalse();
  }
}
