package io.polarj.server.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Polling with a deadline. */
@NullMarked
final class RepeatTest {
  @Test
  void pollingFailsAtTheDeadlineUnlessTheConditionHolds() {
    Duration timeout = Duration.ofMinutes(1);
    AtomicLong nanos = new AtomicLong();
    Predicate<String> done = Repeat.within(timeout, nanos::get, String::isEmpty, "no leader");
    nanos.set(timeout.toNanos() - 1);
    assertThat(done.test("pending")).isFalse();
    nanos.incrementAndGet();
    assertThat(done.test("")).isTrue();
    assertThatThrownBy(() -> Repeat.until(() -> "pending", done))
        .isInstanceOf(StartException.class)
        .hasMessage("timed out after 60 s: no leader");
  }
}
