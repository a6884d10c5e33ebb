package io.polarj.storage.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.TcpSettings;
import io.polarj.storage.raft.RaftSettings;
import org.junit.jupiter.api.Test;

final class ReturningPeerTest {
  /**
   * Leaders reconnect to a stopped node with back-off, which must stay below the election timeout.
   */
  @Test
  void leadersReconnectBeforeItsElectionTimeout() {
    assertThat(TcpSettings.forCluster(1).maxBackoffMillis())
        .isLessThan(RaftSettings.DEFAULT.electionMinMillis());
  }
}
