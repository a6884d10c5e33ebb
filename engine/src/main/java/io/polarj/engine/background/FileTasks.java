package io.polarj.engine.background;

import java.util.List;
import java.util.function.Consumer;

/** Creates, closes or removes many files concurrently, so that they share the journal's writes. */
public final class FileTasks {
  private static final int MAX_THREADS = 128;

  /** Fewer files are not worth a thread. */
  private static final int MIN_FILES_PER_THREAD = 16;

  private FileTasks() {}

  /** After a failure it starts no more tasks, waits for the running ones and throws the failure. */
  public static <T> void forEach(List<T> files, Consumer<T> task) {
    int threads = Math.min(1 + files.size() / MIN_FILES_PER_THREAD, MAX_THREADS);
    try (Workers workers = new Workers("file", threads)) {
      workers.forEach(files, task);
    }
  }
}
