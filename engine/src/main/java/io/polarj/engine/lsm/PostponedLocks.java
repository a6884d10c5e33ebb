package io.polarj.engine.lsm;

import io.polarj.engine.error.EngineException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The row locks of recovered XA transactions in one cold tree. Restoring them reads the cold store,
 * which a primary's start must not depend on. The first statement that locks or writes in the tree
 * restores them instead. Thread-safe.
 */
final class PostponedLocks {
  private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
  private final ReentrantLock restoring = new ReentrantLock();
  private volatile EngineException.ColdStoreFailure lastFailure;

  /** A step is repeated until it returns normally. */
  void add(Runnable step) {
    steps.add(step);
  }

  /** Returns when all locks are in place. Threads that wait for an attempt share its failure. */
  void restore() {
    if (steps.isEmpty() || restoring.isHeldByCurrentThread()) {
      return;
    }
    EngineException.ColdStoreFailure earlier = lastFailure;
    restoring.lock();
    try {
      if (lastFailure != earlier) {
        throw new EngineException.ColdStoreFailure(lastFailure.getCause());
      }
      runSteps();
    } finally {
      restoring.unlock();
    }
  }

  private void runSteps() {
    try {
      for (Runnable step = steps.peek(); step != null; step = steps.peek()) {
        step.run();
        steps.remove();
      }
    } catch (EngineException.ColdStoreFailure e) {
      lastFailure = e;
      throw e;
    }
  }
}
