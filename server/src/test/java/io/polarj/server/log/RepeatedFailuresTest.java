package io.polarj.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.polarj.platform.clock.Clock;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class RepeatedFailuresTest implements Clock {
  private long nanos;

  @Override
  public long nanoTime() {
    return nanos;
  }

  @Override
  public long wallMillis() {
    return 0;
  }

  @Test
  void aFailingLoopLogsThreeTracesPerIntervalAndHidesNothingElse() {
    LoggerContext logging = new LoggerContext();
    logging.addTurboFilter(new RepeatedFailures(this));
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    Logger log = logging.getLogger("library");
    log.addAppender(lines);

    for (int i = 0; i < 100; i++) {
      log.error("list {}", i, new IOException("Too many open files"));
    }
    log.error("list {}", "another kind", new IllegalStateException());
    log.error("read", new IOException());
    log.error("list {}", "no trace");
    nanos += TimeUnit.SECONDS.toNanos(10);
    log.error("list {}", "later", new IOException());

    assertThat(lines.list)
        .map(ILoggingEvent::getFormattedMessage)
        .containsExactly(
            "list 0",
            "list 1",
            "list 2",
            "this failure repeats, and is omitted for up to 10 s: java.io.IOException: Too many open files",
            "list another kind",
            "read",
            "list no trace",
            "list later");
  }
}
