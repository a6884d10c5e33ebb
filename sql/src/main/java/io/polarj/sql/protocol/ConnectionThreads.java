package io.polarj.sql.protocol;

import io.polarj.sql.lex.StatementLimits;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Gives each connection a thread. A thread waits briefly for another connection when its own has
 * ended, because starting one costs as much as a login. Thread-safe.
 */
final class ConnectionThreads implements AutoCloseable {
  private static final long IDLE_SECONDS = 10;

  /** The end of a connection's work. */
  interface End {
    /** Returns whether the work has ended within the limit. */
    boolean await(Duration limit) throws InterruptedException;
  }

  private final ThreadPoolExecutor pool =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform()
              .name("mysql-", 1)
              .daemon(true)
              .stackSize(StatementLimits.STACK_BYTES)
              .factory());

  /** Runs the work, and counts {@code ended} down after it. */
  void start(Runnable work, CountDownLatch ended) {
    pool.execute(() -> {
      try {
        work.run();
      } finally {
        ended.countDown();
      }
    });
  }

  /** Ends the idle threads. The others end with their connections. */
  @Override
  public void close() {
    pool.shutdown();
  }
}
