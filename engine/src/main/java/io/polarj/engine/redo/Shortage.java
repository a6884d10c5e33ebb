package io.polarj.engine.redo;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import java.util.EnumMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the volume, or the disks below it, have no room for what the engine has to write. That is
 * a state which ends: whoever meets it keeps what it has and tries again after {@link
 * #PAUSE_MILLIS}, until there is room or the engine is closed. Statements that would write more are
 * refused meanwhile, before they hold anything ({@code Kernel.awaitRoom}). Any thread.
 */
public final class Shortage {
  public static final long PAUSE_MILLIS = 200;

  /** A full volume lacks room for each next redo file for a moment: that is told now and then. */
  private static final long TELL_NANOS = 60_000_000_000L;

  private static final Logger LOG = LoggerFactory.getLogger(Shortage.class);

  /** What has to be written whatever statements do. */
  public enum Of {
    NEXT_REDO_FILE("the next redo file"),
    REDO("redo"),
    PAGES("changed pages"),
    CHECKPOINT("the checkpoint");

    private final String words;

    Of(String words) {
      this.words = words;
    }
  }

  private final Map<Of, String> lacking = new EnumMap<>(Of.class);
  private volatile String message;
  private volatile boolean closing;
  private volatile long sinceNanos;
  private long toldNanos = System.nanoTime() - TELL_NANOS;

  /**
   * Notes what a write failed of. True: it is to be tried again, the same bytes at the same place.
   * False: the error is another one, or nobody will wait any more.
   */
  public synchronized boolean bears(Of what, Throwable error) {
    String cause = outOfSpaceMessage(error);
    if (cause == null || closing) {
      return false;
    }
    if (lacking.isEmpty()) {
      sinceNanos = System.nanoTime();
    }
    if (lacking.put(what, cause) == null) {
      update();
    }
    if (System.nanoTime() - toldNanos >= TELL_NANOS) {
      toldNanos = System.nanoTime();
      LOG.error(
          "no space for {}: {}. Statements that write wait, or are refused, until there"
              + " is. Drop or truncate tables, make the volume larger (polarj pfs growfs),"
              + " remove snapshots, or add disks",
          what.words,
          cause);
    }
    return true;
  }

  /**
   * The file system's message if the error is ENOSPC, and otherwise null. Only the outermost file
   * system error counts: a mount that has ended stays so, whatever the cause.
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
    Map.Entry<Of, String> first = lacking.entrySet().stream().findFirst().orElse(null);
    message =
        first == null ? null : "no space for " + first.getKey().words + ": " + first.getValue();
  }

  /** It was written. */
  public void ended(Of what) {
    if (message != null) {
      end(what);
    }
  }

  private synchronized void end(Of what) {
    if (lacking.remove(what) != null) {
      update();
      LOG.info("space for {} is available again", what.words);
    }
  }

  public synchronized boolean of(Of what) {
    return lacking.containsKey(what);
  }

  /** What there is no room for and why, or null. */
  public String message() {
    return message;
  }

  /** For how long the current shortage has lasted without interruption. */
  public long ageNanos() {
    return System.nanoTime() - sinceNanos;
  }

  public boolean closing() {
    return closing;
  }

  /** From now on a write that finds no room has failed: the engine is being closed. */
  public synchronized void close() {
    closing = true;
  }
}
