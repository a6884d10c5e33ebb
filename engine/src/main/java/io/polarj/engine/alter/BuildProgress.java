package io.polarj.engine.alter;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Counts the work of a build, reports it and lets it be cancelled. Workers may count and check. The
 * other calls are for the statement's thread, which creates this.
 */
public final class BuildProgress {
  private static final int REPORT_INTERVAL = 1024;

  private final Thread owner = Thread.currentThread();
  private final Consumer<String> state;
  private final Runnable checkMayContinue;
  private final Runnable takeTurn;
  private final LongAdder done = new LongAdder();
  private volatile RuntimeException failure;
  private String phase;
  private long total;
  private int ownSteps;

  /**
   * @param state receives the text for the process list
   * @param checkMayContinue runs often on all threads, while no page is latched, and throws to
   *     abort the build
   * @param takeTurn likewise, but only on the statement's thread. It may wait.
   */
  public BuildProgress(Consumer<String> state, Runnable checkMayContinue, Runnable takeTurn) {
    this.state = state;
    this.checkMayContinue = checkMayContinue;
    this.takeTurn = takeTurn;
  }

  /** Begins a phase of about this many steps. */
  void begin(String name, long steps) {
    resume(name, steps, 0);
  }

  /** Continues a phase of which so many steps are done. */
  void resume(String name, long steps, long doneSteps) {
    phase = name;
    total = steps;
    done.reset();
    done.add(doneSteps);
    ownSteps = 0;
    report();
    check();
  }

  void step() {
    done.increment();
    if (isOwner() && ++ownSteps % REPORT_INTERVAL == 0) {
      report();
    }
    check();
  }

  boolean isOwner() {
    return Thread.currentThread() == owner;
  }

  /** After one thread has failed here, all do. */
  void check() {
    if (failure != null) {
      throw failure;
    }
    try {
      checkMayContinue.run();
      if (isOwner()) {
        takeTurn.run();
      }
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
  }

  private void report() {
    long percent = Math.min(99, done.sum() * 100 / Math.max(1, total));
    state.accept("altering table: " + phase + " (" + percent + "%)");
  }
}
