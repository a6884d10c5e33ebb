package io.polarj.bench.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;

/** Runs independent tasks on a thread pool. The first failure cancels the tasks not yet started. */
public final class ParallelTasks {
  /** One unit of work, usually with its own connection. */
  public interface Task {
    void run() throws SQLException;
  }

  private ParallelTasks() {}

  /** Calls {@code progress} on the calling thread with the number of completed tasks. */
  public static void run(List<Task> tasks, int threads, IntConsumer progress)
      throws SQLException, InterruptedException {
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      CompletionService<Task> completed = new ExecutorCompletionService<>(pool);
      for (Task task : tasks) {
        var _ =
            completed.submit(() -> {
              task.run();
              return task;
            });
      }
      try {
        for (int done = 1; done <= tasks.size(); done++) {
          completed.take().get();
          progress.accept(done);
        }
      } catch (ExecutionException e) {
        if (e.getCause() instanceof SQLException cause) {
          throw cause;
        }
        throw new IllegalStateException(e.getCause());
      } finally {
        pool.shutdownNow();
      }
    }
  }
}
