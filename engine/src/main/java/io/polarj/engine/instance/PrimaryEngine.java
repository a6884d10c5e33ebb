package io.polarj.engine.instance;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.api.HotPages;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.LockMonitor;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.PurgeStatus;
import io.polarj.engine.api.Statistics;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableFile;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.XaBranches;
import io.polarj.engine.binlog.PrimaryBinlog;
import io.polarj.engine.changebuffer.ChangeBuffer;
import io.polarj.engine.codec.RowLayout;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.engine.lock.MetadataLocks;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.partition.PartitionedTable;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.statistics.StatisticsRefresher;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.Transactions;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.progress.Progress;
import io.polarj.platform.spill.SpillSpace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The engine of the one node that writes: the SQL layer's interface to the {@link
 * PrimaryComponents}. Replication uses {@link #bounds}, and tools use {@link #diagnostics}.
 * Thread-safe.
 *
 * <p>It serves queries as soon as the redo has been scanned. A background thread rolls back the
 * transactions that a crash left unfinished, and their rows stay locked until then.
 */
public final class PrimaryEngine implements Engine {
  private final PrimaryComponents components;
  private final Kernel kernel;
  private final Transactions transactions;
  private final CatalogCache catalog;
  private final TableRegistry tables;
  private final DataDefinition ddl;
  private final DdlRunner ddlStatements;
  private final EngineBounds bounds;
  private final EngineDiagnostics diagnostics;
  private final StatisticsRefresher refresher;
  private final PartitionArchiver archiver;
  private final LsmShrinker shrinker;
  private volatile boolean closed;

  /** Creates a database on an empty volume and opens it. */
  public static PrimaryEngine create(FileSystem fileSystem, EngineConfig config) {
    return create(fileSystem, config, FormatLevel.NEWEST);
  }

  /** Creates a database that releases from {@code level} on can read. */
  public static PrimaryEngine create(
      FileSystem fileSystem, EngineConfig config, FormatLevel level) {
    return create(DatabaseStorage.onVolume(fileSystem), config, level);
  }

  public static PrimaryEngine create(
      DatabaseStorage storage, EngineConfig config, FormatLevel level) {
    NewDatabase.create(storage, config, level);
    return open(storage, config);
  }

  /** Whether the volume has a database whose creation was completed. */
  public static boolean exists(FileSystem fileSystem) {
    return Kernel.isFormatted(fileSystem) && !NewDatabase.unfinished(fileSystem);
  }

  /** Opens and recovers the database of a volume without replicas. */
  public static PrimaryEngine open(FileSystem fileSystem, EngineConfig config) {
    return open(DatabaseStorage.onVolume(fileSystem), config);
  }

  public static PrimaryEngine open(DatabaseStorage storage, EngineConfig config) {
    return new PrimaryEngine(
        PrimaryComponents.open(storage, config, /* held= */ false, WarmStart.cold()));
  }

  /**
   * Opens the database of a volume that may have replicas. No page is flushed, nothing is purged
   * and no redo is removed until the caller has set the {@link #bounds}.
   */
  public static PrimaryEngine openHeld(FileSystem fileSystem, EngineConfig config) {
    return openHeld(DatabaseStorage.onVolume(fileSystem), config, WarmStart.cold());
  }

  /**
   * Opens the database on a promoted node. If this fails, the caller closes {@code warm.pages()}.
   */
  public static PrimaryEngine openHeld(
      DatabaseStorage storage, EngineConfig config, WarmStart warm) {
    return new PrimaryEngine(PrimaryComponents.open(storage, config, /* held= */ true, warm));
  }

  private PrimaryEngine(PrimaryComponents components) {
    this.components = components;
    kernel = components.kernel;
    transactions = components.transactions;
    catalog = components.catalog;
    tables = components.tables;
    ddl = components.ddl;
    ddlStatements = components.ddlStatements;
    bounds = new EngineBounds(components);
    diagnostics = new EngineDiagnostics(components);
    archiver = new PartitionArchiver(components);
    refresher =
        new StatisticsRefresher(
            this, tables, components.statistics, transactions.metadataLocks(), kernel.threads());
    shrinker = new LsmShrinker(components, components.lsmSizes, refresher::refreshes);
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
  public Transaction begin(IsolationLevel isolation, boolean readOnly) {
    requireOpen();
    EngineTransaction transaction = transactions.begin(isolation, readOnly);
    DdlStatement enclosing = ddlStatements.of(Thread.currentThread());
    if (enclosing != null) {
      transaction.lockOwner().inheritLocksOf(enclosing.owner());
    }
    return transaction;
  }

  private void requireOpen() {
    if (closed) {
      throw new EngineException.StorageFailure(
          "the engine has stopped; connect again when the node has restarted", null);
    }
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly, Transaction holder) {
    requireOpen();
    EngineTransaction transaction = transactions.begin(isolation, readOnly);
    transaction.lockOwner().inheritLocksOf(((EngineTransaction) holder).lockOwner());
    return transaction;
  }

  @Override
  public Table openTable(Transaction transaction, String schema, String table) {
    return open(lock(transaction, schema, table, MetadataMode.SHARED_READ));
  }

  @Override
  public Table openTableToWrite(Transaction transaction, String schema, String table) {
    return open(lock(transaction, schema, table, MetadataMode.SHARED_WRITE));
  }

  private Table open(StoredTable stored) {
    return PartitionedTable.open(stored, tables, catalog.view());
  }

  @Override
  public void lockTable(Transaction holder, String schema, String table, boolean write) {
    lock(holder, schema, table, write ? MetadataMode.EXCLUSIVE : MetadataMode.SHARED_READ_ONLY);
  }

  @Override
  public void lockAllTables(Transaction holder) {
    ((EngineTransaction) holder).lockMetadata(MetadataLocks.GLOBAL, MetadataMode.SHARED_READ_ONLY);
    for (String schema : catalog.schemas()) {
      catalog.tables(schema).forEach(table -> lockTable(holder, schema, table.name(), false));
    }
    // A commit releases its locks before it is durable, and snapshots see it only then.
    kernel.waitDurable(
        transactions.table().newestEnd(), ((EngineTransaction) holder).lockOwner()::killed);
  }

  private StoredTable lock(
      Transaction transaction, String schema, String table, MetadataMode mode) {
    EngineTransaction own = (EngineTransaction) transaction;
    int heldBefore = own.lockOwner().metadata().count();
    own.lockMetadata(new ObjectName(schema, table), mode);
    StoredTable stored = catalog.view().table(schema, table);
    if (stored == null) {
      transactions.metadataLocks().releaseSince(own.lockOwner(), heldBefore);
      throw new EngineException.NoSuchTable(schema, table);
    }
    return stored;
  }

  @Override
  public List<MetadataLockInfo> metadataLocks() {
    return transactions.metadataLocks().list();
  }

  @Override
  public Statistics statistics() {
    return components.statistics;
  }

  /** The server starts it. Without it, statistics change only through {@link #statistics}. */
  public StatisticsRefresher statisticsRefresher() {
    return refresher;
  }

  /** The server starts it. */
  public PartitionArchiver archiver() {
    return archiver;
  }

  /** The server starts it. */
  public LsmShrinker lsmShrinker() {
    return shrinker;
  }

  @Override
  public XaBranches xaBranches() {
    return components.prepared;
  }

  @Override
  public <T> T runDdl(DdlRequest request, Supplier<T> statement) {
    return ddlStatements.call(request, _ -> statement.get());
  }

  @Override
  public void createSchema(String schema, Collation collation, int waitSeconds) {
    ddl.createSchema(schema, collation, waitSeconds * 1000L);
  }

  @Override
  public void changeObjects(UnaryOperator<CatalogObjects> change, int waitSeconds) {
    ddl.changeObjects(change, waitSeconds * 1000L);
  }

  @Override
  public void alterSchema(String schema, Collation collation, int waitSeconds) {
    ddl.alterSchema(schema, collation, waitSeconds * 1000L);
  }

  @Override
  public void dropSchema(String schema, int waitSeconds) {
    SpaceReserve.use(() -> ddl.dropSchema(schema, waitSeconds * 1000L));
  }

  @Override
  public TableDef createTable(TableDef table, int waitSeconds) {
    return ddl.createTable(table, waitSeconds * 1000L);
  }

  @Override
  public void dropTable(String schema, String table, int waitSeconds) {
    SpaceReserve.use(() -> ddl.dropTable(schema, table, waitSeconds * 1000L));
  }

  @Override
  public void truncateTable(String schema, String table, int waitSeconds) {
    SpaceReserve.use(() -> ddl.truncateTable(schema, table, waitSeconds * 1000L));
  }

  @Override
  public Optional<Long> nextAutoIncrement(TableDef table) {
    return table.autoIncrementColumn() < 0
        ? Optional.empty()
        : Optional.of(tables.nextAutoIncrement(table.id()));
  }

  @Override
  public void blockWriters(List<ObjectName> names, int waitSeconds) {
    ddlStatements.run(
        waitSeconds * 1000L, statement -> statement.lock(names, MetadataMode.SHARED_NO_WRITE));
  }

  @Override
  public void blockDdl(List<ObjectName> names, int waitSeconds) {
    ddlStatements.run(
        waitSeconds * 1000L, statement -> statement.lock(names, MetadataMode.SHARED_UPGRADABLE));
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
    Map<Long, StoredTable> stored = catalog.view().byId();
    return stored.get(table.id()).withLeafIds().stream()
        .mapToInt(id -> stored.get(id).layout().version())
        .max()
        .orElseThrow();
  }

  /** Where index builds sort. The default is the JVM's temporary directory. */
  public void spillSpace(SpillSpace space) {
    ddl.spillSpace(space);
  }

  @Override
  public void alterTables(
      List<TableChange> changes, TableChange.Verifier verifier, int waitSeconds) {
    ddl.alterTables(changes, verifier, waitSeconds * 1000L);
  }

  @Override
  public void exchangePartition(
      ObjectName table,
      int leaf,
      ObjectName other,
      Consumer<TableChange.Contents> check,
      int waitSeconds) {
    ddl.exchangePartition(table, leaf, other, check, waitSeconds * 1000L);
  }

  @Override
  public void renameTables(List<TableRename> renames, int waitSeconds) {
    ddl.renameTables(renames, waitSeconds * 1000L);
  }

  @Override
  public void interruptDefinition(Thread thread) {
    DdlStatement statement = ddlStatements.of(thread);
    if (statement != null) {
      statement.interrupt();
    }
  }

  @Override
  public PrimaryBinlog binlog() {
    return components.binlog;
  }

  @Override
  public List<LsmIndexStatus> lsmIndexes() {
    return storageReports().lsmIndexes(tables.lsmTrees());
  }

  @Override
  public HotPages hotPages() {
    long lsn = kernel.durableLsn();
    return new HotPages(lsn, kernel.pool().hotPages(lsn));
  }

  @Override
  public void preload(HotPages pages) {
    if (pages.lsn() <= kernel.durableLsn()) {
      kernel.pool().preload(pages.pageIds());
    }
  }

  @Override
  public List<TableFile> tableFiles() {
    return storageReports().files(components.fileSystem);
  }

  private StorageReports storageReports() {
    return new StorageReports(catalog.view(), components.dictionary::has);
  }

  @Override
  public LockMonitor lockMonitor() {
    return transactions.rowLocks().monitor();
  }

  @Override
  public FormatLevel formatLevel() {
    return kernel.formatLevel();
  }

  /** Durable on return. Older releases refuse the database from then on. Never lowers the level. */
  public void raiseFormatLevel(FormatLevel level) {
    FormatUpgrade.raise(kernel, components.dictionary, level);
  }

  /** The LSN of the newest durable commit, which a strict read must wait for. */
  public long durableCommitLsn() {
    return transactions.newestDurableEnd();
  }

  @Override
  public LogPosition visiblePosition() {
    long lsn = durableCommitLsn();
    return kernel.timelines().positionAt(lsn);
  }

  @Override
  public void awaitPosition(LogPosition position, Duration timeout, Runnable cancelCheck) {
    if (position.lsn() > kernel.durableLsn() || !kernel.timelines().contains(position)) {
      throw new EngineException.UnknownPosition(position.toString());
    }
    if (position.lsn() > transactions.table().newestEnd()) {
      // A replica can apply a commit just before its writer publishes it here.
      transactions.awaitPublishedEnds();
    }
  }

  @Override
  public Optional<PurgeStatus> purgeStatus() {
    return Optional.of(components.purge.status());
  }

  public Kernel kernel() {
    return kernel;
  }

  public ChangeBuffer changeBuffer() {
    return components.maintenance.changeBuffer;
  }

  Transactions transactions() {
    return transactions;
  }

  Dictionary dictionary() {
    return components.dictionary;
  }

  CatalogCache catalogCache() {
    return catalog;
  }

  TableRegistry tables() {
    return tables;
  }

  PageMaintenance maintenance() {
    return components.maintenance;
  }

  FileSystem fileSystem() {
    return components.fileSystem;
  }

  /** Waits until the transactions that a crash left unfinished have been rolled back. */
  public void awaitRollbackOfLosers() {
    components.rollbacks.await(Long.MAX_VALUE, () -> {});
  }

  @Override
  public EngineStatus status() {
    return diagnostics.status();
  }

  public EngineBounds bounds() {
    return bounds;
  }

  public EngineDiagnostics diagnostics() {
    return diagnostics;
  }

  /** Verifies all stored data and returns the findings. No table may change meanwhile. */
  public List<String> check() {
    return diagnostics.check(Progress.silent());
  }

  /** Shuts down cleanly. Open transactions are rolled back by the next start, as after a crash. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    refresher.stop();
    archiver.stop();
    shrinker.stop();
    closed = true;
    components.abortWaits();
    refresher.close();
    archiver.close();
    shrinker.close();
    components.close();
  }

  /**
   * Stops writing so that another node can take over. Running statements fail; call {@link
   * #abandon} once they have ended. No page is flushed.
   *
   * @param idle whether all sessions have ended, so that exact AUTO_INCREMENT values can be saved
   */
  public void halt(boolean idle) {
    refresher.stop();
    archiver.stop();
    shrinker.stop();
    components.halt(idle);
  }

  /** Stops immediately, as a crash would. */
  public void abandon() {
    if (closed) {
      return;
    }
    closed = true;
    refresher.stop();
    archiver.stop();
    shrinker.stop();
    components.abandon();
    refresher.close();
    archiver.close();
    shrinker.close();
  }
}
