package io.polarj.engine.background;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Threads that share a list of tasks with their caller. They exist only while needed. */
@NullMarked
public final class Workers implements AutoCloseable {
  private static final int IDLE_SECONDS = 10;

  private final int threads;
  private final ExecutorService helpers;

  /** {@code threads} includes the caller. */
  public Workers(String name, int threads) {
    this.threads = threads;
    helpers =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name(name + "-worker-", 1).factory());
  }

  public static Workers onAllCores(String name) {
    return new Workers(name, Runtime.getRuntime().availableProcessors());
  }

  public int threads() {
    return threads;
  }

  /** After a failure it starts no more tasks, waits for the running ones and throws the failure. */
  public <T> void forEach(List<T> tasks, Consumer<T> action) {
    forEach(tasks, action, () -> {});
  }

  /** The caller runs {@code first} while the workers begin. */
  public <T> void forEach(List<T> tasks, Consumer<T> action, Runnable first) {
    AtomicInteger next = new AtomicInteger();
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    Semaphore finished = new Semaphore(0);
    Runnable work =
        () -> {
          try {
            for (int i = next.getAndIncrement();
                i < tasks.size() && failure.get() == null;
                i = next.getAndIncrement()) {
              action.accept(tasks.get(i));
            }
          } catch (RuntimeException | Error e) {
            failure.compareAndSet(null, e);
          } finally {
            finished.release();
          }
        };
    int running = 1;
    try {
      for (; running < Math.min(threads, tasks.size()); running++) {
        helpers.execute(work);
      }
      first.run();
    } catch (RuntimeException | Error e) {
      failure.compareAndSet(null, e);
    }
    work.run();
    finished.acquireUninterruptibly(running);
    if (failure.get() instanceof RuntimeException e) {
      throw e;
    }
    if (failure.get() instanceof Error e) {
      throw e;
    }
  }

  @Override
  public void close() {
    helpers.close();
  }
}
