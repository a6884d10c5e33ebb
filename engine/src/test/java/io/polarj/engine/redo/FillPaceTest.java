package io.polarj.engine.redo;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class FillPaceTest {
  private static final long MIB = 1 << 20;
  private static final long START = 640 * MIB;

  private final FillPace pace = new FillPace(START, START);

  @Test
  void idleLogIsNoReasonToWait() {
    assertThat(pace.next(8 * MIB, START)).isEqualTo(FillPace.FULL_SPEED);
    assertThat(pace.next(9 * MIB, START + 1)).isEqualTo(FillPace.SLOW);
    assertThat(pace.next(10 * MIB, START + 1)).isEqualTo(FillPace.FULL_SPEED);
  }

  @Test
  void zerosStayTwiceAsFarAheadAsTheWriter() {
    assertThat(pace.next(8 * MIB, START + 3 * MIB)).isEqualTo(FillPace.SLOW);
    assertThat(pace.next(8 * MIB, START + 4 * MIB)).isEqualTo(FillPace.FULL_SPEED);
  }
}
