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
}
