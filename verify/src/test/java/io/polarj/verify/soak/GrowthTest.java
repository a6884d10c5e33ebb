package io.polarj.verify.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GrowthTest {
  private static boolean grows(Metric metric, IntToDoubleFunction sample) {
    return Growth.of(metric, IntStream.range(0, 120).mapToDouble(sample).boxed().toList())
        .exceedsTolerance();
  }

  @Test
  void warmUpCyclesAndSpikesAreNoGrowth() {
    for (Metric metric : Metric.values()) {
      assertThat(grows(metric, i -> 10 * Math.min(i, 30))).isFalse();
      assertThat(grows(metric, i -> 100 + 50 * (i % 3))).isFalse();
      assertThat(grows(metric, i -> i > 115 ? 10_000 : 100)).isFalse();
      assertThat(grows(metric, i -> 500 - i)).isFalse();
    }
  }

  @Test
  void aLeakIsFoundUnderACycleOrAsAStep() {
    for (Metric metric : Metric.values()) {
      assertThat(grows(metric, i -> 100 + 50 * (i % 3) + i)).isTrue();
      assertThat(grows(metric, i -> i < 100 ? 100 : 130)).isTrue();
    }
  }

  @Test
  void slowLeaksAreFound() {
    assertThat(grows(Metric.DESCRIPTORS, i -> 300 + i / 10.0)).isTrue();
    assertThat(grows(Metric.THREADS, i -> 130 + i / 10.0)).isTrue();
    assertThat(grows(Metric.HEAP_MIB, i -> 70 + i / 10.0)).isTrue();
  }
}
