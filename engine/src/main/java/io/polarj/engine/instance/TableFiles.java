package io.polarj.engine.instance;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.dictionary.StoredTable.StoredIndex;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lsm.LsmMaintenance;
import io.polarj.engine.lsm.LsmTrees;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.reclaim.FreeQueue;
import io.polarj.engine.reclaim.UnusedPages;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.space.SpaceReserve;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** Creates the files and the empty trees of tables, and frees trees. Thread-safe. */
final class TableFiles {
  /** Files that are created together share the writes of the file system's journal. */
  private static final int CONCURRENT_FILES = 128;

  /** A table with few partitions is not worth a thread. */
  private static final int MIN_FILES_PER_THREAD = 16;

  private final Kernel kernel;
  private final LsmMaintenance lsm;
  private final LsmTrees lsmTrees;
  private final FreeQueue pages;

  TableFiles(Kernel kernel, LsmMaintenance lsm, LsmTrees lsmTrees, FreeQueue pages) {
    this.kernel = kernel;
    this.lsm = lsm;
    this.lsmTrees = lsmTrees;
    this.pages = pages;
  }

  /** Throws {@code ColdStoreFailure} unless the store can be used. It may wait for the store. */
  void prepareColdStore() {
    lsmTrees.prepareColdStore();
  }

  /**
   * Creates all of the tables, whose ids are assigned, or none. A snapshot that is already open on
   * any node gets {@code TableChanged} from them.
   */
  List<StoredTable> create(List<TableDef> defs) {
    StoredTable[] created = new StoredTable[defs.size()];
    AtomicInteger next = new AtomicInteger();
    AtomicReference<RuntimeException> failure = new AtomicReference<>();
    Runnable work =
        () -> {
          try {
            for (int i = next.getAndIncrement();
                i < created.length && failure.get() == null;
                i = next.getAndIncrement()) {
              created[i] = create(defs.get(i));
            }
          } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
          }
        };
    try (ExecutorService helpers =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("create-table").factory())) {
      int count = Math.min(defs.size() / MIN_FILES_PER_THREAD, CONCURRENT_FILES - 1);
      IntStream.range(0, count).forEach(_ -> helpers.execute(SpaceReserve.inherited(work)));
      work.run();
    }
    if (failure.get() != null) {
      if (failure.get() instanceof EngineException.NoSpace) {
        Arrays.stream(created)
            .filter(Objects::nonNull)
            .forEach(table -> kernel.dropSpace(table.spaceId()));
      }
      throw failure.get();
    }
    return List.of(created);
  }

  private StoredTable create(TableDef def) {
    long builtLsn = kernel.newestLsn() + 1;
    int spaceId = Math.toIntExact(def.id());
    kernel.createSpace(spaceId);
    List<StoredIndex> stored = new ArrayList<>();
    try {
      for (IndexDef index : def.indexes()) {
        stored.add(new StoredIndex(index.id(), createTree(def, index.id()), builtLsn));
      }
    } catch (EngineException.NoSpace e) {
      kernel.dropSpace(spaceId);
      throw e;
    }
    return new StoredTable(def, stored);
  }

  /** Frees the pages of a tree that no node uses any more. */
  void freeTree(StoredTable table, StoredIndex index) {
    if (IndexStructure.of(table.def()) == IndexStructure.LSM) {
      lsmTrees.destroy(table.spaceId(), index.rootPageNo(), index.indexId());
    } else {
      pages.freeSoon(UnusedPages.ofTree(table.spaceId(), index.rootPageNo(), index.indexId()));
    }
    kernel.treeLatches().remove(index.indexId());
  }

  /** Returns the root page of an empty tree in the table's file. */
  int createTree(TableDef table, long indexId) {
    int spaceId = Math.toIntExact(table.id());
    if (IndexStructure.of(table) == IndexStructure.LSM) {
      return lsm.createTree(spaceId, indexId);
    }
    Mtr mtr = kernel.begin();
    try {
      int root = BTree.create(mtr, spaceId, indexId);
      mtr.commit();
      return root;
    } finally {
      mtr.close();
    }
  }
}
