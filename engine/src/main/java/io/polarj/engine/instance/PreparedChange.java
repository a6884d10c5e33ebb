package io.polarj.engine.instance;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.dictionary.StoredTable.StoredIndex;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.table.IndexBuild;
import io.polarj.engine.table.TableContents;
import io.polarj.engine.table.TableCopy;
import io.polarj.engine.table.TableData;
import io.polarj.engine.table.TableRegistry;
import java.util.ArrayList;
import java.util.List;

/**
 * The storage for one {@link TableChange}: a copy of the table, or its new indexes. It is invisible
 * until the dictionary commits it. The caller keeps writers out of the table. Used by one thread.
 */
final class PreparedChange {
  private final DataDefinition ddl;
  private final Kernel kernel;
  private final TableRegistry tables;
  private final TableChange change;
  private final StoredTable old;
  private final List<BTree> builtIndexes = new ArrayList<>();
  private StoredTable result;

  PreparedChange(
      DataDefinition ddl,
      Kernel kernel,
      TableRegistry tables,
      TableChange change,
      StoredTable old) {
    this.ddl = ddl;
    this.kernel = kernel;
    this.tables = tables;
    this.change = change;
    this.old = old;
  }

  boolean copies() {
    return change.conversion() != null;
  }

  /** Whether the change reads rows or drops indexes, which requires recovery to be complete. */
  boolean touchesData() {
    return copies() || setsCounter() || !change.definition().indexes().equals(old.def().indexes());
  }

  long oldId() {
    return old.id();
  }

  StoredTable result() {
    return result;
  }

  void build() {
    TableDef def = TableDefinitions.withoutCounter(change.definition());
    TableDefinitions.require(def);
    if (copies()) {
      kernel.awaitRoom();
      result = ddl.createStorage(def);
      new TableCopy(tables.of(old).data(), tables.of(result).data(), change.conversion()).run();
      return;
    }
    List<IndexDef> indexes = new ArrayList<>();
    List<StoredIndex> roots = new ArrayList<>();
    for (IndexDef index : def.indexes()) {
      StoredIndex root = index.id() == 0 ? buildIndex(def, index) : existingIndex(index);
      roots.add(root);
      indexes.add(TableDefinitions.withId(index, root.indexId()));
    }
    result = new StoredTable(TableDefinitions.with(def, old.id(), 0, indexes), roots);
  }

  private StoredIndex existingIndex(IndexDef index) {
    return old.indexes().stream()
        .filter(root -> root.indexId() == index.id())
        .findFirst()
        .orElseThrow();
  }

  private StoredIndex buildIndex(TableDef def, IndexDef index) {
    kernel.awaitRoom();
    StoredIndex root = ddl.createIndexTree(old);
    builtIndexes.add(tree(root));
    IndexDef numbered = TableDefinitions.withId(index, root.indexId());
    new IndexBuild(tables.of(old).data(), def, numbered, builtIndexes.getLast()).run();
    return root;
  }

  /** Releases whatever {@link #build} has created, even if it failed. */
  void abandon() {
    builtIndexes.forEach(this::free);
    if (copies() && result != null) {
      tables.discard(result.id());
      kernel.dropSpace(result.spaceId());
    }
  }

  /** Sets the AUTO_INCREMENT counter. A copy continues the old table's counter by default. */
  void adjustCounter() {
    if (copies() || setsCounter()) {
      long next =
          setsCounter()
              ? TableDefinitions.firstAutoIncrement(change.definition())
              : tables.of(old).peekAutoIncrement();
      contents().resetAutoIncrement(next);
    }
  }

  TableContents contents() {
    return new TableContents(tables.preview(result, copies() ? result : old).data());
  }

  /** The dictionary rows that commit the change. */
  List<StoredTable> rows(long version) {
    TableDef def = result.def();
    if (!copies()) {
      return List.of(
          result.withDef(TableDefinitions.renamed(def, def.schema(), def.name(), version)));
    }
    // Of two tables with one name, the newer one counts. The old one therefore moves with its copy.
    return change.table().equals(ObjectName.of(def))
        ? List.of(result)
        : List.of(
            result,
            old.withDef(TableDefinitions.renamed(old.def(), def.schema(), def.name(), version)));
  }

  /** After the commit, releases the old table or the dropped indexes. */
  void releaseOld(DdlStatement statement, StoredTable committed) {
    if (copies()) {
      tables.discard(old.id());
      return;
    }
    for (StoredIndex root : old.indexes()) {
      if (!result.indexes().contains(root)) {
        TableData data = tables.of(committed).data();
        statement.afterRelease(() -> {
          // Purge may still be working with the old definition.
          data.awaitBackgroundWork();
          data.unlessDropped(() -> free(tree(root)));
        });
      }
    }
  }

  private boolean setsCounter() {
    return change.definition().options().containsKey(TableDefinitions.AUTO_INCREMENT);
  }

  private BTree tree(StoredIndex root) {
    return new BTree(
        kernel, kernel.treeLatches(), old.spaceId(), root.rootPageNo(), root.indexId());
  }

  private void free(BTree tree) {
    TreePages.free(kernel, tree);
    kernel.treeLatches().remove(tree.indexId());
  }
}
