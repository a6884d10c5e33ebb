package io.polarj.engine.instance;

import io.polarj.engine.background.FileTasks;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.dictionary.StoredTable.StoredIndex;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lsm.LsmTrees;
import io.polarj.engine.lsm.compaction.LsmMaintenance;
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
import java.util.stream.IntStream;

/** Creates the files and the empty trees of tables, and frees trees. Thread-safe. */
final class TableFiles {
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
    long builtLsn = kernel.redo().newestLsn() + 1;
    StoredTable[] created = new StoredTable[defs.size()];
    List<Runnable> tasks =
        IntStream.range(0, created.length)
            .mapToObj(i -> SpaceReserve.inherited(() -> created[i] = create(defs.get(i), builtLsn)))
            .toList();
    try {
      FileTasks.forEach(tasks, Runnable::run);
    } catch (EngineException.NoSpace e) {
      kernel
          .spaces()
          .dropAll(
              Arrays.stream(created).filter(Objects::nonNull).map(StoredTable::spaceId).toList());
      throw e;
    }
    return List.of(created);
  }

  private StoredTable create(TableDef def, long builtLsn) {
    int spaceId = Math.toIntExact(def.id());
    kernel.spaces().create(spaceId);
    List<StoredIndex> stored = new ArrayList<>();
    try {
      for (IndexDef index : def.indexes()) {
        stored.add(new StoredIndex(index.id(), createTree(def, index.id()), builtLsn));
      }
    } catch (EngineException.NoSpace e) {
      kernel.spaces().drop(spaceId);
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
    try (Mtr mtr = kernel.begin()) {
      int root = BTree.create(mtr, spaceId, indexId);
      mtr.commit();
      return root;
    }
  }
}
