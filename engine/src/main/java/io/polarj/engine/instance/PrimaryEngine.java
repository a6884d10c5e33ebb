package io.polarj.engine.instance;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.api.Flashback;
import io.polarj.engine.api.HotPages;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.LockMonitor;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.PurgeStatus;
import io.polarj.engine.api.Receipts;
import io.polarj.engine.api.Statistics;
import io.polarj.engine.api.Suspensions;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableFile;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.XaBranches;
import io.polarj.engine.binlog.PrimaryBinlog;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lock.MetadataLocks;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.partition.PartitionedTable;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.storage.RedoFeed;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.Transactions;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.ClockHistory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The engine of the one node that writes: the SQL layer's interface to the {@link
 * PrimaryComponents}. {@link StoredDatabase} opens it, and {@link #ddl} runs its DDL. Replication
 * and backup use {@link #redo} and {@link #bounds}, and tools use {@link #diagnostics}.
 * Thread-safe.
 *
 * <p>It serves queries as soon as the redo has been scanned. A background thread rolls back the
 * transactions that a crash left unfinished, and their rows stay locked until then.
 */
public final class PrimaryEngine implements ForwardedDdl {
  private final PrimaryComponents components;
  private final Kernel kernel;
  private final Transactions transactions;
  private final CatalogCache catalog;
  private final TableRegistry tables;
  private final DdlRunner ddlStatements;
  private final PrimaryDdl ddl;
  private final EngineBounds bounds;
  private final EngineDiagnostics diagnostics;
  private final TableJobs jobs;
  private volatile boolean closed;

  PrimaryEngine(PrimaryComponents components) {
    this.components = components;
    kernel = components.kernel;
    transactions = components.transactions;
    catalog = components.catalog;
    tables = components.tables;
    ddlStatements = components.ddlStatements;
    ddl = new PrimaryDdl(components);
    bounds = new EngineBounds(components);
    diagnostics = new EngineDiagnostics(components);
    jobs = TableJobs.of(this, components);
  }

  @Override
  public PrimaryDdl ddl() {
    return ddl;
  }

  /** Durable on return. Older releases refuse the database from then on. Never lowers the level. */
  public void raiseFormatLevel(FormatLevel level) {
    FormatUpgrade.raise(kernel, dictionary(), level);
    ddl.indexNames();
  }

  @Override
  @SuppressWarnings("deprecation") // It replaces the deprecated default.
  public void awaitLatestCommit(Duration timeout, Runnable cancelCheck) {
    // The primary has every commit.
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
    return PartitionedTable.open(stored, tables, catalog, dictionary().floors());
  }

  @Override
  public void lockDefinition(Transaction transaction, ObjectKey object) {
    ((EngineTransaction) transaction).lockMetadata(object.lockName(), MetadataMode.SHARED_READ);
  }

  @Override
  public void lockTable(Transaction holder, String schema, String table, boolean write) {
    lock(holder, schema, table, write ? MetadataMode.EXCLUSIVE : MetadataMode.SHARED_READ_ONLY);
    awaitVisibleCommits(holder);
  }

  @Override
  public void lockAllTables(Transaction holder) {
    ((EngineTransaction) holder).lockMetadata(MetadataLocks.GLOBAL, MetadataMode.SHARED_READ_ONLY);
    for (String schema : catalog.schemas()) {
      catalog
          .tables(schema)
          .forEach(table -> lock(holder, schema, table.name(), MetadataMode.SHARED_READ_ONLY));
    }
    awaitVisibleCommits(holder);
  }

  @Override
  public void awaitVisibleCommits(Transaction holder) {
    kernel
        .redo()
        .waitDurable(
            transactions.table().newestEnd(), ((EngineTransaction) holder).lockOwner()::killed);
  }

  private StoredTable lock(
      Transaction transaction, String schema, String table, MetadataMode mode) {
    EngineTransaction own = (EngineTransaction) transaction;
    int heldBefore = own.lockOwner().metadata().count();
    own.lockMetadata(new ObjectName(schema, table), mode);
    StoredTable stored = catalog.stored(schema, table);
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

  @Override
  public Optional<Receipts> receipts() {
    return formatLevel().atLeast(FormatLevel.V0_6)
        ? Optional.of(components.receipts)
        : Optional.empty();
  }

  @Override
  public Optional<Suspensions> suspensions() {
    return receipts().map(_ -> components.suspended);
  }

  @Override
  public XaBranches xaBranches() {
    return components.prepared;
  }

  @Override
  public Optional<Long> nextAutoIncrement(TableDef table) {
    return ddl.nextAutoIncrement(table);
  }

  @Override
  public Flashback flashback() {
    return components.flashback;
  }

  /** Ends at the current time. */
  @Override
  public ClockHistory clockHistory() {
    return components.clock.history();
  }

  @Override
  public PrimaryBinlog binlog() {
    return components.binlog;
  }

  @Override
  public List<LsmIndexStatus> lsmIndexes() {
    return components.storageReports().lsmIndexes(tables.lsmTrees());
  }

  @Override
  public boolean resizeCaches(long bufferPoolBytes, long columnCacheBytes) {
    components.columnCache.resize(columnCacheBytes);
    tables.lsmTrees().followBufferPool(bufferPoolBytes);
    return kernel.pool().resize(BufferPool.framesFor(bufferPoolBytes));
  }

  @Override
  public HotPages hotPages() {
    long lsn = kernel.redo().durableLsn();
    return new HotPages(lsn, kernel.pool().hotPages(lsn));
  }

  @Override
  public void preload(HotPages pages) {
    if (pages.lsn() <= kernel.redo().durableLsn()) {
      kernel.pool().preload(pages.pageIds());
    }
  }

  @Override
  public List<TableFile> tableFiles() {
    return components.storageReports().files(components.fileSystem);
  }

  @Override
  public LockMonitor lockMonitor() {
    return transactions.rowLocks().monitor();
  }

  @Override
  public FormatLevel formatLevel() {
    return kernel.formatLevel();
  }

  @Override
  public LogPosition visiblePosition() {
    long lsn = transactions.newestDurableEnd();
    return kernel.redo().timelines().positionAt(lsn);
  }

  @Override
  public void awaitPosition(LogPosition position, Duration timeout, Runnable cancelCheck) {
    if (position.lsn() > kernel.redo().durableLsn()
        || !kernel.redo().timelines().contains(position)) {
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

  public RedoFeed redo() {
    return kernel.redo();
  }

  public TableJobs jobs() {
    return jobs;
  }

  /** Outside this module, only tests and microbenchmarks may call it. */
  public Kernel kernel() {
    return kernel;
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

  @Override
  public EngineStatus status() {
    return diagnostics.status(jobs.retention().counters());
  }

  public EngineBounds bounds() {
    return bounds;
  }

  public EngineDiagnostics diagnostics() {
    return diagnostics;
  }

  /** Shuts down cleanly. Open transactions are rolled back by the next start, as after a crash. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    jobs.stop();
    closed = true;
    components.abortWaits();
    jobs.close();
    components.close();
  }

  /**
   * Stops writing so that another node can take over. Running statements fail; call {@link
   * #abandon} once they have ended. No page is flushed.
   *
   * @param idle whether all sessions have ended, so that exact AUTO_INCREMENT values can be saved
   */
  public void halt(boolean idle) {
    jobs.stop();
    components.halt(idle);
  }

  /** Stops immediately, as a crash would. */
  public void abandon() {
    if (closed) {
      return;
    }
    closed = true;
    jobs.stop();
    components.abandon();
    jobs.close();
  }
}
