package io.polarj.platform.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.clock.Clock;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class ConnectionFailuresTest implements Clock {
  private long seconds;

  @Override
  public long nanoTime() {
    return TimeUnit.SECONDS.toNanos(seconds);
  }

  @Override
  public long wallMillis() {
    return 0;
  }

  @Test
  void theFirstFailureAndThenOnePerIntervalIsLogged() {
    ConnectionFailures failures = new ConnectionFailures("accept", this);
    assertThat(
            LongStream.range(0, 25)
                .filter(second -> {
                  seconds = second;
                  return failures.report(new IOException("Too many open files"));
                }))
        .containsExactly(0L, 10L, 20L);
  }
}
