package io.polarj.engine.instance;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.dictionary.StoredTable.StoredIndex;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.table.IndexBuild;
import io.polarj.engine.table.TableCopy;
import io.polarj.engine.table.TableData;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.Purge;
import io.polarj.engine.trx.Transactions;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Creates, changes and drops schemas and tables. A change commits with one dictionary row, under
 * exclusive metadata locks on every node. Files and trees are created before that row and removed
 * after it; startup removes what a crash left without a row. Tables stay readable while they are
 * copied or indexed. Thread-safe.
 */
final class DataDefinition {
  private final Kernel kernel;
  private final Transactions transactions;
  private final Dictionary dictionary;
  private final CatalogCache catalog;
  private final TableRegistry tables;
  private final TreeLatches latches;
  private final LoserRollback losers;
  private final Purge purge;
  private final DdlRunner statements;
  private final Object dictionaryLock = new Object();

  DataDefinition(
      Kernel kernel,
      Transactions transactions,
      Dictionary dictionary,
      CatalogCache catalog,
      TableRegistry tables,
      LoserRollback losers,
      Purge purge,
      DdlRunner statements) {
    this.kernel = kernel;
    this.transactions = transactions;
    this.dictionary = dictionary;
    this.catalog = catalog;
    this.tables = tables;
    this.latches = kernel.treeLatches();
    this.losers = losers;
    this.purge = purge;
    this.statements = statements;
  }

  /** Runs a change under exclusive metadata locks. */
  private <T> T change(long waitMillis, Supplier<T> work, ObjectName... names) {
    return statements.call(
        waitMillis,
        statement -> {
          statement.lock(List.of(names), MetadataMode.EXCLUSIVE);
          return commit(statement, work);
        });
  }

  /** Changes the dictionary and returns when the change is durable and visible. */
  private <T> T commit(DdlStatement statement, Supplier<T> work) {
    T result;
    long lsn;
    synchronized (dictionaryLock) {
      try {
        result = work.get();
      } finally {
        catalog.publish(dictionary.load());
      }
      lsn = kernel.newestLsn();
    }
    statement.markChanged();
    kernel.waitDurable(lsn);
    transactions.advance(lsn);
    return result;
  }

  void createSchema(String schema, Collation collation, long waitMillis) {
    kernel.awaitRoom();
    change(
        waitMillis,
        () -> {
          if (catalog.schemaExists(schema)) {
            throw new EngineException.AlreadyExists(schema);
          }
          return dictionary.putSchema(schema, collation);
        },
        ObjectName.ofSchema(schema));
  }

  void alterSchema(String schema, Collation collation, long waitMillis) {
    kernel.awaitRoom();
    change(
        waitMillis,
        () -> {
          if (!catalog.schemaExists(schema)) {
            throw new EngineException.NoSuchSchema(schema);
          }
          return dictionary.alterSchema(schema, collation);
        },
        ObjectName.ofSchema(schema));
  }

  void dropSchema(String schema, long waitMillis) {
    statements.run(
        waitMillis,
        statement -> {
          statement.lockSchemaAndTables(schema);
          if (!catalog.schemaExists(schema)) {
            throw new EngineException.NoSuchSchema(schema);
          }
          List<TableDef> dropped = catalog.tables(schema);
          commit(
              statement,
              () -> {
                dictionary.dropSchema(schema);
                return null;
              });
          dropped.forEach(table -> tables.discard(table.id()));
        });
    purge.wake();
  }

  TableDef createTable(TableDef given, long waitMillis) {
    kernel.awaitRoom();
    return change(
        waitMillis,
        () -> {
          if (!catalog.schemaExists(given.schema())) {
            throw new EngineException.NoSuchSchema(given.schema());
          }
          if (catalog.table(given.schema(), given.name()) != null) {
            throw new EngineException.AlreadyExists(given.schema() + "." + given.name());
          }
          StoredTable table = build(TableDefinitions.withoutCounter(given));
          long first = TableDefinitions.firstAutoIncrement(given);
          if (first > 1) {
            dictionary.autoIncrement(table.id(), first);
          }
          dictionary.putTable(table);
          return table.def();
        },
        new ObjectName(given.schema(), given.name()));
  }

  /**
   * Creates the file and the empty trees of a table with new ids. A snapshot that is already open
   * on any node gets {@code TableChanged} from it. The caller holds the dictionary lock.
   */
  private StoredTable build(TableDef given) {
    long builtLsn = kernel.newestLsn() + 1;
    TableDefinitions.require(given);
    long first = dictionary.reserveIds(1 + given.indexes().size());
    List<IndexDef> indexes = new ArrayList<>();
    for (int i = 0; i < given.indexes().size(); i++) {
      indexes.add(TableDefinitions.withId(given.indexes().get(i), first + 1 + i));
    }
    TableDef def =
        TableDefinitions.with(
            KeyVersions.upgradeAll(given), first, dictionary.nextVersion(), indexes);
    int spaceId = Math.toIntExact(first);
    kernel.createSpace(spaceId);
    List<StoredIndex> stored = new ArrayList<>();
    try {
      for (IndexDef index : indexes) {
        stored.add(new StoredIndex(index.id(), createTree(spaceId, index.id()), builtLsn));
      }
    } catch (EngineException.NoSpace e) {
      kernel.dropSpace(spaceId);
      throw e;
    }
    return new StoredTable(def, stored);
  }

  private int createTree(int spaceId, long indexId) {
    Mtr mtr = kernel.begin();
    try {
      int root = BTree.create(mtr, spaceId, indexId);
      mtr.commit();
      return root;
    } finally {
      mtr.close();
    }
  }

  private StoredTable require(String schema, String table) {
    StoredTable stored = catalog.view().table(schema, table);
    if (stored == null) {
      throw new EngineException.NoSuchTable(schema, table);
    }
    return stored;
  }

  void dropTable(String schema, String table, long waitMillis) {
    require(schema, table);
    long id =
        change(
            waitMillis,
            () -> {
              StoredTable stored = require(schema, table);
              dictionary.removeTable(stored.id());
              return stored.id();
            },
            new ObjectName(schema, table));
    tables.discard(id);
    purge.wake();
  }

  void truncateTable(String schema, String table, long waitMillis) {
    require(schema, table);
    losers.await(waitMillis);
    long id =
        change(
            waitMillis,
            () -> {
              StoredTable old = require(schema, table);
              StoredTable empty = build(old.def());
              // Its row is the commit point: of two tables with a name the newer one counts.
              dictionary.putTable(empty);
              dictionary.removeTable(old.id());
              return old.id();
            },
            new ObjectName(schema, table));
    tables.discard(id);
    purge.wake();
  }

  /** Copies the rows into a new table, whose dictionary row replaces the old one. */
  void rebuildTable(
      String schema,
      String table,
      TableDef given,
      UnaryOperator<Object[]> conversion,
      long waitMillis) {
    require(schema, table);
    kernel.awaitRoom();
    losers.await(waitMillis);
    statements.run(
        waitMillis,
        statement -> rebuild(statement, new ObjectName(schema, table), given, conversion));
    purge.wake();
  }

  private void rebuild(
      DdlStatement statement, ObjectName name, TableDef given, UnaryOperator<Object[]> conversion) {
    statement.lock(List.of(name), MetadataMode.SHARED_NO_WRITE);
    StoredTable old = require(name.schema(), name.table());
    TableDef named = TableDefinitions.renamed(given, name.schema(), name.table(), 0);
    StoredTable copy;
    synchronized (dictionaryLock) {
      copy = build(TableDefinitions.withoutCounter(named));
    }
    try {
      new TableCopy(tables.of(old).data(), tables.of(copy).data(), conversion).run();
      statement.lock(List.of(name), MetadataMode.EXCLUSIVE);
    } catch (RuntimeException e) {
      tables.discard(copy.id());
      kernel.dropSpace(copy.spaceId());
      throw e;
    }
    long first = TableDefinitions.firstAutoIncrement(given);
    tables.of(copy).observeAutoIncrement(Math.max(first, tables.of(old).peekAutoIncrement()) - 1);
    commit(
        statement,
        () -> {
          // As in truncateTable: of two tables with one name, the newer one counts.
          dictionary.putTable(copy);
          dictionary.removeTable(old.id());
          return null;
        });
    tables.discard(old.id());
  }

  /**
   * An LSN at or above which every end so far is, and below every snapshot from now on. Nobody
   * writes the table meanwhile, so what is read from it now is what those snapshots see.
   */
  private long publishedLsn() {
    long lsn = transactions.table().newestEnd();
    kernel.waitDurable(lsn);
    return lsn;
  }

  void renameTables(List<TableRename> steps, long waitMillis) {
    change(
        waitMillis,
        () ->
            dictionary.putTables(
                TableRenames.resolve(catalog.view(), steps, dictionary.nextVersion())),
        steps.stream()
            .flatMap(step -> Stream.of(step.from(), step.to()))
            .toArray(ObjectName[]::new));
  }

  void createIndex(String schema, String table, IndexDef given, long waitMillis) {
    require(schema, table);
    kernel.awaitRoom();
    losers.await(waitMillis);
    statements.run(
        waitMillis, statement -> addIndex(statement, new ObjectName(schema, table), given));
  }

  private void addIndex(DdlStatement statement, ObjectName name, IndexDef given) {
    statement.lock(List.of(name), MetadataMode.SHARED_NO_WRITE);
    StoredTable stored = require(name.schema(), name.table());
    IndexDef index;
    long version;
    synchronized (dictionaryLock) {
      index = TableDefinitions.withId(given, dictionary.reserveIds(1));
      version = dictionary.nextVersion();
    }
    List<IndexDef> indexes = new ArrayList<>(stored.def().indexes());
    indexes.add(index);
    TableDef def = TableDefinitions.with(stored.def(), stored.id(), version, indexes);
    TableDefinitions.require(def);
    long builtLsn = publishedLsn();
    int root = createTree(stored.spaceId(), index.id());
    BTree tree = new BTree(kernel, latches, stored.spaceId(), root, index.id());
    try {
      new IndexBuild(tables.of(stored).data(), def, index, tree).run();
      statement.lock(List.of(name), MetadataMode.EXCLUSIVE);
    } catch (RuntimeException e) {
      freeTree(tree);
      throw e;
    }
    List<StoredIndex> roots = new ArrayList<>(stored.indexes());
    roots.add(new StoredIndex(index.id(), root, builtLsn));
    commit(statement, () -> dictionary.putTable(new StoredTable(def, roots)));
  }

  void dropIndex(String schema, String table, String index, long waitMillis) {
    require(schema, table);
    losers.await(waitMillis);
    statements.run(
        waitMillis, statement -> removeIndex(statement, new ObjectName(schema, table), index));
  }

  private void removeIndex(DdlStatement statement, ObjectName name, String index) {
    statement.lock(List.of(name), MetadataMode.EXCLUSIVE);
    StoredTable stored = require(name.schema(), name.table());
    int at = TableDefinitions.secondaryIndex(stored.def(), index);
    List<IndexDef> indexes = new ArrayList<>(stored.def().indexes());
    List<StoredIndex> roots = new ArrayList<>(stored.indexes());
    indexes.remove(at);
    StoredIndex root = roots.remove(at);
    commit(
        statement,
        () -> {
          TableDef def =
              TableDefinitions.with(stored.def(), stored.id(), dictionary.nextVersion(), indexes);
          return dictionary.putTable(new StoredTable(def, roots));
        });
    TableData data = tables.of(require(name.schema(), name.table())).data();
    BTree tree = new BTree(kernel, latches, stored.spaceId(), root.rootPageNo(), root.indexId());
    statement.afterRelease(() -> {
      // Purge may still be working with the old definition.
      data.awaitBackgroundWork();
      data.unlessDropped(() -> freeTree(tree));
    });
  }

  private void freeTree(BTree tree) {
    TreePages.free(kernel, tree);
    latches.remove(tree.indexId());
  }

  /** At start: removes what a crash left of creations and drops that did not get to their end. */
  void cleanUp(FileSystem fileSystem) {
    synchronized (dictionaryLock) {
      dictionary.finishSchemaDrops();
      dictionary.finishBatch();
      CatalogView view = dictionary.load();
      for (Dictionary.Dropped dropped : dictionary.dropped()) {
        StoredTable table = view.byId().get(dropped.tableId());
        if (table != null && named(view, table)) {
          dictionary.forgetDropped(dropped.tableId(), false);
        } else if (table == null && dropped.lsn() == Dictionary.Dropped.NOT_YET) {
          dictionary.noteDropped(dropped.tableId(), kernel.newestLsn());
        }
      }
      for (StoredTable table : view.byId().values()) {
        if (!named(view, table)) {
          dictionary.removeTable(table.id());
        }
      }
      removeOrphans(fileSystem, view);
      // A replica that missed the record of the last change hears of it now.
      catalog.publish(dictionary.load());
    }
  }

  private static boolean named(CatalogView view, StoredTable table) {
    StoredTable current = view.table(table.def().schema(), table.def().name());
    return current != null && current.id() == table.id();
  }

  private void removeOrphans(FileSystem fileSystem, CatalogView view) {
    List<Long> dropped = new ArrayList<>();
    dictionary.dropped().forEach(entry -> dropped.add(entry.tableId()));
    try {
      for (FileStat file : fileSystem.readdir("/data")) {
        long id = TableDefinitions.tableIdOf(file.name());
        if (id >= Dictionary.FIRST_ID && !view.byId().containsKey(id) && !dropped.contains(id)) {
          dictionary.skipId(id);
          kernel.dropSpace(Math.toIntExact(id));
        }
      }
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the data directory can not be read", e);
    }
  }

  /**
   * Removes files of dropped tables that no snapshot anywhere can need. Snapshots are of what is
   * durable, so no crash brings a table back whose file has gone.
   */
  void removeDroppedFiles() {
    for (Dictionary.Dropped dropped : dictionary.dropped()) {
      if (dropped.lsn() >= purge.bound() || catalog.view().byId().containsKey(dropped.tableId())) {
        continue;
      }
      tables.discard(dropped.tableId());
      int spaceId = Math.toIntExact(dropped.tableId());
      if (kernel.spaceExists(spaceId)) {
        kernel.dropSpace(spaceId);
      }
      dictionary.forgetDropped(dropped.tableId(), true);
    }
  }
}
