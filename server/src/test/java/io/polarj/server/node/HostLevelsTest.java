package io.polarj.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.FormatLevel;
import org.junit.jupiter.api.Test;

final class HostLevelsTest {
  @Test
  void levelRisesAfterSeveralSamplesAndFallsAtOnce() {
    HostLevels levels = new HostLevels(FormatLevel.V0_2);
    for (int i = 0; i < 3; i++) {
      levels.sample(FormatLevel.V0_3);
      assertThat(levels.common()).isEqualTo(FormatLevel.V0_2);
    }
    levels.sample(FormatLevel.V0_3);
    assertThat(levels.common()).isEqualTo(FormatLevel.V0_3);
    levels.sample(FormatLevel.V0_2);
    levels.sample(FormatLevel.V0_3);
    assertThat(levels.common()).isEqualTo(FormatLevel.V0_2);
  }
}
