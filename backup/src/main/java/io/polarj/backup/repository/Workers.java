package io.polarj.backup.repository;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Overlaps the latency of a few transfers. One thread submits them, and waits while all workers are
 * busy, so that no queue builds up.
 */
public final class Workers implements AutoCloseable {
  /** Concurrent requests to a target. Each holds up to a few MiB. */
  static final int TRANSFERS = 16;

  public interface Task<T> {
    void run(T item) throws IOException;
  }

  public interface Job {
    void run() throws IOException;
  }

  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("backup-", 1).factory());
  private final Semaphore idle = new Semaphore(TRANSFERS);
  private final AtomicReference<Throwable> failure = new AtomicReference<>();

  /** After a failure, lets the running tasks finish, skips the others and throws. */
  public static <T> void forEach(Iterable<T> items, Task<T> task) throws IOException {
    try (Workers workers = new Workers()) {
      for (T item : items) {
        workers.submit(() -> task.run(item));
      }
    }
  }

  /** Throws if an earlier job has failed. */
  public void submit(Job job) throws IOException {
    try {
      idle.acquire();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the transfer was interrupted");
    }
    requireNoFailure();
    threads.execute(() -> {
      try {
        job.run();
      } catch (IOException | RuntimeException | Error e) {
        failure.compareAndSet(null, e);
      } finally {
        idle.release();
      }
    });
  }

  private void requireNoFailure() throws IOException {
    Throwable first = failure.get();
    if (first != null) {
      throw new IOException(first.getMessage(), first);
    }
  }

  /** Waits for the submitted jobs, and throws if one has failed. */
  @Override
  public void close() throws IOException {
    threads.close();
    requireNoFailure();
  }
}
