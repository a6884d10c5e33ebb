package io.polarj.engine.kernel;

/** Waiting for the engine's background threads. */
public final class Threads {
  private Threads() {}

  /** The thread may be using pages that the caller is about to free, so an interrupt must wait. */
  public static void joinUninterruptibly(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
