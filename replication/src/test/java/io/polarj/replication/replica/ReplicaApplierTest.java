package io.polarj.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import io.polarj.replication.OpenFiles;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the applier opens the gate, and how it handles attachments. */
final class ReplicaApplierTest {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  @TempDir Path directory;

  /** Receives the applier's events one at a time, and blocks the applier until each is consumed. */
  private static final class SteppingListener implements ReplicaApplier.Listener {
    private final SynchronousQueue<String> events = new SynchronousQueue<>();
    private final AtomicReference<Runnable> once = new AtomicReference<>(() -> {});

    /** Runs the action during the applier's next report, while it cannot take new work. */
    void meanwhile(Runnable action) {
      once.set(action);
    }

    @Override
    public void applied() {
      once.getAndSet(() -> {}).run();
      report("applied");
    }

    @Override
    public void failed(Throwable error) {
      report(error.toString());
    }

    private void report(String what) {
      try {
        events.offer(what, TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    String next() throws InterruptedException {
      return events.poll(TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  @Test
  void checkpointTakenAfterTheAttachmentDoesNotOpenTheGateBeforeItsTransactionsAreKnown()
      throws Exception {
    long checkpointLsn;
    long durableLsn;
    try (LocalFileSystem files = new LocalFileSystem(directory, false)) {
      PrimaryEngine primary = StoredDatabase.create(files, EngineConfig.small());
      primary.kernel().flushAndCheckpoint();
      checkpointLsn = primary.redo().checkpoint().lsn();
      durableLsn = primary.redo().durableLsn();
      primary.abandon();
    }
    assertThat(durableLsn).as("the record of the transactions").isGreaterThan(checkpointLsn);
    Clock clock = SystemClock.INSTANCE;
    ServingGate gate = new ServingGate(clock);
    long generation = gate.begin(clock.nanoTime() + TIMEOUT_NANOS);
    SteppingListener listener = new SteppingListener();
    try (LocalFileSystem files = new LocalFileSystem(directory, false);
        ReplicaApplier applier =
            new ReplicaApplier(
                DatabaseStorage.onVolume(files),
                EngineConfig.small(),
                1 << 20,
                gate,
                clock,
                listener)) {
      applier.start();
      applier.attached(new Attachment(1, 1, generation, false, checkpointLsn, checkpointLsn));
      assertThat(listener.next()).as("the engine is open").isEqualTo("applied");
      assertThat(listener.next()).as("nothing is announced").isEqualTo("applied");
      assertThat(gate.ready()).isFalse();
      applier.announced(durableLsn, 0, 0);
      assertThat(listener.next()).isEqualTo("applied");
      assertThat(gate.awaitOpen(TIMEOUT_NANOS)).isTrue();
      assertThat(applier.rejoins()).isZero();
    }
  }

  @Test
  void attachmentDiscardsTheRedoThatThePreviousPrimarySent() throws Exception {
    long lsn;
    try (LocalFileSystem files = new LocalFileSystem(directory, false)) {
      PrimaryEngine primary = StoredDatabase.create(files, EngineConfig.small());
      primary.kernel().flushAndCheckpoint(); // Logs the transactions after the checkpoint.
      lsn = primary.redo().durableLsn();
      primary.abandon();
    }
    Clock clock = SystemClock.INSTANCE;
    SteppingListener listener = new SteppingListener();
    try (LocalFileSystem files = new LocalFileSystem(directory, false);
        ReplicaApplier applier =
            new ReplicaApplier(
                DatabaseStorage.onVolume(files),
                EngineConfig.small(),
                1 << 20,
                new ServingGate(clock),
                clock,
                listener)) {
      applier.attached(new Attachment(1, 1, 1, false, lsn, 0));
      applier.start();
      assertThat(listener.next()).as("the engine is open").isEqualTo("applied");
      assertThat(listener.next()).as("nothing is announced").isEqualTo("applied");
      long from = applier.appliedLsn();
      applier.redoCopied(from, new byte[(int) (lsn - from)]); // Unlike the stored redo.
      applier.attached(new Attachment(2, 1, 1, true, lsn, 0));
      assertThat(listener.next()).as("the new attachment").isEqualTo("applied");
      applier.announced(lsn, 0, 0);
      assertThat(listener.next()).isEqualTo("applied");
      assertThat(applier.appliedLsn()).isEqualTo(lsn);
    }
  }

  @Test
  void continuousAttachmentDoesNotHideAnUnprocessedDiscontinuousOne() throws Exception {
    long lsn;
    try (LocalFileSystem files = new LocalFileSystem(directory, false)) {
      PrimaryEngine primary = StoredDatabase.create(files, EngineConfig.small());
      lsn = primary.redo().durableLsn();
      primary.abandon();
    }
    Clock clock = SystemClock.INSTANCE;
    ServingGate gate = new ServingGate(clock);
    long generation = gate.begin(clock.nanoTime() + TIMEOUT_NANOS);
    SteppingListener listener = new SteppingListener();
    try (LocalFileSystem files = new LocalFileSystem(directory, false);
        ReplicaApplier applier =
            new ReplicaApplier(
                DatabaseStorage.onVolume(files),
                EngineConfig.small(),
                1 << 20,
                gate,
                clock,
                listener)) {
      applier.attached(new Attachment(1, 1, generation, false, 0, 0));
      applier.announced(lsn, 0, 0);
      applier.start();
      assertThat(listener.next()).as("the engine is open").isEqualTo("applied");
      assertThat(listener.next()).as("redo is applied").isEqualTo("applied");
      assertThat(gate.awaitOpen(TIMEOUT_NANOS)).isTrue();
      listener.meanwhile(() -> {
        long next = gate.begin(clock.nanoTime() + TIMEOUT_NANOS);
        applier.attached(new Attachment(1, 2, next, false, lsn + 1, 0));
        applier.attached(new Attachment(1, 2, next, true, lsn + 1, 0));
      });
      applier.attached(new Attachment(1, 1, generation, true, 0, 0));
      assertThat(listener.next()).as("the first of three").isEqualTo("applied");
      assertThat(listener.next()).as("the other two").isEqualTo("applied");
      assertThat(applier.instance().engine().ready()).isFalse();
    }
  }

  private interface Check {
    void run(ReplicaApplier applier, ServingGate gate, SteppingListener listener) throws Exception;
  }

  private void withServingApplier(Check check) throws Exception {
    long lsn;
    try (LocalFileSystem files = new LocalFileSystem(directory, false)) {
      PrimaryEngine primary = StoredDatabase.create(files, EngineConfig.small());
      lsn = primary.redo().durableLsn();
      primary.abandon();
    }
    Clock clock = SystemClock.INSTANCE;
    ServingGate gate = new ServingGate(clock);
    long generation = gate.begin(clock.nanoTime() + 100 * TIMEOUT_NANOS);
    SteppingListener listener = new SteppingListener();
    try (LocalFileSystem files = new LocalFileSystem(directory, false);
        ReplicaApplier applier =
            new ReplicaApplier(
                DatabaseStorage.onVolume(files),
                EngineConfig.small(),
                1 << 20,
                gate,
                clock,
                listener)) {
      applier.attached(new Attachment(1, 1, generation, false, 0, 0));
      applier.announced(lsn, 0, 0);
      applier.start();
      assertThat(listener.next()).as("the engine is open").isEqualTo("applied");
      assertThat(listener.next()).as("redo is applied").isEqualTo("applied");
      assertThat(gate.awaitOpen(TIMEOUT_NANOS)).isTrue();
      check.run(applier, gate, listener);
    }
  }

  @Test
  void replicaThatHasMissedRedoRestartsFromTheCheckpoint() throws Exception {
    withServingApplier((applier, gate, listener) -> {
      ReplicaInstance outdated = applier.instance();
      long generation = gate.begin(Long.MAX_VALUE);
      applier.attached(new Attachment(1, 2, generation, false, 0, applier.appliedLsn() + 1));
      assertThat(listener.next()).as("the engine is open").isEqualTo("applied");
      assertThat(listener.next()).as("nothing is announced").isEqualTo("applied");
      assertThat(applier.instance()).isNotSameAs(outdated);
      assertThat(applier.rejoins()).isEqualTo(1);
    });
  }

  @Test
  void failureToApplyRedoEndsAllReadsAtOnce() throws Exception {
    withServingApplier((applier, gate, listener) -> {
      listener.meanwhile(() -> {
        throw new IllegalStateException("broken");
      });
      applier.attached(new Attachment(1, 1, gate.generation(), true, 0, 0));
      assertThat(listener.next()).as("the state is discarded").isEqualTo("applied");
      assertThat(gate.open()).isFalse();
      assertThat(listener.next()).contains("broken");
      assertThat(applier.rejoins()).isEqualTo(1);
    });
  }

  @Test
  void closingWaitsForTheApplierAndTheLastReaderClosesTheFiles() throws Exception {
    withServingApplier((applier, gate, listener) -> {
      ReplicaInstance instance = applier.instance();
      assertThat(instance.acquire()).isTrue();
      CompletableFuture<Thread> applying = new CompletableFuture<>();
      listener.meanwhile(() -> applying.complete(Thread.currentThread()));
      applier.attached(new Attachment(1, 1, gate.generation(), true, 0, 0));
      Thread thread = applying.get();
      Thread closer = Thread.ofPlatform().start(applier::close);
      await().atMost(1, TimeUnit.MINUTES).until(() -> closer.getState() != Thread.State.RUNNABLE);
      assertThat(closer.isAlive()).as("while the applier is in its listener").isTrue();
      assertThat(listener.next()).isEqualTo("applied");
      closer.join();
      assertThat(thread.isAlive()).isFalse();

      assertThat(OpenFiles.below(directory)).isNotEmpty();
      instance.release();
      assertThat(OpenFiles.below(directory)).isEmpty();
    });
  }

  @Test
  void closingEndsAnApplierThatWaitsForRedo() throws Exception {
    withServingApplier((applier, gate, listener) -> {
      CompletableFuture<Thread> applying = new CompletableFuture<>();
      listener.meanwhile(() -> applying.complete(Thread.currentThread()));
      applier.attached(new Attachment(1, 1, gate.generation(), true, 0, 0));
      assertThat(listener.next()).isEqualTo("applied");
      Thread thread = applying.get();
      await().atMost(1, TimeUnit.MINUTES).until(() -> thread.getState() == Thread.State.WAITING);
      applier.close();
      assertThat(thread.isAlive()).isFalse();
    });
  }
}
