package io.polarj.logstore.page;

import java.util.Collection;
import java.util.Iterator;
import java.util.function.BiConsumer;

/** Runs an asynchronous step for each of several items, a limited number at a time. */
final class Fanout<T> {
  private final Iterator<T> items;
  private final int width;
  private final BiConsumer<T, Runnable> step;
  private final Runnable done;
  private int running;
  private boolean starting;

  private Fanout(Iterator<T> items, int width, BiConsumer<T, Runnable> step, Runnable done) {
    this.items = items;
    this.width = width;
    this.step = step;
    this.done = done;
  }

  /** Each step calls its second argument once, now or later. {@code done} runs after the last. */
  static <T> void run(Collection<T> items, int width, BiConsumer<T, Runnable> step, Runnable done) {
    new Fanout<>(items.iterator(), width, step, done).startSteps();
  }

  private void startSteps() {
    starting = true;
    while (running < width && items.hasNext()) {
      running++;
      step.accept(items.next(), this::finishStep);
    }
    starting = false;
    if (running == 0) {
      done.run();
    }
  }

  private void finishStep() {
    running--;
    if (!starting) {
      startSteps();
    }
  }
}
