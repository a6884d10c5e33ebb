package io.polarj.engine.redo;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import java.util.EnumMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the volume, or the disks under it, have no space for the engine's writes. The
 * state is temporary: a writer keeps its data and retries after {@link #PAUSE_MILLIS}, until there
 * is space or the engine is closed. Meanwhile new statements are refused before they hold any page
 * ({@code WriteThrottle.awaitSpaceToBegin}). Thread-safe.
 */
public final class OutOfSpaceState {
  public static final long PAUSE_MILLIS = 200;

  /**
   * On a full volume, each new redo file is briefly refused, so the log message is rate-limited.
   */
  private static final long LOG_INTERVAL_NANOS = 60_000_000_000L;

  private static final Logger LOG = LoggerFactory.getLogger(OutOfSpaceState.class);

  /** The writes that cannot be avoided by refusing statements. */
  public enum WriteKind {
    NEXT_REDO_FILE("the next redo file"),
    REDO("redo"),
    EMERGENCY_REDO("redo beyond the disks' emergency blocks"),
    PAGES("changed pages"),
    CHECKPOINT("the checkpoint"),
    LOG_NODES("redo on the log nodes"),
    PAGE_SERVERS("pages on the page servers");

    private final String description;

    WriteKind(String description) {
      this.description = description;
    }
  }

  private final Map<WriteKind, String> refusals = new EnumMap<>(WriteKind.class);
  private volatile String message;
  private volatile boolean closing;
  private volatile long sinceNanos;
  private long loggedNanos = System.nanoTime() - LOG_INTERVAL_NANOS;

  /**
   * Records a failed write. Returns true if it must be retried with the same bytes at the same
   * offset, and false if the error is not ENOSPC or the engine is closing.
   */
  public synchronized boolean recordIfRetryable(WriteKind kind, Throwable error) {
    String cause = outOfSpaceMessage(error);
    if (cause == null || closing) {
      return false;
    }
    if (refusals.isEmpty()) {
      sinceNanos = System.nanoTime();
    }
    if (refusals.put(kind, cause) == null) {
      update();
    }
    if (System.nanoTime() - loggedNanos >= LOG_INTERVAL_NANOS) {
      loggedNanos = System.nanoTime();
      LOG.error(
          "no space for {}: {}. Writes wait or fail until space is available."
              + " Drop or truncate tables, remove snapshots, or add disks",
          kind.description,
          cause);
    }
    return true;
  }

  /**
   * Records that new work must wait, although no write has failed. {@code cause} names the remedy.
   */
  public synchronized void refuse(WriteKind kind, String cause) {
    if (refusals.isEmpty()) {
      sinceNanos = System.nanoTime();
    }
    if (refusals.put(kind, cause) == null) {
      update();
      LOG.warn("no space for {}: {}", kind.description, cause);
    }
  }

  /**
   * The file system's message if the error is ENOSPC, and otherwise null. Only the outermost file
   * system error counts, because a failed mount stays failed whatever the cause.
   */
  public static String outOfSpaceMessage(Throwable error) {
    for (Throwable e = error; e != null; e = e.getCause()) {
      if (e instanceof PfsException failed) {
        return failed.errno() == Errno.ENOSPC ? failed.getMessage() : null;
      }
    }
    return null;
  }

  private void update() {
    Map.Entry<WriteKind, String> first = refusals.entrySet().stream().findFirst().orElse(null);
    message =
        first == null
            ? null
            : "no space for " + first.getKey().description + ": " + first.getValue();
  }

  /** Records that a write of this kind has succeeded. */
  public void ended(WriteKind kind) {
    if (message != null) {
      end(kind);
    }
  }

  private synchronized void end(WriteKind kind) {
    if (refusals.remove(kind) != null) {
      update();
      LOG.info("space for {} is available again", kind.description);
    }
  }

  public synchronized boolean isRefused(WriteKind kind) {
    return refusals.containsKey(kind);
  }

  /** Whether a write into existing files is refused, as on full disks under a snapshot. */
  public synchronized boolean refusesOverwrites() {
    return isRefused(WriteKind.REDO)
        || isRefused(WriteKind.EMERGENCY_REDO)
        || isRefused(WriteKind.PAGES)
        || isRefused(WriteKind.CHECKPOINT);
  }

  /** Which write was refused and why, or null if there is space. */
  public String message() {
    return message;
  }

  /** How long the engine has been out of space without interruption. */
  public long ageNanos() {
    return System.nanoTime() - sinceNanos;
  }

  public boolean closing() {
    return closing;
  }

  /** From now on ENOSPC is a final error, because the engine is closing. */
  public synchronized void close() {
    closing = true;
  }
}
