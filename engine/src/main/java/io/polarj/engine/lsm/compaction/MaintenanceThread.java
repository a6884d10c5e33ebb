package io.polarj.engine.lsm.compaction;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A background thread that does one kind of work on all open trees in turn. A tree whose work fails
 * is retried later and does not hold up the others. Thread-safe.
 */
final class MaintenanceThread {
  private static final Logger LOG = LoggerFactory.getLogger(MaintenanceThread.class);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Keeps the cost of polling constant when there are many trees. Writers wake the thread. */
  private static final long PAUSE_PER_TREE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  private record Failure(String message, long nanos) {}

  private final String name;
  private final Collection<TreeMaintenance> trees;
  private final Predicate<TreeMaintenance> work;
  private final BackgroundThread thread;
  private final Map<TreeMaintenance, Failure> failures = new ConcurrentHashMap<>();

  /** Held for one piece of work. It is fair, so that {@link #paused} does not starve. */
  private final ReentrantLock working = new ReentrantLock(true);

  /** {@code trees} is a live view. {@code work} returns whether there was any. */
  MaintenanceThread(
      BackgroundThreads threads,
      String name,
      Collection<TreeMaintenance> trees,
      Predicate<TreeMaintenance> work) {
    this.name = name;
    this.trees = trees;
    this.work = work;
    this.thread = threads.retrying(name, this::step);
  }

  void start() {
    thread.start();
  }

  void wake() {
    thread.wake();
  }

  private long step() {
    failures.keySet().removeIf(TreeMaintenance::closing);
    boolean worked = false;
    for (TreeMaintenance tree : trees) {
      Failure failure = failures.get(tree);
      if (failure == null || System.nanoTime() - failure.nanos >= RETRY_NANOS) {
        worked |= paused(() -> attempt(tree));
      }
    }
    return worked ? 0 : Math.max(PAUSE_NANOS, trees.size() * PAUSE_PER_TREE_NANOS);
  }

  private boolean attempt(TreeMaintenance tree) {
    try {
      boolean worked = work.test(tree);
      failures.remove(tree);
      return worked;
    } catch (RuntimeException e) {
      Failure failure =
          new Failure("index " + tree.indexId() + ": " + e.getMessage(), System.nanoTime());
      if (!tree.closing() && failures.put(tree, failure) == null) {
        LOG.error("{} of index {} failed and will be retried", name, tree.indexId(), e);
      }
      return false;
    }
  }

  boolean isFailing(TreeMaintenance tree) {
    return failures.containsKey(tree);
  }

  /** Adds the error of one failing tree, if there is any, under the thread's name. */
  void reportError(Map<String, String> errors) {
    failures.values().stream().findAny().ifPresent(failure -> errors.put(name, failure.message));
  }

  /** Does other work on each tree, on the calling thread and in turn with this one. */
  void runOnAll(Consumer<TreeMaintenance> other) {
    working.lock();
    try {
      trees.forEach(other);
    } finally {
      working.unlock();
    }
  }

  <T> T paused(Supplier<T> action) {
    working.lock();
    try {
      return action.get();
    } finally {
      working.unlock();
    }
  }

  void close() {
    thread.close();
  }
}
