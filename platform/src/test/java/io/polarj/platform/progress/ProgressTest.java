package io.polarj.platform.progress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.clock.Clock;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {
  private final List<String> lines = new ArrayList<>();
  private long seconds;
  private final Clock clock =
      new Clock() {
        @Override
        public long nanoTime() {
          return seconds * 1_000_000_000;
        }

        @Override
        public long wallMillis() {
          return 0;
        }
      };

  @Test
  void reportsTheTimeLeftOncePerInterval() {
    Progress progress = new Progress("copying", 100L << 40, lines::add, clock);
    for (seconds = 1; seconds <= 12; seconds++) {
      progress.advance(2L << 30);
    }
    seconds = 270;
    progress.advance((75L << 40) - progress.doneBytes());
    assertThat(lines)
        .containsExactly(
            "copying: 10 GiB of 102400 GiB (0%), 14 h 13 min left",
            "copying: 20 GiB of 102400 GiB (0%), 14 h 13 min left",
            "copying: 76800 GiB of 102400 GiB (75%), 1 min 30 s left");
  }

  @Test
  void givesNoEstimateWithoutARateOrBeyondTheTotal() {
    Progress progress = new Progress("copying", 10, lines::add, clock);
    seconds = 5;
    progress.advance(0);
    seconds = 10;
    progress.advance(11);
    assertThat(lines).containsExactly("copying: 0 B in 5 s", "copying: 11 B in 10 s");
  }

  @Test
  void terminalLineIsErasedAtTheEnd() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Progress progress =
        new Progress("x", 4, ProgressDisplay.terminal(new PrintStream(out, false, UTF_8)), clock);
    seconds = 1;
    progress.advance(1);
    progress.close();
    seconds = 9;
    progress.advance(1);
    assertThat(out.toString(UTF_8)).isEqualTo("x: 1 B of 4 B (25%), 3 s left\033[K\r\033[K\r");
  }
}
