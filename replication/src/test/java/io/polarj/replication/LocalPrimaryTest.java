package io.polarj.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.TransactionEngine;
import io.polarj.replication.replica.LocalPrimaries;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R8 for a replica that shares its process with the primary. */
final class LocalPrimaryTest {
  private final LocalPrimaries primaries = new LocalPrimaries();

  @Test
  void strictReadNeedsNoRequestOnlyIfTheLeasedPrimarysPositionIsApplied(@TempDir Path directory)
      throws Exception {
    ReplicationSettings settings = ReplicationSettings.defaults().withLease(600_000, 20_000, 200);
    try (Cluster cluster = new Cluster(directory, settings)) {
      Accounts.create(cluster.primary(), 1, 0);
      LogPosition applied = cluster.primary().visiblePosition();
      LogPosition ahead = new LogPosition(Long.MAX_VALUE, applied.timeline());
      LogPosition ofOtherHistory = new LogPosition(applied.lsn(), applied.timeline() + 1);
      Cluster.Replica replica = cluster.replica();
      cluster.catchUp(replica);
      replica.node().useLocalPrimaries(primaries);

      assertThat(sendsRequest(replica.engine(), true, applied)).isFalse();
      assertThat(sendsRequest(replica.engine(), false, applied)).isTrue();
      assertThat(sendsRequest(replica.engine(), true, ahead)).isTrue();
      assertThat(sendsRequest(replica.engine(), true, ofOtherHistory)).isTrue();
    }
  }

  private boolean sendsRequest(Engine replica, boolean leaseHeld, LogPosition position) {
    Runnable remove = primaries.add(Cluster.PRIMARY, () -> leaseHeld, () -> position);
    long before = requests(replica);
    TransactionEngine transactions = replica;
    transactions.awaitLatestCommit(Duration.ofNanos(Cluster.LONG_NANOS), () -> {});
    remove.run();
    return requests(replica) > before;
  }

  private static long requests(Engine replica) {
    return replica.status().counters().get("Polarj_replica_position_requests");
  }
}
