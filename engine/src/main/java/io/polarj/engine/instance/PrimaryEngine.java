package io.polarj.engine.instance;

import io.polarj.engine.alter.SortSpace;
import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.LockMonitor;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.PurgeStatus;
import io.polarj.engine.api.Statistics;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.XaBranches;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.changebuffer.ChangeBuffer;
import io.polarj.engine.check.EngineCheck;
import io.polarj.engine.codec.RowLayout;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.engine.lock.MetadataLocks;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.statistics.StatisticsRefresher;
import io.polarj.engine.statistics.StatisticsStore;
import io.polarj.engine.table.AutoIncrement;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.RowHistory;
import io.polarj.engine.table.TableData;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.BackgroundRollbacks;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.PreparedTransactions;
import io.polarj.engine.trx.Purge;
import io.polarj.engine.trx.PurgeHorizon;
import io.polarj.engine.trx.TransactionTable;
import io.polarj.engine.trx.Transactions;
import io.polarj.engine.trx.UndoLog;
import io.polarj.engine.trx.UndoSegments;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.spill.SpillSpace;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The engine of the one node that writes. Any thread.
 *
 * <p>Start: the kernel reads the redo; the undo segments tell which transactions had not ended;
 * queries are served at once while a background thread rolls those back. Their rows are as if
 * locked: a writer that meets one waits for the end of its transaction.
 */
public final class PrimaryEngine implements Engine {
  /**
   * The first page that is allocated in a tablespace: the dictionary's root, the undo directory.
   */
  static final int FIRST_PAGE = 1;

  private final FileSystem fileSystem;
  private final Kernel kernel;
  private final Transactions transactions;
  private final Dictionary dictionary;
  private final CatalogCache catalog;
  private final TableRegistry tables;
  private final DataDefinition definition;
  private final DdlRunner ddlStatements;
  private final Purge purge;
  private final BackgroundRollbacks rollbacks;
  private final PreparedTransactions prepared;
  private final StatisticsStore statistics;
  private final StatisticsRefresher refresher;
  private final PageMaintenance maintenance;
  private final Bounds bounds;
  private volatile boolean closed;

  /** What replication sets once it runs; until then nothing holds the engine back. */
  private static final class Bounds {
    volatile FlushBound flush = FlushBound.NONE;
    volatile RedoRetention retention = RedoRetention.NONE;
    LongSupplier purge = () -> Long.MAX_VALUE;
    volatile DefinitionBarrier definitions = DefinitionBarrier.NONE;
  }

  /** Joins the checkpointer, which exists first, with the transactions. */
  private static final class Participant implements CheckpointParticipant {
    volatile Transactions transactions;
    volatile DdlLockLog ddlLocks;

    @Override
    public void writeState(Mtr mtr) {
      ddlLocks.writeState(mtr, transactions::logState);
    }

    @Override
    public byte[] payload() {
      return ByteBuffer.allocate(8)
          .order(ByteOrder.LITTLE_ENDIAN)
          .putLong(transactions.table().nextId())
          .array();
    }
  }

  /** Makes the files of a new database on an empty volume and opens it. */
  public static PrimaryEngine create(FileSystem fileSystem, EngineConfig config) {
    return create(fileSystem, config, FormatLevel.NEWEST);
  }

  /** Creates a database that releases from {@code level} on can read. */
  public static PrimaryEngine create(
      FileSystem fileSystem, EngineConfig config, FormatLevel level) {
    NewDatabase.create(fileSystem, config, level);
    return open(fileSystem, config);
  }

  static BTree dictionaryTree(Kernel kernel) {
    return new BTree(
        kernel, kernel.treeLatches(), Tablespaces.DICTIONARY, FIRST_PAGE, Dictionary.INDEX_ID);
  }

  /** Whether the volume has a database; one that was never made to its end is none. */
  public static boolean exists(FileSystem fileSystem) {
    return Kernel.isFormatted(fileSystem) && !NewDatabase.unfinished(fileSystem);
  }

  /** Opens the database of a volume, recovering what a crash left. */
  public static PrimaryEngine open(FileSystem fileSystem, EngineConfig config) {
    return open(fileSystem, config, new Bounds(), WarmStart.cold());
  }

  /**
   * Opens the database of a volume that may have replicas: no page is flushed, nothing is purged
   * and no redo removed before {@link #flushBound}, {@link #purgeBound} and {@link #redoRetention}
   * have been told.
   */
  public static PrimaryEngine openHeld(FileSystem fileSystem, EngineConfig config) {
    return openHeld(fileSystem, config, WarmStart.cold());
  }

  /** The same on a promoted node. If this fails, the caller closes {@code warm.pages()}. */
  public static PrimaryEngine openHeld(FileSystem fileSystem, EngineConfig config, WarmStart warm) {
    Bounds held = new Bounds();
    held.flush = () -> 0;
    held.retention = () -> 0;
    held.purge = () -> 0;
    return open(fileSystem, config, held, warm);
  }

  private static PrimaryEngine open(
      FileSystem fileSystem, EngineConfig config, Bounds bounds, WarmStart warm) {
    Participant participant = new Participant();
    RecoveredTransactions recovered = new RecoveredTransactions();
    Kernel kernel =
        Kernel.open(
            fileSystem,
            config.kernel(),
            new Kernel.Environment(
                participant,
                (start, end, type, payload) -> recovered.logical(type, payload),
                () -> bounds.flush.lsn(),
                () -> bounds.retention.lsn()),
            warm);
    try {
      recovered.checkpoint(kernel.checkpoint().payload());
      return new PrimaryEngine(fileSystem, config, kernel, bounds, participant, recovered);
    } catch (RuntimeException e) {
      kernel.abandon();
      throw e;
    }
  }

  private PrimaryEngine(
      FileSystem fileSystem,
      EngineConfig config,
      Kernel kernel,
      Bounds bounds,
      Participant participant,
      RecoveredTransactions recovered) {
    this.fileSystem = fileSystem;
    this.kernel = kernel;
    this.bounds = bounds;
    dictionary = new Dictionary(dictionaryTree(kernel), kernel.recoveredLsn());
    dictionary.requireComplete();
    kernel.formatLevel(); // Refuses the level of a later release.
    maintenance = new PageMaintenance(kernel, config);
    UndoLog undo = new UndoLog(Tablespaces.UNDO, kernel);
    List<UndoSegments.Recovered> found = new ArrayList<>(1);
    UndoSegments segments = UndoSegments.open(undo, FIRST_PAGE, found);
    TransactionTable table = transactionTable(found.get(0), recovered.nextId());
    transactions = new Transactions(table, undo, segments, new KernelLog(kernel));
    transactions.lockWaitMillis(config.lockWaitSeconds() * 1000L);
    catalog = new CatalogCache();
    dictionary.publishAll(catalog, dictionary.version());
    tables =
        new TableRegistry(
            transactions, kernel, kernel.treeLatches(), this::autoIncrement, dictionary::has, true);
    tables.changeBuffer(maintenance.changeBuffer);
    RowHistory history = new RowHistory(this::tableById, table);
    transactions.rowChanges(history);
    purge = new Purge(transactions, history);
    purge.remoteBound(bounds.purge);
    transactions.onEnd(purge::wake);
    prepared = new PreparedTransactions(transactions, kernel::newestLsn);
    rollbacks = transactions.backgroundRollbacks();
    prepared
        .recover(found.get(0).losers(), lock -> tableById(lock.tableId()).index(lock.indexId()))
        .forEach(transactions::rollBackLater);

    participant.ddlLocks = new DdlLockLog(kernel);
    ddlStatements =
        new DdlRunner(
            new DdlStatement.Services(
                kernel,
                catalog,
                transactions.metadataLocks(),
                participant.ddlLocks,
                () -> bounds.definitions));
    definition =
        new DataDefinition(
            kernel,
            transactions,
            dictionary,
            catalog,
            tables,
            maintenance.treePages,
            purge,
            ddlStatements,
            SortSpace.of(SpillSpace.inSystemDirectory(), config.bufferPoolBytes()));
    statistics = StatisticsStore.ofPrimary(dictionary.tree(), kernel);
    refresher = new StatisticsRefresher(this, tables, statistics, kernel.threads());
    participant.transactions = transactions;
    kernel.start();
    SpaceReserve.use(() -> definition.cleanUp(fileSystem));
    purge.afterRound(this::releaseSpace);
    rollbacks.start();
    purge.start();
    maintenance.start(catalog.view(), transactions.rowLocks());
  }

  private void releaseSpace() {
    definition.removeDroppedFiles();
    maintenance.afterPurge(transactions.segments());
    if (rollbacks.idle() && prepared.none()) {
      kernel.reserve().releaseInheritedClaims();
    }
  }

  private TransactionTable transactionTable(UndoSegments.Recovered found, long recoveredNextId) {
    List<Long> active = found.losers().stream().map(UndoSegments.Loser::trxId).toList();
    TransactionTable table =
        new TransactionTable(
            Math.max(recoveredNextId, found.maxTrxId() + 1), active, kernel.recoveredLsn());
    for (UndoSegments.Ended ended : found.ended()) {
      table.recall(ended.trxId(), ended.endLsn());
    }
    return table;
  }

  private AutoIncrement autoIncrement(long tableId) {
    return new AutoIncrement(
        dictionary.autoIncrement(tableId), bound -> dictionary.autoIncrement(tableId, bound));
  }

  private TableData tableById(long id) {
    EngineTable open = tables.opened(id);
    if (open != null) {
      return open.data();
    }
    StoredTable stored = catalog.view().byId().get(id);
    return stored == null ? null : tables.of(stored).data();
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
      throw new IllegalStateException("the engine is closed");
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
    return tables.of(lock(transaction, schema, table, MetadataMode.SHARED_READ));
  }

  @Override
  public Table openTableToWrite(Transaction transaction, String schema, String table) {
    return tables.of(lock(transaction, schema, table, MetadataMode.SHARED_WRITE));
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
    return statistics;
  }

  /** The server starts it. Without it, statistics change only through {@link #statistics}. */
  public StatisticsRefresher statisticsRefresher() {
    return refresher;
  }

  @Override
  public XaBranches xaBranches() {
    return prepared;
  }

  @Override
  public <T> T runDdl(DdlRequest request, Supplier<T> statement) {
    return ddlStatements.call(request, _ -> statement.get());
  }

  @Override
  public void createSchema(String schema, Collation collation, int waitSeconds) {
    definition.createSchema(schema, collation, waitSeconds * 1000L);
  }

  @Override
  public void changeObjects(UnaryOperator<CatalogObjects> change, int waitSeconds) {
    definition.changeObjects(change, waitSeconds * 1000L);
  }

  @Override
  public void alterSchema(String schema, Collation collation, int waitSeconds) {
    definition.alterSchema(schema, collation, waitSeconds * 1000L);
  }

  @Override
  public void dropSchema(String schema, int waitSeconds) {
    SpaceReserve.use(() -> definition.dropSchema(schema, waitSeconds * 1000L));
  }

  @Override
  public TableDef createTable(TableDef table, int waitSeconds) {
    return definition.createTable(table, waitSeconds * 1000L);
  }

  @Override
  public void dropTable(String schema, String table, int waitSeconds) {
    SpaceReserve.use(() -> definition.dropTable(schema, table, waitSeconds * 1000L));
  }

  @Override
  public void truncateTable(String schema, String table, int waitSeconds) {
    SpaceReserve.use(() -> definition.truncateTable(schema, table, waitSeconds * 1000L));
  }

  @Override
  public void renameTable(
      String schema, String table, String newSchema, String newTable, int waitSeconds) {
    ObjectName from = new ObjectName(schema, table);
    renameTables(List.of(new TableRename(from, new ObjectName(newSchema, newTable))), waitSeconds);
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
    return catalog.view().byId().get(table.id()).layout().version() < RowLayout.MAX_VERSION;
  }

  /** Where index builds sort. The default is the JVM's temporary directory. */
  public void spillSpace(SpillSpace space) {
    definition.spillSpace(space);
  }

  @Override
  public void alterTables(
      List<TableChange> changes, TableChange.Verifier verifier, int waitSeconds) {
    definition.alterTables(changes, verifier, waitSeconds * 1000L);
  }

  @Override
  public void renameTables(List<TableRename> renames, int waitSeconds) {
    definition.renameTables(renames, waitSeconds * 1000L);
  }

  @Override
  public void rebuildTable(
      String schema,
      String table,
      TableDef to,
      UnaryOperator<Object[]> conversion,
      int waitSeconds) {
    definition.rebuildTable(schema, table, to, conversion, waitSeconds * 1000L);
  }

  @Override
  public void createIndex(String schema, String table, IndexDef index, int waitSeconds) {
    definition.createIndex(schema, table, index, waitSeconds * 1000L);
  }

  @Override
  public void dropIndex(String schema, String table, String index, int waitSeconds) {
    definition.dropIndex(schema, table, index, waitSeconds * 1000L);
  }

  @Override
  public void interruptDefinition(Thread thread) {
    DdlStatement statement = ddlStatements.of(thread);
    if (statement != null) {
      statement.interrupt();
    }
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
    FormatUpgrade.raise(kernel, dictionary, level);
  }

  @Override
  public EngineStatus status() {
    Map<String, Long> counters = new LinkedHashMap<>(kernel.pool().counters());
    EngineTable.RowCounts rows = tables.counts();
    counters.put("Innodb_rows_read", rows.read().sum());
    counters.put("Innodb_rows_inserted", rows.inserted().sum());
    counters.put("Innodb_rows_updated", rows.updated().sum());
    counters.put("Innodb_rows_deleted", rows.deleted().sum());
    counters.putAll(transactions.rowLocks().counters());
    counters.putAll(maintenance.counters());
    counters.put("Innodb_history_list_length", (long) transactions.segments().historyLength());
    counters.put("Innodb_buffer_pool_pages_flushed", kernel.pagesWritten());
    counters.put("Innodb_log_writes", kernel.logWrites());
    counters.put("Handler_commit", transactions.commits());
    counters.put("Handler_rollback", transactions.rollbacks());
    Map<String, String> errors = kernel.threads().errors();
    counters.put("Polarj_failing_background_threads", (long) errors.size());
    return new EngineStatus(
        kernel.newestLsn(),
        kernel.durableLsn(),
        kernel.checkpointLsn(),
        kernel.newestLsn(),
        counters,
        kernel.writeFailure(),
        errors);
  }

  // For replication.

  /** Called with each new durable LSN by the log's thread; must be quick. */
  public void onDurable(LongConsumer listener) {
    kernel.onDurable(listener);
  }

  /** The LSN of the newest commit that is durable: where a strict reader has to get to. */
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

  public void flushBound(FlushBound bound) {
    bounds.flush = bound;
  }

  public void redoRetention(RedoRetention retention) {
    bounds.retention = retention;
  }

  /** What every change of a definition waits for when it is durable (R6). */
  public void definitionBarrier(DefinitionBarrier barrier) {
    bounds.definitions = barrier;
  }

  /** Where replicas and standbys register their snapshots. */
  public PurgeHorizon purgeHorizon() {
    return purge.horizon();
  }

  @Override
  public Optional<PurgeStatus> purgeStatus() {
    return Optional.of(purge.status());
  }

  /** An LSN that purge never passes, whatever its wait limit; Long.MAX_VALUE for none. */
  public void purgeBound(LongSupplier bound) {
    purge.remoteBound(bound);
  }

  /** Up to which LSN versions may have been purged. */
  public long purgedLsn() {
    return purge.bound();
  }

  public Kernel kernel() {
    return kernel;
  }

  public ChangeBuffer changeBuffer() {
    return maintenance.changeBuffer;
  }

  Transactions transactions() {
    return transactions;
  }

  Dictionary dictionary() {
    return dictionary;
  }

  CatalogCache catalogCache() {
    return catalog;
  }

  TableRegistry tables() {
    return tables;
  }

  FileSystem fileSystem() {
    return fileSystem;
  }

  /** Checks everything that is stored; nobody may change tables meanwhile. Empty: all holds. */
  public List<String> check() {
    return purge.paused(engineCheck()::run);
  }

  /**
   * Pages by file that are neither used nor free once reclaiming has ended; found by a {@link
   * #check} of everything, under the same condition.
   */
  public Map<String, Integer> unreachablePages() {
    maintenance.reclaimer.await();
    EngineCheck check = engineCheck();
    purge.paused(check::run);
    return check.unreachablePages();
  }

  private EngineCheck engineCheck() {
    return new EngineCheck(
        fileSystem,
        dictionary,
        transactions,
        tables,
        kernel,
        changeBuffer(),
        maintenance.undoShrinker);
  }

  /** Purges what can be purged now, without waiting for the background thread. */
  public int purgeNow() {
    // Snapshots, and purge with them, go no further than what is durable.
    kernel.waitDurable(kernel.newestLsn());
    return purge.runOnce();
  }

  /** Returns when the transactions that a crash left have been rolled back. */
  public void awaitRollbackOfLosers() {
    rollbacks.await(Long.MAX_VALUE, () -> {});
  }

  /** Rolls back nothing: transactions that are open are those of a crash for the next start. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    refresher.stop();
    closed = true;
    kernel.waitForRoomNoMore();
    refresher.close();
    rollbacks.close();
    purge.close();
    try {
      maintenance.close();
      if (kernel.healthy()) {
        tables.storeExactAutoIncrements();
      }
    } finally {
      kernel.close();
    }
  }

  /**
   * Stops writing so that another node can take over. Running statements fail; call {@link
   * #abandon} once they have ended. No page is flushed.
   *
   * @param idle whether all sessions have ended, so that exact AUTO_INCREMENT values can be saved
   */
  public void halt(boolean idle) {
    refresher.stop();
    rollbacks.stop();
    purge.stop();
    kernel.waitForRoomNoMore();
    try {
      if (idle && kernel.healthy()) {
        tables.storeExactAutoIncrements();
        kernel.log().waitDurable(kernel.newestLsn());
      }
    } finally {
      kernel.log().fail(new EngineException.NotServing("it is no longer the primary"));
    }
  }

  /** Stops at once, as a crash would. */
  public void abandon() {
    if (closed) {
      return;
    }
    closed = true;
    rollbacks.stop();
    purge.stop();
    refresher.stop();
    maintenance.abandon();
    kernel.abandon();
    refresher.close();
    rollbacks.close();
    purge.close();
  }
}
