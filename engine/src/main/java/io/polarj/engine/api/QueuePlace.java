package io.polarj.engine.api;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A statement's place in a queue that the SQL layer keeps, for {@link Transaction#await}. The queue
 * admits it when one of several running statements ends. Thread-safe, and no method blocks.
 */
@Internal
@NullMarked
public interface QueuePlace {
  /** Enters the queue. {@code onAdmission} runs under the monitor that {@link #leave} takes. */
  void enter(Runnable onAdmission);

  /** Leaves the queue. Returns false if the statement was admitted first. */
  boolean leave();

  /** The threads of the running statements. */
  List<Thread> runners();

  /** Admits the statement beyond the queue's limit, unless it has left the queue. */
  void admit();

  /** Runs periodically on the waiting thread. Returns whether to interrupt the wait. */
  boolean poll();

  /** Names the queue in reports of lock waits. */
  LockReport.Lock describe();
}
