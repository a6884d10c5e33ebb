package io.polarj.bench.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.storage.DisturbedNetwork.Disturbance;
import io.polarj.storage.raft.RaftSettings;
import org.junit.jupiter.api.Test;

/** In virtual time, so the same figures come on every machine. */
class VirtualStackTest {
  private static final long MILLI = 1_000_000L;

  /**
   * What overtakes a late entry comes too early for a narrow window. A follower that asked for it
   * with the next heartbeat only held the chunk up for so long, and nothing ended here.
   */
  @Test
  void lateMessagesDoNotStopAChunk() {
    RaftSettings narrow =
        RaftSettings.DEFAULT.with(builder -> {
          builder.window = 256;
          builder.acceptWindow = 1024;
        });
    VirtualStack stack = new VirtualStack(new Disturbance(1, 10, 5 * MILLI, true, true), narrow);
    assertThat(stack.write(32, 20 * MILLI, 50 * MILLI).getTotalCount()).isGreaterThan(1000);
  }

  /** What is late holds up all that is sent behind it; new entries have other ways to go. */
  @Test
  void newMessagesKeepOffAConnectionThatIsHeldUp() {
    Disturbance late = new Disturbance(4, 10, 5 * MILLI, false, false);
    VirtualStack stack = new VirtualStack(late, RaftSettings.DEFAULT);
    long writes = stack.write(8, 20 * MILLI, 50 * MILLI).getTotalCount();
    assertThat(writes).as("of 5,900 if nothing were late").isGreaterThan(4_600);
  }
}
