package io.polarj.verify.storage.paxos;

import io.polarj.pfs.device.IoWait;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * Runs a host's blocking code deterministically. Its thread and the scheduler's take turns, so only
 * one of them runs at a time. Both are virtual threads, so a switch takes microseconds even on a
 * busy machine.
 */
final class HostThread implements IoWait.Parker {
  /** Thrown from the blocking calls of a killed host. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Killed() {
      super("the host was killed", null, false, false);
    }
  }

  private final Semaphore hostsTurn = new Semaphore(0);
  private final Semaphore schedulersTurn = new Semaphore(0);
  private final Thread thread;
  private boolean killed;
  private boolean ended;
  private Throwable failure;

  HostThread(String name, Runnable body) {
    thread =
        Thread.ofVirtual()
            .name(name)
            .unstarted(() -> {
              hostsTurn.acquireUninterruptibly();
              try {
                if (!killed) {
                  body.run();
                }
              } catch (Killed expected) {
                // A killed host just stops.
              } catch (RuntimeException | Error e) {
                failure = e;
              }
              ended = true;
              schedulersTurn.release();
            });
    thread.start();
  }

  /** Runs the host until it blocks or ends. Called by the scheduler's thread. */
  void resume() {
    if (ended) {
      return;
    }
    hostsTurn.release();
    schedulersTurn.acquireUninterruptibly();
    if (failure != null) {
      Throwable thrown = failure;
      failure = null;
      throw new IllegalStateException("a host's code failed: " + thrown, thrown);
    }
  }

  /** Yields to the scheduler until {@link #resume}. Called by the host's thread. */
  void block() {
    if (!killed) {
      schedulersTurn.release();
      hostsTurn.acquireUninterruptibly();
    }
    if (killed) {
      throw new Killed();
    }
  }

  /** Rechecks the condition each time any of the host's transfers completes. */
  @Override
  public void sleepUntil(BooleanSupplier over) {
    while (!over.getAsBoolean()) {
      block();
    }
  }

  @Override
  public void wake() {
    resume();
  }

  /** Aborts the host's code. Called by the scheduler's thread. */
  void kill() {
    if (!ended) {
      killed = true;
      resume();
    }
  }

  boolean isCurrent() {
    return Thread.currentThread() == thread;
  }
}
