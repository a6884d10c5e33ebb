package io.polarj.pfs.mount;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.mount.RemoteVolume.NewVolume;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewVolumeTest {
  @ParameterizedTest
  @ValueSource(longs = {128L << 20, 4L << 30, 1L << 40})
  void usesSmallBlocksByDefault(long bytes) {
    assertThat(new NewVolume(bytes, 64 << 20, 3, 0, 0).format(bytes).blockBytes())
        .isEqualTo(64 << 10);
    assertThat(new NewVolume(bytes, 64 << 20, 3, 1 << 20, 0).format(bytes).blockBytes())
        .isEqualTo(1 << 20);
  }
}
