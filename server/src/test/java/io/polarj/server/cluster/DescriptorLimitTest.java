package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DescriptorLimitTest {
  @Test
  void theLimitMustCoverTheClientsAndLoginsOfEachNodeInTheProcess() {
    assertThat(DescriptorLimit.warning(5120, 512, 1)).isEmpty();
    assertThat(DescriptorLimit.warning(5120, 512, 2).orElseThrow())
        .contains("max.connections = 512", "9216 open files", "limit is 5120", "ulimit -n");
    assertThat(DescriptorLimit.warning(65_536, 10_000, 2)).isEmpty();
    assertThat(DescriptorLimit.warning(65_536, Integer.MAX_VALUE, 1)).isPresent();
  }
}
