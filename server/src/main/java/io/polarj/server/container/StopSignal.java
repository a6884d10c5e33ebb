package io.polarj.server.container;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.NullMarked;

/**
 * Turns SIGTERM into an interrupt of the creating thread. The process then exits with 0 when that
 * thread closes this object, or with 143 at the limit. The latter is as safe as any crash.
 */
@NullMarked
final class StopSignal implements AutoCloseable {
  private static final int TERMINATED = 143;

  private final Thread owner = Thread.currentThread();
  private final CountDownLatch received = new CountDownLatch(1);
  private final CountDownLatch closed = new CountDownLatch(1);

  StopSignal(Duration limit) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(limit), "stop"));
  }

  private void stop(Duration limit) {
    if (closed.getCount() == 0) {
      return; // A failed start keeps its exit code.
    }
    System.out.println("stopping");
    synchronized (this) {
      owner.interrupt();
      received.countDown();
    }
    boolean clean = Uninterruptibles.awaitUninterruptibly(closed, limit);
    System.out.println(
        clean
            ? "stopped"
            : "stopped at --stop-timeout; the next start recovers all commits from the redo log");
    Runtime.getRuntime().halt(clean ? 0 : TERMINATED);
  }

  synchronized boolean received() {
    return received.getCount() == 0;
  }

  void await() {
    Uninterruptibles.awaitUninterruptibly(received);
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
