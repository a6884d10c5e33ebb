package io.polarj.platform.loop;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/** A task that begins after each request. Requests before it begins share one run. Thread-safe. */
@NullMarked
public final class CoalescedTask {
  private final Executor executor;
  private final Runnable run;
  private final AtomicBoolean queued = new AtomicBoolean();

  public CoalescedTask(Executor executor, Runnable task) {
    this.executor = executor;
    run =
        () -> {
          queued.set(false); // First, so that a request during the task gets another run.
          task.run();
        };
  }

  public void request() {
    if (queued.compareAndSet(false, true)) {
      executor.execute(run);
    }
  }
}
