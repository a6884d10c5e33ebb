package io.polarj.backup;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Overlaps the latency of a few transfers. */
final class Workers {
  /** Concurrent requests to a target. Each holds up to a few MiB. */
  static final int TRANSFERS = 16;

  /** Concurrent copies from or to a volume, which competes with commits. */
  static final int VOLUME_COPIES = 4;

  interface Task<T> {
    void run(T item) throws IOException;
  }

  private Workers() {}

  /** After a failure, lets the running tasks finish, skips the others and throws. */
  static <T> void forEach(Collection<T> items, int count, Task<T> task) throws IOException {
    Queue<T> queue = new ConcurrentLinkedQueue<>(items);
    Callable<Void> worker =
        () -> {
          try {
            for (T item; (item = queue.poll()) != null; ) {
              task.run(item);
            }
            return null;
          } finally {
            queue.clear();
          }
        };
    List<Future<Void>> results;
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("backup-", 1).factory())) {
      results =
          IntStream.range(0, Math.min(count, items.size()))
              .mapToObj(_ -> threads.submit(worker))
              .toList();
    }
    for (Future<Void> result : results) {
      if (result.state() == Future.State.FAILED) {
        throw new IOException(result.exceptionNow().getMessage(), result.exceptionNow());
      }
    }
  }
}
