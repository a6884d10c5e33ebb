package io.polarj.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.clock.SystemClock;
import io.polarj.replication.Accounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An open transaction on a replica whose lease has expired. The test takes the link's place. */
class ReaderContinuityTest {
  private static final int LAST = 2_000;
  private static final long LEASE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final ServingGate gate = new ServingGate(SystemClock.INSTANCE);
  private LocalFileSystem files;
  private PrimaryEngine primary;
  private ReplicaApplier applier;
  private Engine replica;
  private Transaction reader;

  @BeforeEach
  void openASnapshotAndCommitPastIt(@TempDir Path directory) throws Exception {
    files = new LocalFileSystem(directory, false);
    primary = StoredDatabase.create(files, EngineConfig.small());
    primary.bounds().purgeHorizon(() -> 0);
    primary.redo().hold(() -> 0);
    Accounts.create(primary, LAST, 1);
    primary.kernel().flushAndCheckpoint();
    applier =
        new ReplicaApplier(
            DatabaseStorage.onVolume(files),
            EngineConfig.small(),
            1 << 20,
            gate,
            SystemClock.INSTANCE,
            new ReplicaApplier.Listener() {
              @Override
              public void applied() {}

              @Override
              public void failed(Throwable error) {
                throw new AssertionError(error);
              }
            });
    applier.start();
    replica = new LeasedEngine(gate, applier, null, applier::close);
    attach(1);
    reader = replica.begin(IsolationLevel.REPEATABLE_READ, true);
    assertThat(Accounts.n(replica, reader, 1)).isOne();

    gate.shut();
    Accounts.run(primary, t -> Accounts.add(primary, t, LAST, 1));
    primary.kernel().flushAndCheckpoint();
  }

  @AfterEach
  void close() throws IOException {
    reader.rollback();
    applier.close();
    primary.abandon();
    files.close();
  }

  @Test
  void itKeepsItsSnapshotUnderANewPrimary() throws Exception {
    attach(2);
    assertThat(Accounts.n(replica, reader, LAST)).isOne();
    assertNewTransactionsSeeTheCommit();
  }

  @Test
  void itFailsIfAPageFromTheFutureWasRead() throws Exception {
    Engine unguarded = applier.instance().engine();
    Accounts.run(unguarded, t -> Accounts.n(unguarded, t, LAST));
    attach(2);
    assertAborted();
  }

  @Test
  void itFailsIfDdlRanMeanwhile() throws Exception {
    primary.createTable(Accounts.definition("other"));
    attach(2);
    assertAborted();
  }

  @Test
  void itFailsAfterAnEviction() throws Exception {
    attach(1);
    assertAborted();
  }

  private void assertAborted() {
    assertThatThrownBy(() -> Accounts.n(replica, reader, 1)).hasMessageContaining("lost its lease");
    assertNewTransactionsSeeTheCommit();
  }

  private void assertNewTransactionsSeeTheCommit() {
    Accounts.run(replica, t -> assertThat(Accounts.n(replica, t, LAST)).isEqualTo(2));
  }

  private void attach(long epoch) throws InterruptedException {
    long lsn = primary.kernel().redo().newestLsn();
    primary.kernel().redo().waitDurable(lsn);
    long generation = gate.begin(SystemClock.INSTANCE.nanoTime() + LEASE_NANOS);
    applier.attached(new Attachment(epoch, 1, generation, false, lsn, 0));
    applier.announced(lsn, lsn, 0);
    assertThat(gate.awaitOpen(LEASE_NANOS)).as(applier::lastError).isTrue();
  }
}
