package io.polarj.platform.loop;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A task that repeats until its executor shuts down. An executor alone would cancel it at the first
 * exception and report nothing. Here, the first of each series of failures is logged.
 */
@NullMarked
public final class PeriodicTask {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);

  private final Runnable task;
  private boolean failing;

  private PeriodicTask(Runnable task) {
    this.task = task;
  }

  public static void start(
      ScheduledExecutorService executor,
      Runnable task,
      long firstDelay,
      long delay,
      TimeUnit unit) {
    var _ = executor.scheduleWithFixedDelay(new PeriodicTask(task)::run, firstDelay, delay, unit);
  }

  private void run() {
    try {
      task.run();
      failing = false;
    } catch (RuntimeException | Error e) {
      if (!failing) {
        LOG.error("a periodic task failed and will be retried", e);
      }
      failing = true;
    }
  }
}
