package io.polarj.sql.protocol.loop;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.polarj.platform.net.ConnectionFailures;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The idle connections that need a thread again. One whose peer waits gets it at once. Work that
 * the server has caused takes turns, because a switchover causes it on all connections together.
 * Without descriptors or threads, both kinds wait in order. Confined to one shared thread.
 */
@NullMarked
final class ResumeQueue {
  static final int MAX_TURNS = 32;

  /** Longer work continues without its turn, because it may be waiting for a queued connection. */
  static final Duration TURN_LIMIT = Duration.ofMillis(100);

  private static final ConnectionFailures FAILURES =
      new ConnectionFailures("resume an idle connection, which waits meanwhile");

  interface Waiter {
    /**
     * Starts the connection's thread, which runs {@code done} when it leaves. Throws if the process
     * is out of descriptors or threads.
     */
    void resume(Runnable done);
  }

  private final EventExecutor thread;
  private final SequencedSet<Waiter> urgent = new LinkedHashSet<>();
  private final SequencedSet<Waiter> background = new LinkedHashSet<>();
  private int turns;
  private boolean retryPending;

  ResumeQueue(EventExecutor thread) {
    this.thread = thread;
  }

  /** Adds a connection whose peer waits. It may already be waiting for a turn. */
  void addUrgent(Waiter waiter) {
    background.remove(waiter);
    urgent.add(waiter);
    admit();
  }

  /** A connection that is already waiting keeps its place. */
  void addBackground(Waiter waiter, boolean first) {
    if (background.add(waiter)) {
      if (first) {
        background.addFirst(waiter);
      }
      admit();
    }
  }

  private void admit() {
    try {
      while (!urgent.isEmpty()) {
        urgent.getFirst().resume(() -> {});
        urgent.removeFirst();
      }
      while (!background.isEmpty() && turns < MAX_TURNS) {
        beginTurn(background.getFirst());
        background.removeFirst();
      }
    } catch (RuntimeException | OutOfMemoryError e) {
      FAILURES.report(e);
      retryLater();
    }
  }

  private void beginTurn(Waiter waiter) {
    Promise<@Nullable Void> turn = thread.newPromise();
    Runnable end = () -> turn.trySuccess(null);
    waiter.resume(end);
    turns++;
    Future<?> limit = thread.schedule(end, TURN_LIMIT.toNanos(), TimeUnit.NANOSECONDS);
    // A task, because a turn that has already ended would otherwise reenter admit().
    var _ =
        turn.addListener(_ ->
            thread.execute(() -> {
              limit.cancel(false);
              turns--;
              admit();
            }));
  }

  private void retryLater() {
    if (!retryPending) {
      retryPending = true;
      var _ =
          thread.schedule(
              () -> {
                retryPending = false;
                admit();
              },
              ConnectionFailures.PAUSE.toNanos(),
              TimeUnit.NANOSECONDS);
    }
  }
}
