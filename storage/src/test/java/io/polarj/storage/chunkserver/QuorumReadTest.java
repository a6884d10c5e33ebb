package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.Status;
import org.junit.jupiter.api.Test;

/** Reads without a lease, in virtual time. */
final class QuorumReadTest {
  private static final int BUNDLE_MICROS = 50_000;

  @Test
  void heartbeatsForAReadAreNotDelayedForBatching() {
    VirtualCluster cluster =
        new VirtualCluster(builder -> {
          builder.bundleMicros = BUNDLE_MICROS;
          builder.raft = VirtualCluster.SHORT_LOG.with(raft -> raft.leaseReads = false);
        });
    byte[] page = VirtualCluster.page(1, 4096);
    cluster.write(0, page);
    for (int i = 0; i < 10; i++) { // some reads come right after a delayed routine heartbeat
      assertThat(cluster.read(0, 4096, SECOND / 1000).status()).isEqualTo(Status.OK);
      cluster.loop.advance(SECOND / 25);
    }
    assertThat(cluster.read(0, 4096, SECOND / 1000).payload()).isEqualTo(page);
  }
}
