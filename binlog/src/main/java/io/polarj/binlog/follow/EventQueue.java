package io.polarj.binlog.follow;

import io.polarj.binlog.codec.LogEvent;
import io.polarj.sql.error.SqlError;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Carries events from the receiver's thread to the applier's. It holds a few megabytes or one large
 * event, so a slow applier slows the source's sender. Thread-safe.
 */
final class EventQueue {
  private static final int CAPACITY_BYTES = 4 << 20;
  private static final int EVENT_OVERHEAD_BYTES = 64;

  private final Deque<LogEvent> events = new ArrayDeque<>();
  private long bytes;
  private RuntimeException end;
  private boolean abandoned;

  /** Returns false if the applier takes no more events. */
  synchronized boolean put(LogEvent event) {
    while (bytes > CAPACITY_BYTES && !abandoned) {
      await();
    }
    if (abandoned) {
      return false;
    }
    events.add(event);
    bytes += event.size() + EVENT_OVERHEAD_BYTES;
    notifyAll();
    return true;
  }

  /** The applier gets the exception after the queued events. */
  synchronized void end(RuntimeException reason) {
    if (end == null) {
      end = reason;
    }
    notifyAll();
  }

  /** The applier gets the exception at once. */
  synchronized void abandon(RuntimeException reason) {
    events.clear();
    abandoned = true;
    end(reason);
  }

  synchronized boolean isEmpty() {
    return events.isEmpty();
  }

  synchronized LogEvent take() {
    while (events.isEmpty()) {
      if (end != null) {
        throw end;
      }
      await();
    }
    LogEvent event = events.remove();
    boolean wasFull = bytes > CAPACITY_BYTES / 2;
    bytes -= event.size() + EVENT_OVERHEAD_BYTES;
    if (wasFull && bytes <= CAPACITY_BYTES / 2) {
      notifyAll();
    }
    return event;
  }

  @SuppressWarnings("WaitNotInLoop") // The callers loop.
  private void await() {
    try {
      wait();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw SqlError.QUERY_INTERRUPTED.with();
    }
  }
}
