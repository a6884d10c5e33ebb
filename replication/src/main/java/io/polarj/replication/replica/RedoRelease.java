package io.polarj.replication.replica;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Drops a replica's pending redo on a thread of its own. The mount is refreshed first, which takes
 * several round trips, and strict reads would wait for them on the applier's thread. Thread-safe.
 */
@NullMarked
final class RedoRelease implements AutoCloseable {
  private record Request(ReplicaInstance instance, long lsn) {}

  private final AtomicReference<@Nullable Request> newest = new AtomicReference<>();
  private final BackgroundThread thread =
      new BackgroundThreads().retrying("replica-release", this::step);

  void start() {
    thread.start();
  }

  /** Replaces a request that has not begun. The primary's checkpoint must have reached the LSN. */
  void request(ReplicaInstance instance, long lsn) {
    newest.set(new Request(instance, lsn));
    thread.wake();
  }

  /** After a failure, the redo stays until the next request. */
  private long step() {
    Request request = newest.getAndSet(null);
    if (request != null && request.instance.acquire()) {
      try {
        request.instance.engine().releaseTo(request.lsn);
      } finally {
        request.instance.release();
      }
    }
    return Long.MAX_VALUE;
  }

  @Override
  public void close() {
    thread.close();
  }
}
