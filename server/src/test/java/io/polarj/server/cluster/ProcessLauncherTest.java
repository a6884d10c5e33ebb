package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ProcessLauncherTest {
  @Test
  void theOptimizingCompilerIsOffOnlyWhereLogMembersFarOutnumberTheProcessors() {
    assertThat(ProcessLauncher.compilerOptions(9, 2)).contains("-XX:TieredStopAtLevel=1");
    assertThat(ProcessLauncher.compilerOptions(9, 8)).isEmpty();
    assertThat(ProcessLauncher.compilerOptions(3, 2)).isEmpty();
  }

  @Test
  void largePoolsGetALargerHeapAndG1() {
    assertThat(ProcessLauncher.heapOptions(1L << 30, MemoryPlan.heapForPools(1L << 30)))
        .contains("-Xmx1088m", "-XX:+UseSerialGC");
    assertThat(ProcessLauncher.heapOptions(1L << 30, MemoryPlan.heapForPools(64L << 30)))
        .containsExactly("-Xmx5120m", "-XX:+UseG1GC");
  }
}
