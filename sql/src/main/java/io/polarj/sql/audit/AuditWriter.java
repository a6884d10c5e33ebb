package io.polarj.sql.audit;

import io.polarj.platform.loop.PeriodicTask;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.SyncFailedException;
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
  private static final int CLOSING_SYNCS = 2;
  private static final long CLOSE_LIMIT_SECONDS = 3;

  private final AuditLog log;
  private final AuditSink sink;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("audit-writer").factory());
  private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
  private final Deque<byte[]> unwritten = new ArrayDeque<>();

  /** The lines that were written after the last successful sync. */
  private long unsynced;

  /** No record of those lines ended before this time. */
  private String unsyncedSince;

  private int failedSyncs;
  private long periodsSinceSync;

  AuditWriter(AuditLog log, AuditSink sink) {
    this.log = log;
    this.sink = sink;
    this.unsyncedSince = log.time();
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
      String taken = log.time();
      unwritten.addAll(log.take());
      writeTaken();
      if (++periodsSinceSync >= PERIODS_PER_SYNC && unsynced > 0) {
        sink.sync();
        synced(taken);
      }
      if (log.writeFailed(false)) {
        LOG.info("the audit log in {} is being written again", sink);
      }
    } catch (IOException e) {
      // The kernel may have dropped the lines, and then reports the next sync as a success.
      if (e instanceof SyncFailedException && failedSyncs++ == 0) {
        log.syncFailed(unsyncedSince, unsynced);
      }
      if (log.writeFailed(true)) {
        LOG.error(
            "cannot write the audit log in {} ({}); check the free space and the permissions",
            sink,
            e.toString());
      }
    }
  }

  private void synced(String taken) {
    if (failedSyncs > 1) { // The first gap record is itself in doubt, and ends too early.
      log.syncFailed(unsyncedSince, unsynced);
    }
    failedSyncs = 0;
    unsynced = 0;
    unsyncedSince = taken;
    periodsSinceSync = 0;
  }

  private void writeTaken() throws IOException {
    while (!unwritten.isEmpty()) {
      batch.reset();
      int lines = 0;
      for (var next = unwritten.iterator(); next.hasNext() && batch.size() < BATCH_BYTES; lines++) {
        batch.writeBytes(next.next());
      }
      sink.write(batch.toByteArray());
      unsynced += lines;
      for (int i = 0; i < lines; i++) {
        unwritten.remove();
      }
      log.written(lines, batch.size());
    }
  }

  private void finish() {
    flush();
    log.append(log.line("stop"), true);
    // A sync can lead to a gap record, which needs another.
    for (int i = 0; i < CLOSING_SYNCS; i++) {
      periodsSinceSync = PERIODS_PER_SYNC;
      flush();
    }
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
