package io.polarj.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ChunkSizeTest {
  @Test
  void chunkSizeGrowsToBoundTheChunkCount() {
    assertThat(ChunkSize.of(1L << 30)).isEqualTo(64L << 20);
    assertThat(ChunkSize.of(64L << 30)).isEqualTo(64L << 20);
    assertThat(ChunkSize.of(100L << 30)).isEqualTo(128L << 20);
    assertThat(ChunkSize.of(1L << 40)).isEqualTo(1L << 30);
    assertThat(ChunkSize.of(100L << 40)).isEqualTo(128L << 30);
  }
}
