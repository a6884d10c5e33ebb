package io.polarj.verify.storage.fault;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.sim.SimScheduler;
import io.polarj.verify.storage.history.Violation;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class CompletionsTest {
  @Test
  void violationInACallbackFailsTheRun() {
    SimScheduler scheduler = new SimScheduler(1);
    Completions.whenDone(
        scheduler.newLoop("host", 0),
        CompletableFuture.completedFuture("two owners"),
        (detail, error) -> {
          throw new Violation("one owner per term", detail);
        });
    assertThatThrownBy(() -> scheduler.runUntil(1_000_000_000L)).hasMessageContaining("two owners");
  }
}
