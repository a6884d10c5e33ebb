package io.polarj.sql.audit;

import io.polarj.platform.loop.PeriodicTask;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the records of an {@link AuditLog} to its sink, in order, on its own thread. It retries a
 * failed write indefinitely. The records of a run lie between "start" and "stop", so a missing
 * "stop" shows that some may be lost.
 */
@NullMarked
public final class AuditWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AuditWriter.class);
  private static final long PERIOD_MILLIS = 100;

  /** Syncs are rare, because they compete with commits on a shared disk. */
  private static final int PERIODS_PER_SYNC = 10;

  private static final int BATCH_BYTES = 64 << 10;
  private static final long CLOSE_LIMIT_SECONDS = 3;

  private final AuditLog log;
  private final AuditSink sink;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("audit-writer").factory());
  private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
  private final Deque<byte[]> unwritten = new ArrayDeque<>();
  private boolean unsynced;
  private long periodsSinceSync;

  AuditWriter(AuditLog log, AuditSink sink) {
    this.log = log;
    this.sink = sink;
  }

  public static AuditWriter start(AuditLog log, AuditSink sink) {
    AuditWriter writer = new AuditWriter(log, sink);
    log.append(log.startLine(), true);
    PeriodicTask.start(writer.thread, writer::flush, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    return writer;
  }

  void flush() {
    try {
      writeTaken(); // those of a failed attempt
      unwritten.addAll(log.take());
      writeTaken();
      if (++periodsSinceSync >= PERIODS_PER_SYNC && unsynced) {
        sink.sync();
        unsynced = false;
        periodsSinceSync = 0;
      }
      if (log.writeFailed(false)) {
        LOG.info("the audit log in {} is being written again", sink);
      }
    } catch (IOException e) {
      if (log.writeFailed(true)) {
        LOG.error(
            "cannot write the audit log in {} ({}); check the free space and the permissions",
            sink,
            e.toString());
      }
    }
  }

  private void writeTaken() throws IOException {
    while (!unwritten.isEmpty()) {
      batch.reset();
      int lines = 0;
      for (var next = unwritten.iterator(); next.hasNext() && batch.size() < BATCH_BYTES; lines++) {
        batch.writeBytes(next.next());
      }
      sink.write(batch.toByteArray());
      unsynced = true;
      for (int i = 0; i < lines; i++) {
        unwritten.remove();
      }
      log.written(lines, batch.size());
    }
  }

  private void finish() {
    flush();
    log.append(log.line("stop"), true);
    periodsSinceSync = PERIODS_PER_SYNC;
    flush();
  }

  /** Writes the remaining records, but does not let a hung disk prevent the node's stop. */
  @Override
  public void close() {
    if (thread.isShutdown()) {
      return;
    }
    thread.execute(this::finish);
    thread.shutdown();
    try {
      if (!thread.awaitTermination(CLOSE_LIMIT_SECONDS, TimeUnit.SECONDS)
          || log.pendingBytes() > 0) {
        LOG.error("the audit log in {} may lack its last records: {}", sink, log.status());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
