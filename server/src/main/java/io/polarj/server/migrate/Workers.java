package io.polarj.server.migrate;

import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs tasks on one thread for each worker. The first failure ends the run. */
final class Workers {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);

  private Workers() {}

  /** {@code work} gets the number of the worker. {@code report} runs every few seconds. */
  static <T> void run(int count, List<T> tasks, BiConsumer<Integer, T> work, Runnable report) {
    Queue<T> pending = new ConcurrentLinkedQueue<>(tasks);
    try (ExecutorService pool = Executors.newFixedThreadPool(count)) {
      CompletionService<Void> workers = new ExecutorCompletionService<>(pool);
      IntStream.range(0, count)
          .forEach(worker -> {
            var _ =
                workers.submit(
                    () ->
                        Stream.generate(pending::poll)
                            .takeWhile(Objects::nonNull)
                            .forEach(task -> work.accept(worker, task)),
                    null);
          });
      try {
        await(workers, count, report);
      } finally {
        pending.clear();
        pool.shutdownNow();
      }
    }
  }

  private static void await(CompletionService<Void> workers, int count, Runnable report) {
    try {
      for (int running = count; running > 0; ) {
        Future<Void> ended = workers.poll(REPORT_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        if (ended == null) {
          report.run();
        } else {
          ended.get();
          running--;
        }
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted", e);
    }
  }
}
