package io.polarj.backup.archive;

import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.storage.RedoFeed;
import io.polarj.platform.clock.ClockHistory;
import io.polarj.platform.loop.PeriodicTask;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a primary's {@link RedoArchive} in the background. Commits never wait for it. */
public final class RedoArchiver {
  private static final Logger LOG = LoggerFactory.getLogger(RedoArchiver.class);
  private static final Duration FINAL_PASS_LIMIT = Duration.ofSeconds(10);
  private static final int IDLE_INTERVALS = 10;
  private static final long STALL_SECONDS = 10;
  private static final long AUDIT_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final long MERGE_INTERVAL_MINUTES = 10;
  private static final int MAX_STATUS_CHARS = 400;

  private final RedoFeed redo;
  private final ObjectStore store;
  private final RedoArchive archive;
  private final ClusterRecord clusterRecord;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("redo-archiver").factory());
  private final ScheduledExecutorService mergeThread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("redo-merger").factory());
  private volatile String error = "";
  private long recordedLsn;
  private boolean recordFails;
  private int idleIntervals;
  private long auditNanos = System.nanoTime();

  /** The start of the pass in flight, or null. */
  private volatile Long passStartNanos;

  private RedoArchiver(
      RedoFeed redo,
      ObjectStore store,
      RedoArchive archive,
      ClusterRecord clusterRecord,
      Duration interval) {
    this.clusterRecord = clusterRecord;
    this.store = store;
    this.redo = redo;
    this.archive = archive;
    PeriodicTask.start(thread, this::poll, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    PeriodicTask.start(
        mergeThread, this::merge, MERGE_INTERVAL_MINUTES, MERGE_INTERVAL_MINUTES, TimeUnit.MINUTES);
  }

  /**
   * Starts archiving. Call this while the engine still holds all redo. The archiver holds back at
   * most {@code maxHeldBytes} of redo, and closes the store when it stops.
   */
  public static RedoArchiver start(
      RedoFeed redo,
      Supplier<ClockHistory> clock,
      KnownStores known,
      ClusterRecord clusterRecord,
      ObjectStore store,
      long maxHeldBytes,
      Duration interval) {
    RedoArchive archive = new RedoArchive(redo, clock, known, new Repository(store), maxHeldBytes);
    return new RedoArchiver(redo, store, archive, clusterRecord, interval);
  }

  private void poll() {
    if (redo.healthy()
        && (lagBytes() > 0 || !error.isEmpty() || ++idleIntervals >= IDLE_INTERVALS)) {
      idleIntervals = 0;
      catchUp();
    }
  }

  private void merge() {
    try {
      if (error.isEmpty()) {
        archive.mergeSegments();
      }
    } catch (IOException | RuntimeException e) {
      if (!mergeThread.isShutdown()) {
        LOG.warn(
            "merging the segments of the redo archive failed and will be retried: {}",
            e.getMessage());
      }
    }
  }

  private void catchUp() {
    passStartNanos = System.nanoTime();
    try {
      archive.catchUp();
      archive.recordEntry().filter(entry -> entry.lsn() != recordedLsn).ifPresent(this::record);
      if (System.nanoTime() - auditNanos > AUDIT_INTERVAL_NANOS) {
        archive.audit();
        auditNanos = System.nanoTime();
      }
      if (!error.isEmpty()) {
        LOG.info("archiving redo has resumed");
      }
      error = "";
    } catch (IOException | RuntimeException | LinkageError e) {
      // A LinkageError means that the native compression library cannot be loaded.
      String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
      if (error.isEmpty() && !thread.isShutdown()) {
        LOG.error("archiving redo failed and will be retried: {}", reason);
      }
      error = reason;
    } finally {
      passStartNanos = null;
    }
  }

  /** A full data directory must not stop the archive. The older entry remains true. */
  private void record(ClusterRecord.Entry entry) {
    try {
      clusterRecord.put(entry);
      recordedLsn = entry.lsn();
      recordFails = false;
    } catch (IOException e) {
      if (!recordFails) {
        LOG.warn("cannot record the archive's end in the data directory: {}", e.toString());
      }
      recordFails = true;
    }
  }

  /**
   * Why the archive is behind or incomplete. A hanging request counts, although it has no error.
   */
  private Optional<String> problem() {
    if (!error.isEmpty()) {
      return Optional.of(error);
    }
    Long start = passStartNanos;
    long silentSeconds =
        start == null
            ? 0
            : TimeUnit.NANOSECONDS.toSeconds(
                Math.min(System.nanoTime() - start, archive.nanosSinceResponse()));
    if (silentSeconds >= STALL_SECONDS) {
      return store
          .retriedError()
          .or(() ->
              Optional.of(store.location() + " has not responded for " + silentSeconds + " s"));
    }
    return archive.gapEndLsn() == 0
        ? Optional.empty()
        : Optional.of("gap before LSN " + archive.gapEndLsn() + "; create a new backup");
  }

  /** Whether the archive has all durable redo, and no problem to report. */
  public boolean isComplete() {
    return lagBytes() == 0 && problem().isEmpty();
  }

  private long lagBytes() {
    return Math.max(0, redo.durableLsn() - archive.archivedLsn());
  }

  /** The figures for {@code polarj status}. */
  public Map<String, String> details() {
    Map<String, String> details = new TreeMap<>();
    details.put("archived_lsn", String.valueOf(archive.archivedLsn()));
    problem()
        .map(text -> text.substring(0, Math.min(text.length(), MAX_STATUS_CHARS)))
        .ifPresent(text -> details.put("archive_error", text));
    return details;
  }

  /** Archives the rest of a closed engine's log, within a time limit. */
  public void finish() {
    try {
      thread.submit(this::catchUp).get(FINAL_PASS_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      error = e.toString();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!error.isEmpty()) {
      LOG.warn(
          "the redo after LSN {} will be archived at the next start: {}",
          archive.archivedLsn(),
          error);
    }
  }

  public void stop() {
    thread.shutdown();
    mergeThread.shutdownNow();
    archive.detach();
    store.close();
  }
}
