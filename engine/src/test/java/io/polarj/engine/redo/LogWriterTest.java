package io.polarj.engine.redo;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.fault.FaultyFileSystem.HeldWrite;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class LogWriterTest {
  private static final Executor NEW_THREAD = task -> Thread.ofPlatform().daemon().start(task);

  /** With group commit, a committing thread may be writing from the log's memory. */
  @Test
  void closeWaitsForTheWriteOfAnotherThread() throws Exception {
    FaultyFileSystem volume = new FaultyFileSystem();
    CompletableFuture<Void> writing = new CompletableFuture<>();
    CompletableFuture<Void> resume = new CompletableFuture<>();
    volume.observe((path, _, _) -> {
      if (path.equals(RedoFormat.fileName(0))) {
        writing.complete(null);
        resume.join();
      }
    });
    try (LogAppender files =
        new FileLog(volume, 256 << 10).append(1, RedoFormat.FIRST_LSN, new byte[0])) {
      LogWriter log = new LogWriter(files, 4 << 20);
      CompletableFuture<Void> commit = CompletableFuture.runAsync(() -> commit(log), NEW_THREAD);
      writing.get(60, SECONDS);
      log.fail(new IllegalStateException("the engine was stopped"));
      CompletableFuture<Void> close = CompletableFuture.runAsync(log::close, NEW_THREAD);
      try {
        assertThatThrownBy(() -> close.get(300, MILLISECONDS)).isInstanceOf(TimeoutException.class);
      } finally {
        resume.complete(null);
      }
      close.get(60, SECONDS);
      commit.exceptionally(_ -> null).get(60, SECONDS); // It fails if it was not the writer.
      assertThat(log.durableLsn()).isEqualTo(log.newestLsn());
    }
  }

  @Test
  void theWriterBeginsAnAsynchronousWriteForTheCommitsThatArrivedMeanwhile() throws Exception {
    FaultyFileSystem volume = new FaultyFileSystem();
    BlockingQueue<HeldWrite> held = new LinkedBlockingQueue<>();
    volume.holdAsyncWrites(held::add);
    Semaphore blockingWrites = new Semaphore(0);
    volume.observe((path, _, _) -> {
      if (path.equals(RedoFormat.fileName(0))) {
        blockingWrites.acquireUninterruptibly();
      }
    });
    try (LogAppender files =
            new FileLog(volume, 256 << 10).append(1, RedoFormat.FIRST_LSN, new byte[0]);
        LogWriter log = new LogWriter(files, 4 << 20)) {
      Thread first = startCommit(log);
      await().atMost(1, MINUTES).until(blockingWrites::hasQueuedThreads);
      Thread second = parkedCommit(log);
      blockingWrites.release(Integer.MAX_VALUE);
      first.join();
      Thread third = parkedCommit(log);
      await().atMost(1, MINUTES).until(() -> !held.isEmpty());
      held.remove().finish().completed(null);
      second.join();
      // If another thread held the writer's lock just then, that one or the waiter writes.
      await().atMost(1, MINUTES).until(() -> !held.isEmpty() || !third.isAlive());
      held.forEach(write -> write.finish().completed(null));
      third.join();
      assertThat(log.durableLsn()).isEqualTo(log.newestLsn());
    }
  }

  private static Thread startCommit(LogWriter log) {
    return Thread.ofPlatform().daemon().start(() -> commit(log));
  }

  private static Thread parkedCommit(LogWriter log) {
    Thread thread = startCommit(log);
    await().atMost(1, MINUTES).until(() -> LockSupport.getBlocker(thread) == log);
    return thread;
  }

  private static void commit(LogWriter log) {
    byte[] group = new byte[64];
    RedoGroup.seal(group, group.length);
    long position = log.reserve(group.length);
    log.publish(position, group, group.length);
    log.waitDurable(RedoFormat.lsn(position + group.length));
  }
}
