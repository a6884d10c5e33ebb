package io.polarj.engine.background;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The background threads of one node, and the node's failure. A thread whose step throws either
 * retries, and is listed in {@link #errors} meanwhile, or fails the node. An {@link Error} always
 * fails the node. Thread-safe.
 */
public final class BackgroundThreads {
  private final List<BackgroundThread> threads = new CopyOnWriteArrayList<>();
  private final List<Consumer<Throwable>> listeners = new ArrayList<>();
  private volatile Throwable failure;

  /** An unstarted thread that repeats a failed step, at growing intervals. */
  public BackgroundThread retrying(String name, BackgroundThread.Step step) {
    return add(new BackgroundThread(this, name, step, true));
  }

  /** An unstarted thread whose failed step fails the node. */
  public BackgroundThread essential(String name, BackgroundThread.Step step) {
    return add(new BackgroundThread(this, name, step, false));
  }

  private BackgroundThread add(BackgroundThread thread) {
    threads.add(thread);
    return thread;
  }

  /** The listener receives the node's failure once, even if it has already happened. */
  public void onFailure(Consumer<Throwable> listener) {
    synchronized (this) {
      if (failure == null) {
        listeners.add(listener);
        return;
      }
    }
    listener.accept(failure);
  }

  /** Fails the node. Each thread ends after its current step. Only the first cause is kept. */
  public void fail(Throwable cause) {
    synchronized (this) {
      if (failure != null) {
        return;
      }
      failure = cause;
    }
    listeners.forEach(listener -> listener.accept(cause));
    threads.forEach(BackgroundThread::wake);
  }

  /** Why the node has failed, or null. */
  public Throwable failure() {
    return failure;
  }

  /** The error of each thread whose latest step failed, by thread name. */
  public Map<String, String> errors() {
    Map<String, String> errors = new TreeMap<>();
    threads.forEach(thread -> thread.error().ifPresent(error -> errors.put(thread.name(), error)));
    return errors;
  }
}
