package io.polarj.server.node;

import static io.polarj.server.node.CommitStall.LIMIT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CommitStallTest {
  @Test
  void onlyRedoThatStaysUndurableIsAStall() {
    CommitStall stall = new CommitStall();
    assertThat(stall.sample(10, 10, 0)).isFalse();
    assertThat(stall.sample(20, 10, 10 * LIMIT_NANOS)).as("idle until now").isFalse();
    assertThat(stall.sample(30, 20, 20 * LIMIT_NANOS)).as("busy").isFalse();
    assertThat(stall.sample(40, 25, 21 * LIMIT_NANOS + 1)).isTrue();
    assertThat(stall.sample(40, 30, 22 * LIMIT_NANOS)).isFalse();
  }
}
