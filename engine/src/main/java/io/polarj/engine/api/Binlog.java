package io.polarj.engine.api;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The binary log: the committed changes in MySQL's format, in files that are the same on all nodes.
 * Readers see only durable transactions. The default methods describe a log that is off.
 * Thread-safe.
 */
public interface Binlog {
  Binlog OFF = new Binlog() {};

  /** Whether changes must be logged, with {@link Transaction#logRow} and {@link #logDdl}. */
  default boolean enabled() {
    return false;
  }

  /** Oldest first. Empty if the log is off. */
  default List<BinlogFile> files() {
    return List.of();
  }

  /** Like {@link #files}, but a replica without a lease returns those that it last saw. */
  default List<BinlogFile> knownFiles() {
    return enabled() ? files() : List.of();
  }

  /** The current state of a file, or null if there is none with that number. */
  default BinlogFile file(long number) {
    return null;
  }

  /**
   * Waits until the log has the commits that a transaction's snapshot sees, and returns the file up
   * to the last of them. Without a transaction, waits for all commits that this node knows of.
   * Returns null if the log is off. Throws {@code BinlogUnavailable} at the timeout.
   */
  default BinlogFile awaitPosition(Transaction snapshot, Duration timeout, Runnable cancelCheck) {
    return null;
  }

  /** Like {@link #awaitPosition}, for the commits up to an LSN. */
  @Internal
  default BinlogFile awaitPositionAt(long lsn, Duration timeout, Runnable cancelCheck) {
    return null;
  }

  /** Where a transaction of the file begins, or -1 if the file has been removed. */
  default long offsetOf(BinlogFile file, long transaction) {
    return -1;
  }

  /**
   * Some of the bytes from an offset below the file's size on, or null if the file has been
   * removed.
   */
  default byte[] read(BinlogFile file, long offset) {
    return null;
  }

  /**
   * Runs DDL, and commits the event atomically with its first change of the catalog. Within another
   * call, the outer event takes precedence.
   */
  default void logDdl(Supplier<BinlogEvent> event, Runnable ddl) {
    ddl.run();
  }

  /** Closes the newest file and begins another. */
  default void rotate() {
    throw ReadOnlyEngine.refused();
  }

  /** Removes the files with lower numbers, but never the newest. */
  default void purgeBefore(long number) {
    throw ReadOnlyEngine.refused();
  }

  /** Removes all files, and begins again with file 1 and a new source. */
  default void reset() {
    throw ReadOnlyEngine.refused();
  }
}
