package io.polarj.engine.lsm.compaction;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexLoader;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lsm.block.LsmSizes;
import io.polarj.engine.lsm.block.RecordFormat;
import io.polarj.engine.lsm.cold.ColdRequests;
import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.ExtentStore;
import io.polarj.engine.lsm.extent.ExtentWriter;
import io.polarj.engine.lsm.extent.Level2Loader;
import io.polarj.engine.lsm.extent.LsmHost;
import io.polarj.engine.lsm.extent.TreeLocation;
import io.polarj.engine.lsm.level.Levels;
import io.polarj.engine.lsm.level.Manifest;
import io.polarj.engine.lsm.level.ManifestEntry;
import io.polarj.engine.lsm.level.Memtable;
import io.polarj.engine.lsm.level.Shape;
import io.polarj.engine.lsm.level.WriteTotals;
import io.polarj.engine.mtr.Mtr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Changes the shape of one tree on the primary: switches and flushes memtables, compacts, loads and
 * releases. One flush and one compaction can run at a time. Thread-safe.
 *
 * <p>The states of a memtable and of an extent, each reached by one change of the manifest:
 *
 * <pre>
 * From      To        When
 * active    frozen    a switch adds a newer memtable
 * frozen    retired   a flush adds its records to L0
 * unlisted  L0 to L2  a flush, a compaction or an index build has written all its pages
 * L0, L1    L1, L2    a compaction reuses it
 * L0 to L2  retired   a compaction has added its records to the target level
 * retired   unlisted  the snapshots on other nodes have passed its retirement; its pages are freed
 * </pre>
 *
 * <p>The tablespace is held in the {@code TraceList} while it has unlisted memtables or extents. A
 * DDL statement does that for the trees that it creates and loads.
 */
public final class TreeMaintenance {
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Levels levels;
  private final TreeLocation tree;
  private final Kernel kernel;
  private final LsmHost host;
  private final RecordFormat format;
  private final LsmSizes sizes;
  private final CompactionPolicy policy;
  private final Predicate<Extent> movable;
  private final ExtentStore extents;
  private final AtomicLong nextId;
  private final ReentrantLock flushing = new ReentrantLock();
  private final ReentrantLock compacting = new ReentrantLock();
  private final ReentrantLock releasing = new ReentrantLock();

  /** When each entry was retired, unless that was before the start. Guarded by the monitor. */
  private final Map<Long, Long> retiredLsns = new HashMap<>();

  private volatile boolean closed;

  // Guarded by flushing.
  private long observedBytes;
  private long observedNanos = System.nanoTime();

  TreeMaintenance(Levels levels, Kernel kernel, LsmHost host, RecordFormat format, LsmSizes sizes) {
    this.levels = levels;
    this.tree = levels.location();
    this.kernel = kernel;
    this.host = host;
    this.format = format;
    this.sizes = sizes;
    this.policy = new CompactionPolicy(sizes, format.cold());
    this.movable =
        format.cold()
            ? new SettledExtents(levels, value -> format.headers().clear(value, host::isSeenByAll))
            : _ -> true;
    this.nextId = new AtomicLong(levels.shape().manifest().nextId());
    this.extents = new ExtentStore(tree, kernel, host, nextId::getAndIncrement, this::closing);
    levels.shape().memtables().forEach(Memtable::countFromSample);
  }

  /** Creates an empty tree and returns the root page of its manifest. */
  static int create(Kernel kernel, LsmHost host, int spaceId, long indexId) {
    ManifestEntry memtable = createMemtable(kernel, spaceId, indexId, 1);
    Mtr mtr = kernel.begin();
    try {
      int root = Manifest.create(mtr, spaceId, indexId, memtable);
      mtr.commit();
      return root;
    } catch (EngineException.NoSpace e) {
      host.freeNodes(spaceId, List.of(memtable.pageNos()[0]));
      throw e;
    } finally {
      mtr.close();
    }
  }

  private static ManifestEntry createMemtable(Kernel kernel, int spaceId, long indexId, long id) {
    try (Mtr mtr = kernel.begin()) {
      int root = BTree.create(mtr, spaceId, Memtable.treeId(indexId, id));
      mtr.commit();
      return ManifestEntry.memtable(id, root);
    }
  }

  long indexId() {
    return tree.indexId();
  }

  boolean isCold() {
    return format.cold();
  }

  boolean closing() {
    return closed || kernel.redo().closing();
  }

  /** The shape that was read last. */
  Shape shape() {
    return levels.loadedShape();
  }

  /** Reads the uploads first, because they move into the manifest. */
  List<String> coldObjects() {
    List<String> names = new ArrayList<>(extents.uploads());
    names.addAll(levels.read(Shape::coldObjects));
    return names;
  }

  boolean needsFlush() {
    return policy.isFull(levels.shape().active());
  }

  /** The compactions of cold trees take turns, so a stalled store holds up all of them. */
  long writerPauseNanos() {
    long pause = policy.pauseNanos(levels.shape());
    return pause > 0 && isCold() && tree.cold().stalled() ? 0 : pause;
  }

  /** Flushes a memtable if one is due. Returns whether it did. */
  boolean flushIfDue() {
    return flush(false);
  }

  /** Flushes the records that the memtables have now. */
  void flushAll() {
    exclusively(
        flushing,
        () -> {
          int memtables = levels.shape().memtables().size();
          for (int i = 0; i < memtables; i++) {
            flush(true);
          }
          return release();
        });
  }

  private boolean flush(boolean force) {
    return exclusively(
        flushing,
        () -> {
          if (levels.shape().memtables().size() == 1) {
            Memtable active = levels.shape().active();
            if (!(force ? active.tree().ascending(null, null).next() : isDue(active))) {
              return false;
            }
            withUnlistedPages(this::switchMemtable);
          }
          withUnlistedPages(() -> writeToLevel0(levels.shape().memtables().getLast()));
          return true;
        });
  }

  private boolean isDue(Memtable active) {
    long now = System.nanoTime();
    if (active.bytes() != observedBytes) {
      observedBytes = active.bytes();
      observedNanos = now;
    }
    return policy.isFull(active)
        || (policy.flushesWhenIdle(active) && now - observedNanos >= IDLE_NANOS);
  }

  private void switchMemtable() {
    kernel.throttle().awaitSpaceToBegin();
    ManifestEntry next =
        createMemtable(kernel, tree.spaceId(), tree.indexId(), nextId.getAndIncrement());
    try {
      levels.excludingWriters(
          () -> commit(new Manifest.Change(List.of(next), Map.of(), WriteTotals.NONE)));
    } catch (EngineException.NoSpace e) {
      host.freeNodes(tree.spaceId(), List.of(next.pageNos()[0]));
      throw e;
    }
  }

  private void writeToLevel0(Memtable frozen) {
    ExtentWriter writer = newWriter(ManifestEntry.State.LEVEL_0, frozen.id());
    writer.discardingOnFailure(() -> {
      for (IndexCursor records = frozen.tree().ascending(null, null); records.next(); ) {
        writer.add(records.key(), records.value());
      }
      writer.cut();
      writer.commit(added ->
          commitExtents(
              added,
              ManifestEntry.State.LEVEL_0,
              Map.of(frozen.id(), ManifestEntry.State.RETIRED_MEMTABLE),
              new WriteTotals(bytes(added), 0, 0)));
    });
  }

  /** Runs a compaction if one is due. Returns whether it did. */
  boolean compactIfDue() {
    return compactOnce(shape -> policy.next(shape, movable));
  }

  /** Empties L0, and L1 as far as it may move. */
  void compactAll() {
    boolean progress = true;
    while (progress) {
      progress = compactOnce(shape -> CompactionPlan.any(shape, movable));
    }
  }

  private boolean compactOnce(Function<Shape, Optional<CompactionPlan>> choice) {
    return exclusively(
        compacting,
        () -> {
          Optional<CompactionPlan> plan = choice.apply(levels.shape());
          plan.ifPresent(chosen -> withUnlistedPages(() -> compact(chosen)));
          return plan.isPresent();
        });
  }

  private void compact(CompactionPlan plan) {
    ExtentWriter writer = newWriter(plan.level(), 0);
    Compaction.Steps steps =
        (added, states) -> {
          long reused = states.values().stream().filter(state -> !state.isRetired()).count();
          commitExtents(added, plan.level(), states, new WriteTotals(0, bytes(added), reused));
        };
    writer.discardingOnFailure(new Compaction(plan, policy, writer, steps, this::release)::run);
  }

  /** Writes the last level directly. */
  public IndexLoader loader() {
    return new Level2Loader(
        newWriter(ManifestEntry.State.LEVEL_2, 0),
        added ->
            commitExtents(
                added, ManifestEntry.State.LEVEL_2, Map.of(), new WriteTotals(bytes(added), 0, 0)));
  }

  private ExtentWriter newWriter(ManifestEntry.State level, long run) {
    return new ExtentWriter(
        extents,
        format,
        host::isSeenByAll,
        sizes.extentBytes(),
        level == ManifestEntry.State.LEVEL_2,
        run);
  }

  private static long bytes(List<Extent> added) {
    return added.stream().mapToLong(extent -> extent.info().bytes()).sum();
  }

  private void commitExtents(
      List<Extent> added,
      ManifestEntry.State level,
      Map<Long, ManifestEntry.State> states,
      WriteTotals totals) {
    // A snapshot below the horizon would take the records with cleared headers for old ones.
    host.logPurgeHorizon();
    commit(
        new Manifest.Change(
            added.stream().map(extent -> ManifestEntry.of(extent, level)).toList(),
            states,
            totals));
  }

  private synchronized void commit(Manifest.Change change) {
    long lsn = levels.manifest().commit(change);
    levels.manifestChanged();
    change
        .states()
        .forEach((id, state) -> {
          if (state.isRetired()) {
            retiredLsns.put(id, lsn);
          }
        });
  }

  /**
   * Frees the retired entries that every replica knows as retired. Returns whether there were any.
   */
  boolean release() {
    return exclusively(
        releasing,
        () -> {
          if (levels.shape().retired().isEmpty()) {
            return false;
          }
          List<ManifestEntry> unused = retiredUpTo(host.replicasAppliedLsn());
          unused.forEach(this::releaseEntry);
          return !unused.isEmpty();
        });
  }

  private synchronized List<ManifestEntry> retiredUpTo(long lsn) {
    return levels.shape().retired().stream()
        .filter(entry -> retiredLsns.getOrDefault(entry.id(), kernel.redo().recoveredLsn()) <= lsn)
        .toList();
  }

  private void releaseEntry(ManifestEntry entry) {
    kernel.awaitSpaceToContinue();
    withUnlistedPages(() -> new EntryPages(tree, host).free(entry, () -> unlist(entry)));
  }

  private void withUnlistedPages(Runnable work) {
    kernel.spaces().traceList().during(tree.spaceId(), work);
  }

  private synchronized void unlist(ManifestEntry entry) {
    levels.manifest().remove(entry);
    levels.manifestChanged();
    retiredLsns.remove(entry.id());
  }

  private boolean exclusively(ReentrantLock lock, BooleanSupplier work) {
    lock.lock();
    try {
      return !closing() && ColdRequests.givingWay(this::closing, work::getAsBoolean);
    } catch (ExtentStore.Cancelled | EngineException.Interrupted e) {
      return false;
    } finally {
      lock.unlock();
    }
  }

  /** Cancels the work in progress, waits for it and refuses any more. */
  void close() {
    closed = true;
    for (ReentrantLock lock : List.of(flushing, compacting, releasing)) {
      exclusively(lock, () -> false);
    }
  }
}
