package io.polarj.bench.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.storage.DisturbedNetwork.Disturbance;
import io.polarj.storage.raft.RaftSettings;
import org.junit.jupiter.api.Test;

/** Runs in virtual time, so the results are the same on every machine. */
class VirtualStackTest {
  private static final long MILLI = 1_000_000L;

  /**
   * Entries that overtake a delayed one fall outside a narrow window. If the follower requested
   * them again only at the next heartbeat, the chunk would stall and no write would complete.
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

  /** A delayed message blocks its connection, so new entries must use the others. */
  @Test
  void newMessagesAvoidAStalledConnection() {
    Disturbance late = new Disturbance(4, 10, 5 * MILLI, false, false);
    VirtualStack stack = new VirtualStack(late, RaftSettings.DEFAULT);
    long writes = stack.write(8, 20 * MILLI, 50 * MILLI).getTotalCount();
    assertThat(writes).as("of 5,900 without delays").isGreaterThan(4_600);
  }
}
