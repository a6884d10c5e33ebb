package io.polarj.engine.instance;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.changebuffer.ChangeBuffer;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.dictionary.StoredTable.StoredIndex;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lock.RowLocks;
import io.polarj.engine.reclaim.FreeQueue;
import io.polarj.engine.reclaim.PageReclaimer;
import io.polarj.engine.space.DatabaseHeader;
import io.polarj.engine.space.SpaceShrinker;
import io.polarj.engine.trx.UndoSegments;
import io.polarj.platform.FormatLevel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Starts and stops the primary's background work on pages: merging, reclaiming and shrinking. */
final class PageMaintenance {
  final PageReclaimer reclaimer;
  final ChangeBuffer changeBuffer;
  final FreeQueue freeQueue;
  final SpaceShrinker undoShrinker;
  private final Kernel kernel;
  private final int changeBufferRoot;

  /** Must be created before any page is changed and any table is read. */
  PageMaintenance(Kernel kernel, EngineConfig config) {
    this.kernel = kernel;
    freeQueue = new FreeQueue(kernel);
    undoShrinker = kernel.spaceMaintenance().newUndoShrinker(kernel);
    changeBufferRoot = DatabaseHeader.CHANGE_BUFFER_ROOT.read(kernel);
    reclaimer = new PageReclaimer(kernel, freeQueue);
    changeBuffer = new ChangeBuffer(kernel, config.changeBufferBytes());
  }

  /** No DDL statement has run since the start. Every stored structure must have its root here. */
  void start(
      CatalogCache catalog,
      Dictionary dictionary,
      Map<Long, List<Integer>> unlistedRoots,
      RowLocks rowLocks) {
    Map<Integer, List<Integer>> roots = new TreeMap<>();
    // A change buffer root of 0 is the header, which is a root anyway.
    roots.put(Tablespaces.DICTIONARY, List.of(SystemPages.DICTIONARY_ROOT, changeBufferRoot));
    roots.put(Tablespaces.UNDO, List.of(SystemPages.UNDO_DIRECTORY));
    for (long id : reclaimer.searched(first -> dictionary.tableIds(first, Integer.MAX_VALUE))) {
      StoredTable table = catalog.stored(id);
      if (table != null) {
        roots.put(
            table.spaceId(),
            Stream.concat(
                    table.indexes().stream().map(StoredIndex::rootPageNo),
                    unlistedRoots.getOrDefault(id, List.of()).stream())
                .toList());
      }
    }
    reclaimer.start(roots);
    freeQueue.start();
    changeBuffer.start(rowLocks::hasLocks);
  }

  /** Returns when all leaked and queued pages are free, also those of idle tablespaces. */
  void reclaimAll(CatalogView catalog) {
    reclaimer.await();
    List.of(Tablespaces.DICTIONARY, Tablespaces.UNDO)
        .forEach(kernel.spaces()::inheritDetachedPages);
    catalog.byId().values().forEach(table -> kernel.spaces().inheritDetachedPages(table.spaceId()));
    freeQueue.drain();
  }

  /** Purge must be paused. */
  void afterPurge(UndoSegments segments) {
    // Replicas of earlier releases do not expect a file to be truncated.
    if (kernel.formatLevel().atLeast(FormatLevel.V0_3)) {
      undoShrinker.run(
          segments::vacateFrom,
          () -> kernel.redo().closing() || kernel.throttle().refusesNewWork());
    }
  }

  Map<String, Long> counters() {
    Map<String, Long> counters = new TreeMap<>(changeBuffer.counters());
    counters.put("Polarj_reclaimed_pages", reclaimer.reclaimedPages());
    counters.put("Polarj_free_queue_length", freeQueue.length());
    return counters;
  }

  /** Call it after purge, rollbacks and DDL have ended, and before the kernel closes. */
  void close() {
    reclaimer.stop();
    boolean allFreed = freeQueue.stop();
    changeBuffer.stop();
    if (kernel.redo().healthy() && allFreed && undoShrinker.tryFinish()) {
      reclaimer.recordCleanShutdown();
    }
  }

  /** Stops the log first, which ends every wait for it. */
  void abandon() {
    kernel.log().fail(new IllegalStateException("the engine was stopped"));
    close();
  }
}
