package io.polarj.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
final class MemoryLimitTest {
  @ParameterizedTest
  @CsvSource({"1, 128M, 64M", "4, 512M, 256M", "16, 4096M, 2048M", "64, 20480M, 10240M"})
  void thePoolsFollowTheLimit(long gib, String primary, String replica) {
    MemoryLimit limit = new MemoryLimit(gib << 30);
    assertThat(limit.defaultText(DatabaseKeys.BUFFER_POOL_SIZE)).contains(primary);
    assertThat(limit.defaultText(DatabaseKeys.REPLICA_BUFFER_POOL_SIZE)).contains(replica);
    assertThat(limit.defaultText(VolumeKeys.VOLUME_SIZE)).isEmpty();
  }
}
