package io.polarj.proxy;

import io.polarj.sql.protocol.proxied.LinkServer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The thread on which a node in this process serves a {@link LocalLink}. */
interface LinkThread {
  /** Schedules the node's side of the link, and returns without waiting for it. */
  void start(Runnable work);

  /** Called by that work. May return early. */
  void await(long nanos);

  /** Ends the current wait, or else the next one. Thread-safe. */
  void wakeUp();

  /** A new thread that serves only this link. */
  final class Dedicated implements LinkThread {
    private final Semaphore wakeUps = new Semaphore(0);

    @Override
    public void start(Runnable work) {
      LinkServer.THREADS.newThread(work).start();
    }

    @Override
    public void await(long nanos) {
      try {
        if (wakeUps.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
          wakeUps.drainPermits();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("a link's thread was interrupted", e);
      }
    }

    @Override
    public void wakeUp() {
      wakeUps.release();
    }
  }
}
