package io.polarj.platform.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class UninterruptibleTest {
  @Test
  void anInterruptNeitherEndsTheWaitNorIsLost() {
    Semaphore steps = new Semaphore(3);
    Thread.currentThread().interrupt();
    Uninterruptible.waitWhile(() -> steps.availablePermits() > 0, steps::acquire);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(steps.availablePermits()).isZero();
  }
}
