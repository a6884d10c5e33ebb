package io.polarj.engine.alter;

import java.util.function.Consumer;

/** Counts the work of a build, reports it and lets it be cancelled. Not thread-safe. */
public final class BuildProgress {
  private static final int REPORT_INTERVAL = 1024;

  private final Consumer<String> state;
  private final Runnable checkMayContinue;
  private String phase;
  private long total;
  private long done;

  /**
   * @param state receives the text for the process list
   * @param checkMayContinue runs often, while no page is latched, and throws to abort the build
   */
  public BuildProgress(Consumer<String> state, Runnable checkMayContinue) {
    this.state = state;
    this.checkMayContinue = checkMayContinue;
  }

  /** Begins a phase of about this many steps. */
  void begin(String name, long steps) {
    phase = name;
    total = steps;
    done = 0;
    report();
    check();
  }

  void step() {
    if (++done % REPORT_INTERVAL == 0) {
      report();
    }
    check();
  }

  void check() {
    checkMayContinue.run();
  }

  private void report() {
    long percent = Math.min(99, done * 100 / Math.max(1, total));
    state.accept("altering table: " + phase + " (" + percent + "%)");
  }
}
