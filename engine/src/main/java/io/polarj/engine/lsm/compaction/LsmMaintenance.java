package io.polarj.engine.lsm.compaction;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lsm.block.LsmSizes;
import io.polarj.engine.lsm.block.RecordFormat;
import io.polarj.engine.lsm.extent.LsmHost;
import io.polarj.engine.lsm.extent.TreeLocation;
import io.polarj.engine.lsm.level.Levels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The background work on a primary's LSM trees. One thread flushes and another compacts, so a long
 * compaction delays no flush. A third compacts the cold trees, which may wait for their store. They
 * start with the first tree. Thread-safe.
 */
public final class LsmMaintenance {

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final Kernel kernel;
  private final LsmHost host;
  private final LsmSizes sizes;
  private final Set<TreeMaintenance> trees = ConcurrentHashMap.newKeySet();
  private final MaintenanceThread flusher;
  private final MaintenanceThread compactor;
  private final MaintenanceThread coldCompactor;
  private final LongAdder throttledNanos = new LongAdder();

  // Guarded by the monitor.
  private boolean enabled;
  private boolean started;

  public LsmMaintenance(Kernel kernel, LsmHost host, LsmSizes sizes) {
    this.kernel = kernel;
    this.host = host;
    this.sizes = sizes;
    compactor =
        new MaintenanceThread(
            kernel.threads(),
            "lsm-compaction",
            trees,
            tree -> !tree.isCold() && tree.compactIfDue());
    coldCompactor =
        new MaintenanceThread(
            kernel.threads(), "lsm-cold", trees, tree -> tree.isCold() && tree.compactIfDue());
    flusher = new MaintenanceThread(kernel.threads(), "lsm-flush", trees, this::flushAndRelease);
  }

  /** Releases first, because a flush may be failing for lack of that space. */
  private boolean flushAndRelease(TreeMaintenance tree) {
    tree.release();
    boolean flushed = tree.flushIfDue();
    if (flushed) {
      compactorOf(tree).wake();
    }
    return flushed;
  }

  private MaintenanceThread compactorOf(TreeMaintenance tree) {
    return tree.isCold() ? coldCompactor : compactor;
  }

  public synchronized void start() {
    enabled = true;
    startIfNeeded();
  }

  private synchronized void startIfNeeded() {
    if (enabled && !started && !trees.isEmpty()) {
      started = true;
      flusher.start();
      compactor.start();
      coldCompactor.start();
    }
  }

  /** Creates an empty tree and returns its root page. */
  public int createTree(int spaceId, long indexId) {
    return TreeMaintenance.create(kernel, host, spaceId, indexId);
  }

  public void destroy(TreeLocation tree) {
    new EntryPages(tree, host).freeTree();
  }

  public TreeMaintenance add(Levels levels, RecordFormat format) {
    TreeMaintenance tree = new TreeMaintenance(levels, kernel, host, format, sizes);
    trees.add(tree);
    startIfNeeded();
    return tree;
  }

  public void remove(TreeMaintenance tree) {
    trees.remove(tree);
    tree.close();
  }

  /**
   * Delays a writer while the tree's flushes or compactions lag. The delay is bounded, and there is
   * none while that work fails: memtables are pages, so continuing costs space and not memory.
   */
  public void throttle(TreeMaintenance tree) {
    if (tree.needsFlush()) {
      flusher.wake();
    }
    long pause = pauseNanos(tree);
    if (pause == 0) {
      return;
    }
    long begin = System.nanoTime();
    for (; System.nanoTime() - begin < pause; pause = pauseNanos(tree)) {
      LockSupport.parkNanos(this, Math.min(pause, POLL_NANOS));
    }
    throttledNanos.add(System.nanoTime() - begin);
  }

  private long pauseNanos(TreeMaintenance tree) {
    long pause = tree.writerPauseNanos();
    boolean lags =
        pause > 0
            && !tree.closing()
            && !flusher.isFailing(tree)
            && !compactorOf(tree).isFailing(tree);
    return lags ? pause : 0;
  }

  /** Flushes the memtables of all open trees to L0, on this thread. */
  public void flushNow() {
    flusher.runOnAll(TreeMaintenance::flushAll);
  }

  /** Moves all records of the open trees to L2, on this thread. They must not change meanwhile. */
  public void compactNow() {
    flushNow();
    compactor.runOnAll(TreeMaintenance::compactAll);
  }

  /** Runs an action while no shape changes, except by an index build. */
  public <T> T paused(Supplier<T> action) {
    return coldCompactor.paused(() -> compactor.paused(() -> flusher.paused(action)));
  }

  /** The cold objects of the open trees, which include those that are being built. */
  public List<String> coldObjects() {
    List<String> names = new ArrayList<>();
    for (TreeMaintenance tree : trees) {
      try {
        names.addAll(tree.coldObjects());
      } catch (EngineException e) {
        if (trees.contains(tree)) {
          throw e;
        }
      }
    }
    return names;
  }

  /** The error of each thread whose work fails for some tree, by thread name. */
  public Map<String, String> errors() {
    Map<String, String> errors = new TreeMap<>();
    flusher.reportError(errors);
    compactor.reportError(errors);
    coldCompactor.reportError(errors);
    return errors;
  }

  public Map<String, Long> counters() {
    Map<String, Long> counters =
        LsmCounters.of(
            trees.stream().map(TreeMaintenance::shape).toList(), new CompactionPolicy(sizes));
    counters.put("Xengine_throttled_time", TimeUnit.NANOSECONDS.toMillis(throttledNanos.sum()));
    return counters;
  }

  /** Cancels the work in progress and waits for the threads. */
  public void close() {
    synchronized (this) {
      enabled = false;
    }
    trees.forEach(TreeMaintenance::close);
    flusher.close();
    compactor.close();
    coldCompactor.close();
  }
}
