package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class RestartBackoffTest {
  private static final long HOUR = 3_600_000;
  private final RestartBackoff backoff = new RestartBackoff();

  @Test
  void longRunningRoleRestartsImmediately() {
    assertThat(after(HOUR, HOUR, HOUR)).containsExactly(0, 0, 0);
  }

  @Test
  void crashLoopBacksOffUntilTheRoleStaysUp() {
    assertThat(after(HOUR, 50, 50, 50, 50, 50, 50, 50, HOUR, 50))
        .containsExactly(0, 1_000, 2_000, 4_000, 8_000, 16_000, 30_000, 30_000, 0, 1_000);
  }

  private long[] after(long... uptimes) {
    return LongStream.of(uptimes).map(backoff::millisAfter).toArray();
  }
}
