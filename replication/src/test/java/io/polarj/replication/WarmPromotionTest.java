package io.polarj.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.kernel.WarmStart;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery from a replica's cached pages and redo. */
@Tag("heavy")
final class WarmPromotionTest {
  private static final int ROWS = 2_000;
  private static final ReplicationSettings SETTINGS = Cluster.PATIENT;

  @TempDir Path directory;

  private static long total(Engine engine) {
    Transaction transaction = Cluster.begin(engine);
    try {
      return Accounts.sum(engine, transaction, 0)[0];
    } finally {
      transaction.rollback();
    }
  }

  private static void incrementAll(Engine engine) {
    Accounts.run(
        engine,
        transaction -> {
          for (long id = 1; id <= ROWS; id++) {
            Accounts.add(engine, transaction, id, 1);
          }
        });
  }

  private static Cluster.Replica warmReplica(Cluster cluster) throws Exception {
    Accounts.create(cluster.primary(), ROWS, 1);
    cluster.primary().kernel().flushAndCheckpoint();
    Cluster.Replica replica = cluster.replica();
    cluster.catchUp(replica);
    assertThat(total(replica.engine())).isEqualTo(ROWS);
    return replica;
  }

  private static ConditionFactory await() {
    return Awaitility.await().atMost(Duration.ofMinutes(1));
  }

  /** Recovers from storage alone after a checkpoint has discarded the redo. */
  private static void assertDurableTotal(Cluster cluster, long expected) throws IOException {
    assertThat(total(cluster.primary())).isEqualTo(expected);
    cluster.restartPrimary(false);
    assertThat(total(cluster.primary())).isEqualTo(expected);
    assertThat(cluster.primary().diagnostics().check()).isEmpty();
  }

  @Test
  void cachedPagesAreReusedAndTheirChangesReachStorage() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Cluster.Replica replica = warmReplica(cluster);
      cluster.primary().bounds().flushBound(() -> 0);
      incrementAll(cluster.primary());
      cluster.catchUp(replica);
      WarmStart warm = cluster.promote(replica);
      await().until(warm.pages()::closed);
      BufferPool pool = cluster.primary().kernel().pool();
      assertThat(total(cluster.primary())).isEqualTo(2 * ROWS);
      assertThat(pool.inheritedCount()).isGreaterThan(3);
      assertDurableTotal(cluster, 2 * ROWS);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void laggingReplicaLosesNoCommit(boolean behindTheCheckpoint) throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Cluster.Replica replica = warmReplica(cluster);
      replica.network().close();
      incrementAll(cluster.primary());
      if (behindTheCheckpoint) {
        cluster.skipTimeDuring(cluster.primary().kernel()::flushAndCheckpoint);
      }
      cluster.promote(replica);
      assertDurableTotal(cluster, 2 * ROWS);
    }
  }

  @Test
  void readWaitsForTheNextPrimary() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Cluster.Replica replica = warmReplica(cluster);
      replica.node().waitForLease(Duration.ofDays(1));
      FutureTask<Long> read = new FutureTask<>(() -> total(replica.engine()));
      cluster.restartPrimary(
          true,
          () -> {
            cluster.skipLeases();
            assertThat(replica.node().serving()).isFalse();
            Thread reader = Thread.ofPlatform().start(read);
            await().until(() -> reader.getState() == Thread.State.TIMED_WAITING);
          });
      assertThat(read.get()).isEqualTo(ROWS);
    }
  }
}
