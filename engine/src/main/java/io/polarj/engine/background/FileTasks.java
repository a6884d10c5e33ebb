package io.polarj.engine.background;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Creates, closes or removes many files concurrently, so that they share the journal's writes. */
public final class FileTasks {
  private static final int MAX_THREADS = 128;

  /** Fewer files are not worth a thread. */
  private static final int MIN_FILES_PER_THREAD = 16;

  private FileTasks() {}

  /** After a failure it starts no more tasks, waits for the running ones and throws the failure. */
  public static <T> void forEach(List<T> files, Consumer<T> task) {
    AtomicInteger next = new AtomicInteger();
    AtomicReference<RuntimeException> failure = new AtomicReference<>();
    Runnable work =
        () -> {
          try {
            for (int i = next.getAndIncrement();
                i < files.size() && failure.get() == null;
                i = next.getAndIncrement()) {
              task.accept(files.get(i));
            }
          } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
          }
        };
    try (ExecutorService helpers =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("file-task").factory())) {
      int count = Math.min(files.size() / MIN_FILES_PER_THREAD, MAX_THREADS - 1);
      IntStream.range(0, count).forEach(_ -> helpers.execute(work));
      work.run();
    }
    if (failure.get() != null) {
      throw failure.get();
    }
  }
}
