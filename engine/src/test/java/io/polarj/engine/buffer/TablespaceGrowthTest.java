package io.polarj.engine.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TablespaceGrowthTest {
  @Test
  void aTebibyteTakesFewStepsThatWasteLittle() {
    int steps = 0;
    for (long bytes = 0; bytes < 1L << 40; steps++) {
      long step = Tablespace.stepBytes(Tablespaces.FIRST_TABLE, bytes);
      assertThat(step).isLessThanOrEqualTo(Math.max(8 << 20, bytes / 50));
      bytes += step;
    }
    assertThat(steps).isBetween(1024, 1500);
  }
}
