package io.polarj.replication;

import static io.polarj.replication.Cluster.LONG_NANOS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.page.PageLayout;
import io.polarj.replication.Cluster.Replica;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary and replicas over one directory. Commits stay visible across restarts of any node. */
@Tag("slow")
class ReplicationTest {
  private static final ReplicationSettings SETTINGS = Cluster.PATIENT;

  @TempDir Path directory;

  private static void put(Cluster cluster, long id, long n) {
    Accounts.run(cluster.primary(), t -> Accounts.insert(cluster.primary(), t, id, n, "x"));
  }

  private static Long read(Replica replica, long id) {
    Long[] n = new Long[1];
    Accounts.run(replica.engine(), t -> n[0] = Accounts.n(replica.engine(), t, id));
    return n[0];
  }

  @Test
  void committedRowIsReadOnEveryReplica() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Accounts.create(cluster.primary(), 3, 100);
      Replica first = cluster.replica();
      Replica second = cluster.replica();
      put(cluster, 4, 7);
      for (Replica replica : new Replica[] {first, second}) {
        cluster.catchUp(replica);
        assertThat(read(replica, 4)).isEqualTo(7L);
        assertThat(replica.node().status().primarySqlAddress()).isEqualTo("primary:3306");
        assertThat(replica.engine().status().counters())
            .containsEntry("Polarj_replica_serving", 1L);
      }
      assertThat(cluster.replication().replicas()).hasSize(2);
      assertThat(
              cluster
                  .replication()
                  .awaitReplicas(cluster.primary().bounds().durableCommitLsn(), LONG_NANOS))
          .isTrue();
    }
  }

  @Test
  void writesAndDdlAreRefusedOnAReplica() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Accounts.create(cluster.primary(), 1, 1);
      Engine engine = cluster.replica().engine();
      Transaction transaction = Cluster.begin(engine);
      assertThatThrownBy(() -> Accounts.insert(engine, transaction, 9, 9L, ""))
          .isInstanceOf(EngineException.ReadOnly.class);
      transaction.rollback();
      assertThatThrownBy(() -> engine.createSchema("x"))
          .isInstanceOf(EngineException.ReadOnly.class);
    }
  }

  @Test
  void replicaThatRestartsAttachesFromTheCheckpoint() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Accounts.create(cluster.primary(), 500, 100);
      Replica first = cluster.replica();
      first.close();
      cluster.forget(first);
      put(cluster, 1000, 1);
      cluster.primary().kernel().flushAndCheckpoint();
      put(cluster, 1001, 2);
      Replica second = cluster.replica();
      cluster.catchUp(second);
      assertThat(read(second, 1000)).isEqualTo(1L);
      assertThat(read(second, 1001)).isEqualTo(2L);
    }
  }

  @Test
  void killedReplicaDelaysThePrimaryOnlyForItsLease() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Accounts.create(cluster.primary(), 100, 100);
      Replica dead = cluster.replica();
      Replica alive = cluster.replica();
      dead.kill();
      cluster.forget(dead);
      long deadLsn = dead.node().appliedLsn();
      Accounts.run(
          cluster.primary(),
          t -> {
            for (long id = 2000; id < 2300; id++) {
              Accounts.insert(cluster.primary(), t, id, id, "x".repeat(100));
            }
          });
      put(cluster, 1000, 1);
      cluster.catchUp(alive);
      assertThat(read(alive, 1000)).isEqualTo(1L);
      long lsn = cluster.primary().bounds().durableCommitLsn();
      assertThat(cluster.replication().awaitReplicas(lsn, 0)).isFalse();
      cluster.skipTimeUntil(() -> cluster.replication().replicas().size() < 2);
      assertThat(cluster.replication().awaitReplicas(lsn, LONG_NANOS)).isTrue();
      cluster.primary().kernel().flushAndCheckpoint();
      assertThat(cluster.primary().redo().checkpoint().lsn()).isGreaterThan(deadLsn);
      assertThat(cluster.replication().replicas()).hasSize(1);
    }
  }

  @Test
  void replicasContinueAfterThePrimaryCrashesAndRestarts() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Accounts.create(cluster.primary(), 100, 100);
      Replica replica = cluster.replica();
      Transaction open = Cluster.begin(replica.engine());
      assertThat(Accounts.n(replica.engine(), open, 1)).isEqualTo(100L);
      Transaction unfinished = Cluster.begin(cluster.primary());
      Accounts.add(cluster.primary(), unfinished, 1, 1);
      cluster.restartPrimary(true);
      cluster.primary().diagnostics().awaitRollbackOfLosers();
      put(cluster, 1000, 1);
      cluster.catchUp(replica);
      assertThat(read(replica, 1000)).isEqualTo(1L);
      assertThat(read(replica, 1)).isEqualTo(100L);
      assertThat(Accounts.n(replica.engine(), open, 1000)).isNull();
      open.commit();
      assertThat(replica.node().status().attachments()).isEqualTo(2);
      assertThat(replica.node().status().rejoins()).isZero();
    }
  }

  @Test
  void replicaFollowsTheNextPrimaryWhenTheLogEndedInTheMiddleOfAGroup() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      PrimaryEngine primary = cluster.primary();
      Accounts.create(primary, 3, 100);
      Replica replica = cluster.replica();
      // The log cannot get a third file, so it ends with the second.
      primary.redo().hold(() -> 0);
      Path obstacle = Files.createDirectory(directory.resolve("redo/spare-000000000002"));
      String large = "x".repeat(99_000);
      assertThatThrownBy(
              () -> {
                for (long id = 10; id < 35; id++) {
                  long next = id;
                  Accounts.run(primary, t -> Accounts.insert(primary, t, next, next, large));
                }
              })
          .isInstanceOf(EngineException.StorageFailure.class);
      long announced = primary.redo().durableLsn();
      while (replica.node().status().durableLsn() < announced) {
        Thread.onSpinWait();
      }
      cluster.restartPrimary(true, () -> assertThat(obstacle.toFile().delete()).isTrue());
      assertThat(cluster.primary().redo().recoveredLsn()).isLessThan(announced);
      put(cluster, 1000, 1);
      cluster.catchUp(replica);
      assertThat(replica.node().awaitServing(LONG_NANOS)).isTrue();
      assertThat(read(replica, 1000)).isEqualTo(1L);
    }
  }

  @Test
  void replicaStopsServingWithoutAPrimaryAndResumesWhenItReturns() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Accounts.create(cluster.primary(), 2000, 100);
      Replica replica = cluster.replica();
      Transaction open = Cluster.begin(replica.engine());
      assertThat(Accounts.n(replica.engine(), open, 1)).isEqualTo(100L);
      cluster.restartPrimary(
          false,
          () -> {
            cluster.skipLeases();
            assertThatThrownBy(() -> Cluster.begin(replica.engine()))
                .isInstanceOf(EngineException.NotServing.class)
                .hasMessageContaining("no lease");
            assertThatThrownBy(() -> Accounts.n(replica.engine(), open, 1))
                .isInstanceOf(EngineException.NotServing.class);
          });
      put(cluster, 5000, 1);
      assertThat(replica.node().awaitServing(LONG_NANOS)).isTrue();
      cluster.catchUp(replica);
      assertThat(read(replica, 5000)).isEqualTo(1L);
      open.rollback();
    }
  }

  @Test
  void replicaThatRanOutOfMemoryRestartsFromTheCheckpoint() throws Exception {
    AtomicBoolean failNextRead = new AtomicBoolean();
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Accounts.create(cluster.primary(), 3, 100);
      Replica replica =
          cluster.replicaThatMissesCopies(path -> {
            if (path.startsWith("/redo/") && failNextRead.getAndSet(false)) {
              throw new OutOfMemoryError("while redo is read");
            }
          });
      cluster.catchUp(replica);
      failNextRead.set(true);
      put(cluster, 4, 7);
      cluster.catchUp(replica);
      assertThat(replica.node().awaitServing(LONG_NANOS)).isTrue();
      assertThat(read(replica, 4)).isEqualTo(7L);
      assertThat(replica.node().status().rejoins()).isEqualTo(1);
    }
  }

  @Test
  void aReadThatIsPreemptedWhileItWaitsForAPageReportsThatCause() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      PrimaryEngine primary = cluster.primary();
      Accounts.create(primary, 10_000, 1);
      primary.kernel().flushAndCheckpoint();
      AtomicReference<Runnable> nextRead = new AtomicReference<>(() -> {});
      Thread self = Thread.currentThread();
      Replica replica =
          cluster.replica(_ -> {
            if (Thread.currentThread() == self) {
              nextRead.getAndSet(() -> {}).run();
            }
          });
      Transaction reader = Cluster.begin(replica.engine());
      Table table = Accounts.open(replica.engine(), reader);
      reader.openSnapshot();
      nextRead.set(() -> {
        primary.runDdl(
            new DdlRequest(List.of(), false, null, null, 1, new DdlRequest.ReplicaWait(0, true)),
            () -> {
              primary.truncateTable(Accounts.SCHEMA, Accounts.TABLE, 1);
              return null;
            });
        await()
            .atMost(Duration.ofMinutes(4))
            .until(() -> replica.node().appliedLsn() >= primary.visiblePosition().lsn());
      });
      assertThatThrownBy(
              () -> table.get(reader, table.def().primary(), new Object[] {1L}, ReadMode.SNAPSHOT))
          .isInstanceOf(EngineException.Preempted.class);
      reader.rollback();
    }
  }

  @Test
  void readersOfADroppedTableGetAnErrorAndItsFileWaitsForReplicas() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      PrimaryEngine primary = cluster.primary();
      Accounts.create(primary, 100, 1);
      long id = primary.catalog().table(Accounts.SCHEMA, Accounts.TABLE).id();
      Replica replica = cluster.replica();
      Transaction reader = Cluster.begin(replica.engine());
      Table table = Accounts.open(replica.engine(), reader);
      reader.openSnapshot();
      primary.createTable(Accounts.definition("second"));
      primary.runDdl(
          new DdlRequest(List.of(), false, null, null, 1, new DdlRequest.ReplicaWait(0, true)),
          () -> {
            primary.dropTable(Accounts.SCHEMA, Accounts.TABLE, 1);
            return null;
          });
      primary.diagnostics().purgeNow();
      assertThat(files()).as("the reader's snapshot is older than the drop").contains(file(id));
      cluster.catchUp(replica);
      assertThatThrownBy(
              () -> table.get(reader, table.def().primary(), new Object[] {1L}, ReadMode.SNAPSHOT))
          .isInstanceOf(EngineException.Preempted.class);
      reader.rollback();
      put2(primary);
      cluster.catchUp(replica);
      assertThat(replica.engine().catalog().tables(Accounts.SCHEMA))
          .extracting(def -> def.name())
          .containsExactly("second");
      long lsn = primary.redo().durableLsn();
      assertThat(cluster.replication().awaitReplicas(lsn, LONG_NANOS)).isTrue();
      primary.diagnostics().purgeNow();
      assertThat(files()).doesNotContain(file(id));
    }
  }

  private static void put2(PrimaryEngine primary) {
    Accounts.run(
        primary,
        t ->
            primary
                .openTable(t, Accounts.SCHEMA, "second")
                .insert(t, new Object[] {1L, 1L, new byte[0]}));
  }

  private static String file(long tableId) {
    return "t" + tableId + ".pjt";
  }

  private List<String> files() {
    return Arrays.asList(directory.resolve("data").toFile().list());
  }

  @Test
  void longReaderOfAReplicaKeepsItsSnapshotWhileThePrimaryPurges() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      PrimaryEngine primary = cluster.primary();
      Accounts.create(primary, 300, 10);
      Replica replica = cluster.replica();
      Transaction reader = Cluster.begin(replica.engine());
      assertThat(Accounts.sum(replica.engine(), reader, 0)).containsExactly(3000, 300);
      Random random = new Random(5);
      for (int i = 0; i < 600; i++) {
        Accounts.run(primary, t -> Accounts.add(primary, t, 1 + random.nextInt(300), 1));
        if (i % 100 == 0) {
          primary.diagnostics().purgeNow();
        }
      }
      cluster.catchUp(replica);
      primary.diagnostics().purgeNow();
      assertThat(Accounts.sum(replica.engine(), reader, 0)).containsExactly(3000, 300);
      assertThat(Accounts.sum(replica.engine(), reader, 1)).containsExactly(3000, 300);
      reader.commit();
      Accounts.run(
          replica.engine(),
          t -> assertThat(Accounts.sum(replica.engine(), t, 1)).containsExactly(3600, 300));
    }
  }

  @Test
  void readerThatPurgeDoesNotWaitForGetsAnErrorAndNeverWrongRows() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      PrimaryEngine primary = cluster.primary();
      primary.bounds().purgeHorizon().waitLimit(() -> Optional.of(Duration.ZERO));
      Accounts.create(primary, 100, 10);
      Replica replica = cluster.replica();
      Transaction reader = Cluster.begin(replica.engine());
      reader.openSnapshot();
      Accounts.run(primary, t -> Accounts.add(primary, t, 1, 5));
      put(cluster, 1000, 1);
      cluster.catchUp(replica);
      assertThat(
              cluster.replication().awaitReplicas(primary.bounds().durableCommitLsn(), LONG_NANOS))
          .isTrue();
      primary.diagnostics().purgeNow();
      cluster.catchUp(replica);
      assertThatThrownBy(() -> Accounts.sum(replica.engine(), reader, 0))
          .isInstanceOf(EngineException.SnapshotTooOld.class);
      reader.rollback();
    }
  }

  @Test
  void expiredReplicaIsEvictedOnlyOnceSomethingWaitsForIt() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Accounts.create(cluster.primary(), 1, 1);
      Replica dead = cluster.replica();
      cluster.catchUp(dead);
      dead.kill();
      cluster.forget(dead);
      cluster.skipLeases();
      assertThat(cluster.replication().replicas()).hasSize(1);
      cluster.skipTimeDuring(() -> cluster.primary().createSchema("other"));
      assertThat(cluster.replication().replicas()).isEmpty();
    }
  }

  @Test
  void expiredReplicaIsEvictedOnceLittleRedoFillsThePoolWithChangedPages() throws Exception {
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      PrimaryEngine primary = cluster.primary();
      int rowsPerPage = 16;
      int rows = 2 * rowsPerPage * primary.kernel().pool().frameCount();
      String text = "x".repeat(PageLayout.PAGE_BYTES / rowsPerPage);
      Accounts.create(primary, 0, 0);
      Accounts.run(
          primary,
          t -> LongStream.range(0, rows).forEach(id -> Accounts.insert(primary, t, id, 0L, text)));
      primary.kernel().flushAndCheckpoint();
      await().atMost(1, MINUTES).until(() -> !primary.bounds().statementsAwaitFrames());
      Replica dead = cluster.replica();
      cluster.catchUp(dead);
      dead.kill();
      cluster.forget(dead);
      cluster.skipLeases();
      assertThat(cluster.replication().replicas()).hasSize(1);
      Accounts.run(
          primary,
          t -> {
            for (long id = 0; id < rows; id += rowsPerPage) {
              Accounts.add(primary, t, id, 1);
            }
          });
      assertThat(cluster.replication().replicas()).isEmpty();
    }
  }

  @Test
  void replicaLagsOnlyWhileAnnouncedRedoWaitsToBeApplied() throws Exception {
    Semaphore storage = new Semaphore(1);
    try (Cluster cluster = new Cluster(directory, SETTINGS)) {
      Accounts.create(cluster.primary(), 1, 1);
      Replica replica =
          cluster.replicaThatMissesCopies(_ -> {
            storage.acquireUninterruptibly();
            storage.release();
          });
      storage.acquire();
      put(cluster, 2, 2);
      await().atMost(1, MINUTES).until(replica.engine()::lagging);
      storage.release();
      await().atMost(1, MINUTES).until(() -> !replica.engine().lagging());
    }
  }
}
