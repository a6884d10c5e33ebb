package io.polarj.engine.instance;

import io.polarj.engine.alter.ObservedContents;
import io.polarj.engine.alter.SortSpace;
import io.polarj.engine.alter.VectorTraining;
import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogEdit;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.DdlEngine;
import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.RecycleBin;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableChange.Verifier;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.binlog.PrimaryBinlog;
import io.polarj.engine.codec.RowLayout;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.dictionary.StoredTable.StoredIndex;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.NewFeatures;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Recycled;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.table.TableContents;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.Purge;
import io.polarj.engine.trx.Transactions;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.spill.SpillSpace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, changes and drops schemas and tables. A change commits with one dictionary row, under
 * exclusive metadata locks on every node. Files and trees are created before that row and removed
 * after it. Startup removes those that a crash left without a row. Tables stay readable and
 * writable while they are copied or indexed. Thread-safe.
 */
public final class PrimaryDdl implements DdlEngine {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryDdl.class);

  /** Keeps the key of a catalog object within the limit of the dictionary tree. */
  private static final int MAX_OBJECT_NAME_LENGTH = 300;

  private final Kernel kernel;
  private final Transactions transactions;
  private final Dictionary dictionary;
  private final CatalogCache catalog;
  private final TableRegistry tables;

  private final TableFiles files;
  private final Purge purge;
  private final PrimaryBinlog binlog;
  private final DdlRunner statements;
  private final Object dictionaryLock = new Object();
  private volatile SortSpace sortSpace;
  final PrimaryRecycleBin bin;
  final BuildCheckpoints buildCheckpoints;

  PrimaryDdl(PrimaryComponents components) {
    kernel = components.kernel;
    transactions = components.transactions;
    dictionary = components.dictionary;
    catalog = components.catalog;
    tables = components.tables;
    purge = components.purge;
    binlog = components.binlog;
    files = components.tableFiles;
    statements = components.ddlStatements;
    buildCheckpoints = components.buildCheckpoints;
    sortSpace = SortSpace.of(SpillSpace.inSystemDirectory(), components.config.bufferPoolBytes());
    bin = new PrimaryRecycleBin(this, components);
  }

  @Override
  public RecycleBin recycleBin() {
    return bin;
  }

  @Override
  public boolean readOnly() {
    return false;
  }

  @Override
  public Catalog catalog() {
    return catalog;
  }

  @Override
  public FormatLevel formatLevel() {
    return kernel.formatLevel();
  }

  @Override
  public Optional<Long> nextAutoIncrement(TableDef table) {
    return table.autoIncrementColumn() < 0
        ? Optional.empty()
        : Optional.of(tables.nextAutoIncrement(table.id()));
  }

  @Override
  public <T> T runDdl(DdlRequest request, Supplier<T> statement) {
    return statements.call(request, _ -> statement.get());
  }

  @Override
  public void blockWriters(List<ObjectName> names, int waitSeconds) {
    statements.run(waitSeconds, statement -> statement.lock(names, MetadataMode.SHARED_NO_WRITE));
  }

  @Override
  public void blockDdl(List<ObjectName> names, int waitSeconds) {
    statements.run(waitSeconds, statement -> statement.lock(names, MetadataMode.SHARED_UPGRADABLE));
  }

  @Override
  public void interruptDefinition(Thread thread) {
    DdlStatement statement = statements.of(thread);
    if (statement != null) {
      statement.interrupt();
    }
  }

  @Override
  public boolean hasFreeRowVersion(TableDef table) {
    return rowVersion(table) < RowLayout.MAX_VERSION;
  }

  @Override
  public boolean hasRowVersions(TableDef table) {
    return rowVersion(table) > 0;
  }

  /** The highest version among the table and its partitions. */
  private int rowVersion(TableDef table) {
    Map<Long, StoredTable> stored = catalog.complete().byId();
    return stored.get(table.id()).withLeafIds().stream()
        .mapToInt(id -> stored.get(id).layout().version())
        .max()
        .orElseThrow();
  }

  /** Where index builds sort. The default is the JVM's temporary directory. */
  public void spillSpace(SpillSpace files) {
    sortSpace = new SortSpace(files, sortSpace.memoryBytes());
  }

  /** Runs a change under exclusive metadata locks. */
  private <T> T change(int waitSeconds, Supplier<T> work, ObjectName... names) {
    return statements.call(
        waitSeconds,
        statement -> {
          statement.lock(List.of(names), MetadataMode.EXCLUSIVE);
          return commit(statement, work);
        });
  }

  /** Changes the dictionary and returns when the change is durable and visible. */
  <T> T commit(DdlStatement statement, Supplier<T> work) {
    statement.beforeCommit();
    T result;
    long lsn;
    synchronized (dictionaryLock) {
      try {
        result = binlog.withDdlEvent(work);
      } finally {
        catalog.publishChanges(dictionary.version());
      }
      indexNames();
      lsn = kernel.redo().newestLsn();
    }
    statement.markChanged();
    kernel.redo().waitDurable(lsn);
    transactions.advance(lsn);
    return result;
  }

  /** Without the index, a start reads all tables. The next DDL statement tries again. */
  void indexNames() {
    synchronized (dictionaryLock) {
      try {
        if (kernel.formatLevel().atLeast(FormatLevel.V0_7)) {
          dictionary.indexNames(catalog);
        }
      } catch (EngineException.NoSpace e) {
        LOG.warn("the index of table names stays incomplete: {}", e.getMessage());
      }
    }
  }

  @Override
  public void createSchema(String schema, Collation collation, int waitSeconds) {
    NewFeatures.in(collation).forEach(this::requireFormat);
    kernel.throttle().awaitSpaceToBegin();
    change(
        waitSeconds,
        () -> {
          if (catalog.schemaExists(schema)) {
            throw new EngineException.AlreadyExists(schema);
          }
          return dictionary.putSchema(schema, collation);
        },
        ObjectName.ofSchema(schema));
  }

  @Override
  public void alterSchema(String schema, Collation collation, int waitSeconds) {
    NewFeatures.in(collation).forEach(this::requireFormat);
    kernel.throttle().awaitSpaceToBegin();
    change(
        waitSeconds,
        () -> {
          if (!catalog.schemaExists(schema)) {
            throw new EngineException.NoSuchSchema(schema);
          }
          return dictionary.alterSchema(schema, collation, catalog.complete());
        },
        ObjectName.ofSchema(schema));
  }

  @Override
  public void changeObjects(UnaryOperator<CatalogObjects> edit, int waitSeconds) {
    kernel.throttle().awaitSpaceToBegin();
    change(
        waitSeconds,
        () -> {
          CatalogObjects changed = edit.apply(catalog.objects());
          List<ObjectKey> keys = changed.differences(catalog.objects());
          keys.stream().filter(key -> changed.definition(key) != null).forEach(this::requireValid);
          return keys.isEmpty() ? 0 : dictionary.putObjects(keys, changed);
        });
  }

  private void requireValid(ObjectKey key) {
    if (key.kind().inSchema() && !catalog.schemaExists(key.schema())) {
      throw new EngineException.NoSuchSchema(key.schema());
    }
    if (key.kind() == ObjectKey.Kind.VIEW && catalog.table(key.schema(), key.name()) != null) {
      throw new EngineException.AlreadyExists(key.schema() + "." + key.name());
    }
    if (key.name().length() > MAX_OBJECT_NAME_LENGTH) {
      throw new EngineException.NotSupported(
          "names of more than " + MAX_OBJECT_NAME_LENGTH + " characters");
    }
  }

  private void requireNoView(ObjectName name) {
    if (catalog.objects().hasView(name.schema(), name.table())) {
      throw new EngineException.AlreadyExists(name.toString());
    }
  }

  @Override
  public void dropSchema(String schema, int waitSeconds) {
    SpaceReserve.use(
        () -> statements.run(waitSeconds, statement -> removeSchema(statement, schema)));
    purge.wake();
  }

  private void removeSchema(DdlStatement statement, String schema) {
    statement.lockSchemaAndTables(schema);
    if (!catalog.schemaExists(schema)) {
      throw new EngineException.NoSuchSchema(schema);
    }
    Recycled origin = bin.admit(Recycled.Cause.DROP_DATABASE, schema);
    List<TableDef> dropped = origin == null ? catalog.tables(schema) : List.of();
    commit(
        statement,
        () -> {
          dictionary.dropSchema(schema, catalog.complete(), origin);
          return null;
        });
    for (TableDef table : dropped) {
      tables.discard(table.id());
      Partitioning.tableIds(table).forEach(tables::discard);
    }
  }

  private void requireFormat(TableDef def) {
    NewFeatures.firstIn(def).ifPresent(this::requireFormat);
    if (def.columns().stream().anyMatch(column -> column.type().kind() == TypeKind.VECTOR)) {
      requireFormat(FormatLevel.V0_7, "the type VECTOR");
    }
  }

  private void requireFormat(String feature) {
    requireFormat(FormatLevel.V0_3, feature);
  }

  /** Verifies the store for a table that begins to use it. The dictionary lock is not held. */
  void prepareColdStore(TableDef table) {
    if (TableStorage.anyCold(table)) {
      files.prepareColdStore();
    }
  }

  @Override
  public TableDef createTable(TableDef given, int waitSeconds) {
    requireFormat(given);
    prepareColdStore(given);
    kernel.throttle().awaitSpaceToBegin();
    return statements.call(
        waitSeconds,
        statement -> {
          statement.lock(List.of(ObjectName.of(given)), MetadataMode.EXCLUSIVE);
          requireNewName(given);
          // Outside the dictionary lock, so that concurrent statements share their waits for
          // storage.
          List<StoredTable> rows = buildWithLeaves(TableDefinitions.withoutCounter(given));
          return commitNew(statement, given, rows);
        });
  }

  /** Removes the files if the statement fails before its rows can be in the dictionary. */
  private TableDef commitNew(DdlStatement statement, TableDef given, List<StoredTable> rows) {
    StoredTable table = rows.getFirst();
    AtomicBoolean stored = new AtomicBoolean();
    try {
      return commit(
          statement,
          () -> {
            requireNoView(ObjectName.of(given)); // Views can change without the name's lock.
            long first = TableDefinitions.firstAutoIncrement(given);
            if (first != 1) {
              dictionary.autoIncrement(table.id(), first);
            }
            stored.set(true);
            dictionary.putTables(rows);
            return table.def();
          });
    } catch (EngineException e) {
      if (!stored.get() && kernel.redo().healthy()) {
        kernel.spaces().dropAll(rows.stream().map(StoredTable::spaceId).toList());
      }
      throw e;
    }
  }

  void requireNewName(TableDef given) {
    if (!catalog.schemaExists(given.schema())) {
      throw new EngineException.NoSuchSchema(given.schema());
    }
    if (catalog.table(given.schema(), given.name()) != null) {
      throw new EngineException.AlreadyExists(given.schema() + "." + given.name());
    }
    requireNoView(ObjectName.of(given));
  }

  /** Assigns new ids to a table and its indexes. The caller holds the dictionary lock. */
  private TableDef numbered(TableDef given) {
    TableDefinitions.require(given);
    long first = dictionary.reserveIds(1 + given.indexes().size());
    List<IndexDef> indexes = new ArrayList<>();
    for (int i = 0; i < given.indexes().size(); i++) {
      IndexDef index = KeyVersions.created(given, given.indexes().get(i), kernel.formatLevel());
      indexes.add(TableDefinitions.withId(index, first + 1 + i));
    }
    return TableDefinitions.with(
        KeyVersions.upgradeAll(given), first, dictionary.nextVersion(), indexes);
  }

  /** Creates an empty table, followed by its leaves. */
  private List<StoredTable> buildWithLeaves(TableDef given) {
    List<TableDef> defs;
    synchronized (dictionaryLock) {
      defs = numberedWithLeaves(VectorTraining.untrained(given));
    }
    return files.create(defs);
  }

  private List<TableDef> numberedWithLeaves(TableDef given) {
    TableDef table = numbered(given);
    Partitioning partitioning = Partitioning.of(table);
    if (partitioning == null) {
      return List.of(table);
    }
    List<TableDef> defs = new ArrayList<>();
    for (int leaf = 0; leaf < partitioning.leaves().size(); leaf++) {
      defs.add(numbered(partitioning.leafDefinition(table, leaf)));
    }
    Partitioning stored =
        partitioning.withLeaves(
            leaf -> partitioning.leaves().get(leaf).withTableId(defs.get(leaf).id()));
    defs.addFirst(table.withExtension(Partitioning.class, stored));
    return defs;
  }

  StoredTable require(String schema, String table) {
    StoredTable stored = catalog.stored(schema, table);
    if (stored == null) {
      throw new EngineException.NoSuchTable(schema, table);
    }
    return stored;
  }

  @Override
  public void dropTable(String schema, String table, int waitSeconds) {
    SpaceReserve.use(() -> remove(schema, table, Recycled.Cause.DROP_TABLE, waitSeconds));
  }

  @Override
  public void truncateTable(String schema, String table, int waitSeconds) {

    SpaceReserve.use(() -> remove(schema, table, Recycled.Cause.TRUNCATE_TABLE, waitSeconds));
  }

  /** Recycles a table, or removes it and then its leaves, which are unreachable without it. */
  private void remove(String schema, String table, Recycled.Cause cause, int waitSeconds) {
    require(schema, table);
    List<Long> ids =
        change(
            waitSeconds,
            () -> {
              StoredTable stored = require(schema, table);
              List<StoredTable> rows = new ArrayList<>();
              if (cause == Recycled.Cause.TRUNCATE_TABLE) {
                // The new rows are the commit point: of two tables with one name, the newer wins.
                rows.addAll(buildWithLeaves(stored.def()));
              }
              Recycled origin = bin.admit(cause, schema);
              if (origin != null) {
                rows.addAll(bin.recycledRows(stored, origin));
              }
              if (!rows.isEmpty()) {
                dictionary.putTables(rows);
              }
              List<Long> removed = origin == null ? stored.withLeafIds() : List.of();
              removed.forEach(dictionary::removeTable);
              return removed;
            },
            new ObjectName(schema, table));
    ids.forEach(tables::discard);
    purge.wake();
  }

  @Override
  public void exchangePartition(
      ObjectName name,
      int leaf,
      ObjectName otherName,
      Consumer<TableChange.Contents> check,
      int waitSeconds) {
    statements.run(
        waitSeconds,
        statement -> {
          statement.lock(List.of(name), MetadataMode.SHARED_UPGRADABLE);
          statement.lock(List.of(otherName), MetadataMode.SHARED_NO_WRITE);
          StoredTable table = require(name.schema(), name.table());
          StoredTable other = require(otherName.schema(), otherName.table());
          awaitBackgroundRollbacks(statement, waitSeconds);
          statement.runScan(() -> check.accept(new TableContents(tables.of(other).data())));
          statement.lock(List.of(name, otherName), MetadataMode.EXCLUSIVE);
          StoredTable stored = catalog.stored(Partitioning.tableIds(table.def()).get(leaf));
          PartitionExchange exchange = new PartitionExchange(table, leaf, stored, other);
          exchange.adjustCounters(tables);
          dictionary.floors().remove(stored.id()); // An ordinary table takes any row.
          commit(
              statement,
              () ->
                  dictionary.putTables(
                      exchange.rows(dictionary.nextVersion(), kernel.redo().newestLsn() + 1)));
        });
  }

  @Override
  public void renameTables(List<TableRename> steps, int waitSeconds) {
    List<ObjectName> names =
        steps.stream().flatMap(step -> Stream.of(step.from(), step.to())).toList();
    statements.run(
        waitSeconds,
        statement -> {
          statement.lock(names, MetadataMode.EXCLUSIVE);
          statement.lock(
              names.stream().flatMap(name -> catalog.relatedTables(name).stream()).toList(),
              MetadataMode.SHARED_NO_WRITE);
          CatalogEdit edit = new CatalogEdit(catalog);
          steps.forEach(step -> edit.rename(step.from(), step.to()));
          alterTables(edit.changes(), Verifier.NONE, waitSeconds);
        });
  }

  @Override
  public void alterTables(List<TableChange> changes, Verifier verifier, int waitSeconds) {
    changes.forEach(change -> requireFormat(change.definition()));
    statements.run(
        waitSeconds,
        statement -> complete(statement, prepare(statement, changes, verifier, waitSeconds, null)));
  }

  /** Makes a change in the thread's statement, without failing any other. */
  void alterQuietly(DdlStatement statement, TableChange change, QuietChange quiet) {
    complete(statement, prepare(statement, List.of(change), Verifier.NONE, 0, quiet));
  }

  private void complete(DdlStatement statement, Collection<PreparedTable> prepared) {
    SpaceReserve.use(() -> commit(statement, () -> store(prepared)));
    prepared.forEach(change -> change.releaseOld(statement));
    purge.wake();
  }

  /**
   * Builds and verifies the changes while the tables are in use, then locks them exclusively.
   * {@code quiet} is null for a statement of a user.
   */
  private Collection<PreparedTable> prepare(
      DdlStatement statement,
      List<TableChange> changes,
      Verifier verifier,
      int waitSeconds,
      QuietChange quiet) {
    List<ObjectName> names =
        changes.stream()
            .flatMap(change -> Stream.of(change.table(), ObjectName.of(change.definition())))
            .toList();
    statement.lock(names, MetadataMode.SHARED_UPGRADABLE);
    names.forEach(this::requireNoView);
    Map<ObjectName, PreparedTable> prepared = new LinkedHashMap<>();
    try (TableBuilds builds = new TableBuilds(kernel, transactions, statement, sortSpace, quiet)) {
      for (TableChange change : changes) {
        StoredTable old = require(change.table().schema(), change.table().table());
        PreparedTable storage = new PreparedTable(this, kernel, tables, catalog, change, old);
        prepared.put(ObjectName.of(change.definition()), storage);
        if (storage.movesRows()) {
          statement.lock(List.of(change.table()), MetadataMode.SHARED_NO_WRITE);
        }
        if (storage.touchesData()) {
          awaitBackgroundRollbacks(statement, waitSeconds);
        }
        storage.load(builds);
      }
      builds.finish(names);
      if (prepared.values().stream().anyMatch(PreparedTable::touchesData)) {
        // A writer may have started one meanwhile.
        awaitBackgroundRollbacks(statement, waitSeconds);
      }
      verifier.verify(name -> {
        statement.lock(List.of(name), MetadataMode.SHARED_NO_WRITE);
        awaitBackgroundRollbacks(statement, waitSeconds);
        TableChange.Contents contents =
            prepared.containsKey(name)
                ? prepared.get(name).contents()
                : new TableContents(tables.of(require(name.schema(), name.table())).data());
        return new ObservedContents(contents, builds.progress(), statement::runScan);
      });
      statement.lock(names, MetadataMode.EXCLUSIVE);
      statement.beforeCommit(); // Here, because a refusal must release the builds.
      prepared.values().forEach(PreparedTable::adjustCounter);
      prepared.values().forEach(table -> table.adjustFloors(dictionary.floors()));
      prepared.values().forEach(PreparedTable::removeCheckpoints);
    } catch (RuntimeException | Error e) {
      abandon(prepared.values(), statement.losesPrimary(), e);
      throw e;
    }
    return prepared.values();
  }

  /** Background rollbacks hold no metadata locks, but need the indexes that they have changed. */
  void awaitBackgroundRollbacks(DdlStatement statement, int waitSeconds) {
    transactions.backgroundRollbacks().await(waitSeconds * 1000L, statement::checkInterrupted);
  }

  /** Frees the pages of a tree that is no longer in use. */
  void freeTree(StoredTable table, StoredIndex index) {
    files.freeTree(table, index);
  }

  private static void abandon(
      Collection<PreparedTable> changes, boolean mayBeRepeated, Throwable cause) {
    try {
      changes.forEach(change -> change.abandon(mayBeRepeated));
    } catch (EngineException e) {
      if (e != cause) {
        cause.addSuppressed(e);
      }
    }
  }

  private long store(Collection<PreparedTable> changes) {
    long version = dictionary.nextVersion();
    long lsn =
        dictionary.putTables(
            changes.stream().flatMap(change -> change.rows(version).stream()).toList());
    changes.forEach(change -> change.replacedIds().forEach(dictionary::removeTable));
    return lsn;
  }

  /** Creates an empty table that the dictionary does not list yet, without its leaves. */
  StoredTable createStorage(TableDef def) {
    return createStorage(List.of(def)).getFirst();
  }

  List<StoredTable> createStorage(List<TableDef> defs) {
    List<TableDef> numbered;
    synchronized (dictionaryLock) {
      numbered = defs.stream().map(this::numbered).toList();
    }
    return files.create(numbered);
  }

  /** Creates an empty index tree that the dictionary does not list yet. */
  StoredIndex createIndexTree(StoredTable table) {
    long id;
    synchronized (dictionaryLock) {
      id = dictionary.reserveIds(1);
    }
    return new StoredIndex(id, files.createTree(table.def(), id), 0);
  }
}
