package io.polarj.engine.alter;

import io.polarj.engine.background.Workers;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The threads of one phase of a build: the statement's own, and workers. */
@NullMarked
final class BuildThreads implements AutoCloseable {
  private final Workers workers;
  private final BuildProgress progress;
  private final Executor counted;

  /** {@code counted} runs a worker's task within the client's memory limits. */
  BuildThreads(int count, BuildProgress progress, Executor counted) {
    workers = new Workers("build", count);
    this.progress = progress;
    this.counted = counted;
  }

  int count() {
    return workers.threads();
  }

  /** Only the statement's thread writes pages. It does so in {@code first}, and then helps. */
  <T> void forEach(List<T> tasks, Consumer<T> action, Runnable first) {
    workers.forEach(
        tasks,
        task -> {
          if (progress.isOwner()) {
            action.accept(task);
          } else {
            counted.execute(() -> action.accept(task));
          }
        },
        first);
  }

  <T> void forEach(List<T> tasks, Consumer<T> action) {
    forEach(tasks, action, () -> {});
  }

  @Override
  public void close() {
    workers.close();
  }
}
