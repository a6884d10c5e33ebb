package io.polarj.storage.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class LaneWindowTest {
  private final LaneWindow window = new LaneWindow();

  private int afterWritesOf(long millis, boolean awaited) {
    for (int i = 0; i < 1000; i++) {
      window.committed(64 << 10, millis * 1_000_000, awaited);
    }
    return window.bytes();
  }

  @Test
  void queueingOnQuickDisksNarrowsTheWindowToOneBlock() {
    assertThat(afterWritesOf(1, false)).isEqualTo(128 << 10);
    assertThat(afterWritesOf(3, true)).isEqualTo(64 << 10);
  }

  @Test
  void distanceWidensTheWindowAndQueueingNarrowsIt() {
    assertThat(afterWritesOf(5, false)).isEqualTo(128 << 10);
    assertThat(afterWritesOf(6, true)).isEqualTo(1 << 20);
    assertThat(afterWritesOf(11, true)).isEqualTo(128 << 10);
  }
}
