package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class RollbackTurnTest {
  private final RollbackTurn turn = new RollbackTurn();

  private int recordsPerStep(int longestRow) {
    return CompletableFuture.supplyAsync(
            () -> turn.step(longestRow, UndoBatch::maxRecords), Thread::startVirtualThread)
        .join();
  }

  @Test
  void oneRollbackAtATimeHasALargeBatch() {
    assertThat(recordsPerStep(100)).isEqualTo(65_536);
    assertThat(turn.<Integer>step(100, _ -> recordsPerStep(100))).isEqualTo(256);
    assertThat(turn.<Integer>step(100, _ -> recordsPerStep(50_000))).isEqualTo(2);
  }

  @Test
  void aRollbackOfLongRowsWaitsForTheTurn() throws InterruptedException {
    CompletableFuture<Integer> step = new CompletableFuture<>();
    Thread waiter = new Thread(() -> step.complete(turn.step(1 << 20, UndoBatch::maxRecords)));
    boolean ranMeanwhile =
        turn.step(
            100,
            _ -> {
              waiter.start();
              await()
                  .atMost(Duration.ofMinutes(2))
                  .until(() -> waiter.getState() == Thread.State.WAITING || step.isDone());
              return step.isDone();
            });
    waiter.join();
    assertThat(ranMeanwhile).isFalse();
    assertThat(step).isCompletedWithValue(65_536);
  }
}
