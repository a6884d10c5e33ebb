package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.fault.FaultyFileSystem;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class HeldRecoveryTest {
  private static final int ROWS = 6000;

  /** A new primary writes no page until its replicas follow it, and its start needs frames. */
  @Test
  void backgroundRecoveryLeavesFramesWhileNoPageMayBeWritten() {
    FaultyFileSystem volume = new FaultyFileSystem();
    PrimaryEngine crashed =
        StoredDatabase.create(volume, EngineConfig.small().withBufferPoolBytes(64 << 20));
    Fixture.createTable(crashed);
    crashed.bounds().flushBound(() -> 0);
    Fixture.run(
        crashed,
        transaction -> {
          for (long id = 0; id < ROWS; id++) {
            Fixture.insert(crashed, transaction, id, id, id + "u".repeat(200));
          }
        });
    crashed.abandon();

    PrimaryEngine engine =
        StoredDatabase.openHeld(volume, EngineConfig.small().withBufferPoolBytes(2 << 20));
    try {
      var pool = engine.kernel().pool();
      await().atMost(Duration.ofMinutes(4)).until(() -> pool.dirtyCount() > pool.frameCount() / 2);
      Fixture.run(engine, transaction -> Fixture.insert(engine, transaction, ROWS, 0L, "new"));
      assertThat(pool.dirtyCount()).isLessThan(pool.frameCount());

      engine.bounds().flushBound(FlushBound.NONE);
      engine.kernel().flushAndCheckpoint();
      assertThat(engine.diagnostics().check()).isEmpty();
    } finally {
      engine.abandon();
    }
  }
}
