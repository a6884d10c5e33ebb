package io.polarj.engine.redo;

import io.polarj.engine.background.BackgroundThreads;
import java.io.IOException;
import java.util.Optional;

/**
 * The writing end of a {@link LogStore}, which a {@link LogWriter} feeds. A write either completes
 * within {@link #append}, or stays in flight and completes on another thread. Thread-safe, except
 * that one thread appends at a time.
 */
public interface LogAppender extends AutoCloseable {
  /** The background threads of the node. The appender fails the node if it loses the log. */
  BackgroundThreads threads();

  /** The out-of-space state of the whole engine. */
  OutOfSpaceState outOfSpaceState();

  long epoch();

  /** Never decreases. It may lie inside a group. */
  long durableLsn();

  /**
   * Takes published redo from the buffer and writes it. Returns false if there is none, or if no
   * further write may be in flight. After ENOSPC, the next call repeats the same write.
   */
  boolean append(LogBuffer buffer) throws IOException;

  /**
   * Like {@link #append}, but never blocks, so the completion listener may call it. Also returns
   * false if the next write needs a thread that may block.
   */
  boolean appendAsync(LogBuffer buffer);

  /**
   * The durable redo between the LSNs, if the appender has it in memory, and otherwise no bytes. A
   * store that streams redo to its readers keeps none.
   */
  default byte[] recentRedo(long fromLsn, long toLsn) {
    return new byte[0];
  }

  /** Whether a write is in flight, after which the completion listener will run. */
  boolean inFlight();

  /**
   * How long a thread that waits for the LSN may sleep before it should try to append again, unless
   * a write completes earlier.
   */
  default long nanosUntilWritable(long lsn) {
    return Long.MAX_VALUE;
  }

  /** Sets the listener for writes that complete after {@link #append} has returned. */
  void onCompletion(Runnable listener);

  /** Why the writes in flight do not complete, if that is known. */
  Optional<String> stall();

  /** Waits until the out-of-space state shows whether there is space for redo from this LSN on. */
  void awaitAhead(long lsn);

  /** Whether the space from this LSN on holds little more than commits and checkpoints need. */
  boolean nearlyUsedUp(long lsn);

  /** Whether the store takes little more redo until some is released, whatever space is added. */
  boolean awaitsRelease();

  /**
   * Releases the redo below {@code retainedLsn} (E4). A store of fixed size may release more, but
   * never the redo from {@code checkpointLsn} on. One thread at a time.
   */
  void release(long retainedLsn, long checkpointLsn) throws IOException;

  /** No append may be in progress. Waits until no write in flight uses the appender's memory. */
  @Override
  void close();
}
