package io.polarj.sql.protocol.loop;

import io.polarj.sql.lex.StatementLimits;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * The threads of the process's busy connections, with stacks that suffice for any statement. A free
 * thread waits briefly for more work, because starting one costs as much as a login. Thread-safe.
 */
@NullMarked
public final class ConnectionThreads {
  private static final long KEEP_ALIVE_SECONDS = 10;

  private static final ThreadPoolExecutor POOL =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          KEEP_ALIVE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform()
              .name("mysql-", 1)
              .daemon(true)
              .stackSize(StatementLimits.STACK_BYTES)
              .factory());

  private ConnectionThreads() {}

  /** Starts the work at once. Throws OutOfMemoryError at the system's limit on threads. */
  public static void start(Runnable work) {
    POOL.execute(work);
  }
}
