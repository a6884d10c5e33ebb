package io.polarj.engine.instance;

import io.polarj.engine.binlog.PrimaryBinlog;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.clock.DatabaseClock;
import io.polarj.engine.column.ColumnCache;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.history.PrimaryWindow;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.engine.lock.KeyRangeLock;
import io.polarj.engine.lock.LockedIndex;
import io.polarj.engine.lsm.LsmTrees;
import io.polarj.engine.lsm.block.LsmSizes;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.engine.lsm.compaction.LsmMaintenance;
import io.polarj.engine.lsm.lock.LeafLocks;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.replay.ForkMarker;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.statistics.StatisticsStore;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.table.AutoIncrement;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.RowHistory;
import io.polarj.engine.table.TableData;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.BackgroundRollbacks;
import io.polarj.engine.trx.LoggedDdl;
import io.polarj.engine.trx.PreparedTransactions;
import io.polarj.engine.trx.PrimaryReceipts;
import io.polarj.engine.trx.Purge;
import io.polarj.engine.trx.SuspendedTransactions;
import io.polarj.engine.trx.TransactionTable;
import io.polarj.engine.trx.Transactions;
import io.polarj.engine.trx.UndoLog;
import io.polarj.engine.trx.UndoSegments;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.clock.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Assembles, starts and stops the components of a primary's engine, in dependency order. */
final class PrimaryComponents {
  /** Keeps all redo of an engine that was opened held, until the real holds are in place. */
  static final RedoRetention STARTUP_REDO_HOLD = () -> 0;

  private static final int LSM_TABLES_PER_ROUND = 64;

  final FileSystem fileSystem;
  final EngineConfig config;
  final DatabaseClock clock;
  final Hooks hooks;
  final Kernel kernel;
  final Dictionary dictionary;
  final PageMaintenance maintenance;
  final Transactions transactions;
  final PrimaryReceipts receipts;
  final CatalogCache catalog;
  final TableRegistry tables;
  final ColumnCache columnCache;
  final Purge purge;
  final PrimaryWindow flashback;
  final PrimaryBinlog binlog;
  final LsmSizes lsmSizes;
  final LsmMaintenance lsm;
  final PreparedTransactions prepared;
  final SuspendedTransactions suspended;
  final BackgroundRollbacks rollbacks;
  final DdlRunner ddlStatements;
  final TableFiles tableFiles;
  final SpareSpace spareSpace;
  final BuildCheckpoints buildCheckpoints;
  private final UnusedFiles unusedFiles;
  final StatisticsStore statistics;

  /** How long the background work that visits every table waits after the start. */
  Duration headStart = Duration.ZERO;

  /** The LSM tables that purge has yet to open. Null until it has read all tables. */
  private Iterator<StoredTable> unopenedLsmTables;

  /** The dependencies of the kernel and of DDL that are created after them. */
  static final class Hooks implements CheckpointParticipant {
    volatile FlushBound flushBound;
    volatile DdlBarrier ddlBarrier = DdlBarrier.NONE;
    private volatile Transactions transactions;
    private volatile DdlLockLog ddlLocks;

    @Override
    public void writeState(Mtr mtr) {
      ddlLocks.writeState(mtr, transactions::logState);
    }

    @Override
    public byte[] payload() {
      return LogicalPayload.of(transactions.table().nextId(), transactions.table().newestEnd());
    }
  }

  /** Recovers the database. If {@code held}, flushing, purge and redo removal start blocked. */
  static PrimaryComponents open(
      DatabaseStorage storage, EngineConfig config, boolean held, ReplicaMemory lent, Clock clock) {
    WarmStart warm = lent.warmStart();
    Hooks hooks = new Hooks();
    hooks.flushBound = held ? () -> 0 : FlushBound.NONE;
    RecoveredTransactions recovered = new RecoveredTransactions(clock);
    RecoveredCatalog definitions = new RecoveredCatalog(lent.catalog());
    Kernel.Environment environment =
        new Kernel.Environment(
            hooks,
            (_, endLsn, type, payload) -> {
              recovered.logical(endLsn, type, payload);
              definitions.logical(endLsn, type, payload);
            },
            () -> hooks.flushBound.lsn(),
            held ? STARTUP_REDO_HOLD : RedoRetention.NONE);
    Kernel kernel = Kernel.open(storage, config.kernel(), environment, warm);
    try {
      recovered.checkpoint(kernel.redo().checkpoint());
      definitions.recovered(kernel.redo().checkpoint().lsn(), kernel.redo().recoveredLsn());
      PrimaryComponents components =
          new PrimaryComponents(
              storage, config, held, kernel, hooks, recovered, definitions, clock);
      components.start(warm.headStart());
      return components;
    } catch (RuntimeException e) {
      kernel.abandon();
      throw e;
    }
  }

  private PrimaryComponents(
      DatabaseStorage storage,
      EngineConfig config,
      boolean held,
      Kernel kernel,
      Hooks hooks,
      RecoveredTransactions recovered,
      RecoveredCatalog definitions,
      Clock hostClock) {
    fileSystem = storage.volume();
    spareSpace = new SpareSpace(kernel, storage);
    this.config = config;
    this.kernel = kernel;
    this.hooks = hooks;
    dictionary =
        new Dictionary(
            SystemPages.dictionaryTree(kernel, kernel.treeLatches()), kernel.redo().recoveredLsn());
    dictionary.requireComplete();
    kernel.formatLevel(); // Refuses the level of a later release.
    maintenance = new PageMaintenance(kernel, config);
    UndoLog undo = new UndoLog(Tablespaces.UNDO, kernel);
    List<UndoSegments.Recovered> found = new ArrayList<>(1);
    UndoSegments segments = UndoSegments.open(undo, SystemPages.UNDO_DIRECTORY, found);
    TransactionTable table = transactionTable(found.get(0), recovered.nextId());
    clock =
        new DatabaseClock(
            kernel, dictionary.tree(), hostClock, PrimaryWindow.usedMicros(dictionary, segments));
    dictionary.clock(clock::wallMillis);
    transactions = new Transactions(table, undo, segments, kernel, clock, recovered.receipts());
    receipts = new PrimaryReceipts(recovered.receipts(), transactions);
    transactions.lockWaitMillis(config.lockWaitSeconds() * 1000L);
    catalog = definitions.catalog(dictionary);
    RowHistory history = new RowHistory(this::tableById, table);
    transactions.rowChanges(history);
    purge = new Purge(transactions, history, kernel.threads());
    flashback = new PrimaryWindow(kernel, transactions, dictionary, catalog, clock);
    kernel.throttle().followPurge(undo.purgeLag()::bytes);
    purge.window(flashback::oldestView);
    lsmSizes = LsmSizes.forBufferPool(config.bufferPoolBytes());
    lsm = new LsmMaintenance(kernel, new PrimaryLsmHost(purge, maintenance.freeQueue), lsmSizes);
    LeafLocks leafLocks = new LeafLocks(transactions.rowLocks(), transactions.rowLocks()::hasLocks);
    ColdObjects cold = new ColdObjects(config.cold(), config.spillDirectory());
    LsmTrees lsmTrees =
        new LsmTrees(
            kernel, kernel.treeLatches(), kernel.hooks().watches(), leafLocks, lsmSizes, cold, lsm);
    tables =
        new TableRegistry(
            transactions,
            kernel,
            kernel.treeLatches(),
            lsmTrees,
            this::autoIncrement,
            dictionary::has,
            true);
    tables.changeBuffer(maintenance.changeBuffer);
    tables.window(flashback);
    columnCache = new ColumnCache(config.columnCacheBytes(), transactions);
    transactions.changeListener(columnCache);
    tables.columnCache(columnCache);

    if (held) {
      purge.remoteBound(() -> 0);
    }
    binlog = new PrimaryBinlog(kernel, transactions, dictionary, clock);
    transactions.onEnd(this::transactionEnded);
    prepared = new PreparedTransactions(transactions);
    rollbacks = transactions.backgroundRollbacks();
    suspended = new SuspendedTransactions(transactions, kernel.threads(), hostClock::nanoTime);
    List<UndoSegments.Loser> unfinished = LoggedDdl.recover(transactions, found.get(0).losers());
    transactions.rollBackLater(
        prepared.recover(suspended.recover(unfinished, this::indexOf), this::indexOf));
    hooks.ddlLocks = new DdlLockLog(kernel);
    ddlStatements =
        new DdlRunner(
            new DdlStatement.Services(
                kernel,
                catalog,
                transactions.metadataLocks(),
                hooks.ddlLocks,
                () -> hooks.ddlBarrier));
    tableFiles = new TableFiles(kernel, lsm, lsmTrees, maintenance.freeQueue);
    unusedFiles = new UnusedFiles(kernel, dictionary, catalog, tables);
    buildCheckpoints = new BuildCheckpoints(this, hostClock::nanoTime);
    statistics = definitions.statistics(dictionary, kernel);
    hooks.transactions = transactions;
  }

  private void start(Duration headStart) {
    this.headStart = catalog.loaded().isComplete() ? headStart : WarmStart.HEAD_START;
    kernel.start(headStart);
    SpaceReserve.use(() ->
        unusedFiles.cleanUp(
            fileSystem, Stream.concat(binlog.spaceIds().stream(), buildCheckpoints.spaceIds())));
    if (headStart.isZero() && catalog.loaded().isComplete()) {
      unusedFiles.removeOrphans();
    }
    ForkMarker.consume(fileSystem, binlog::start);
    purge.afterRound(() -> {
      loadMoreTables();
      releaseSpace();
      openLsmTables();
    });
    rollbacks.start();
    suspended.start();
    Map<Long, List<Integer>> unlistedRoots = buildCheckpoints.unlistedRoots();
    purge.startAfter(this.headStart);
    flashback.start();
    lsm.start();
    maintenance.start(catalog, dictionary, unlistedRoots, transactions.rowLocks());
  }

  StorageReports storageReports() {
    return new StorageReports(catalog.complete(), dictionary::has);
  }

  private void transactionEnded() {
    purge.wake();
    binlog.wake();
  }

  private void loadMoreTables() {
    statistics.loadMore();
    if (catalog.loadMore().isComplete()) {
      unusedFiles.removeOrphans();
    }
  }

  /**
   * Only open trees are compacted and counted. Purge's thread can open a table without its lock.
   */
  private void openLsmTables() {
    if (!catalog.loaded().isComplete()) {
      return;
    }
    if (unopenedLsmTables == null) {
      unopenedLsmTables =
          catalog.loaded().byId().values().stream()
              .filter(table -> IndexStructure.of(table.def()) == IndexStructure.LSM)
              .iterator();
    }
    for (int i = 0; i < LSM_TABLES_PER_ROUND && unopenedLsmTables.hasNext(); i++) {
      tableById(unopenedLsmTables.next().id());
    }
  }

  private void releaseSpace() {
    buildCheckpoints.discardExpired();
    unusedFiles.removeDropped(purge.readerBound());
    maintenance.afterPurge(transactions.segments());
    if (rollbacks.idle() && prepared.none() && suspended.none()) {
      kernel.spaceMaintenance().reserve().releaseInheritedClaims();
    }
  }

  private TransactionTable transactionTable(UndoSegments.Recovered found, long recoveredNextId) {
    List<Long> active = found.losers().stream().map(UndoSegments.Loser::trxId).toList();
    return new TransactionTable(
        Math.max(recoveredNextId, found.maxTrxId() + 1), active, kernel.redo().recoveredLsn());
  }

  private AutoIncrement autoIncrement(long tableId) {
    return new AutoIncrement(
        dictionary.autoIncrement(tableId), bound -> dictionary.autoIncrement(tableId, bound));
  }

  private LockedIndex indexOf(KeyRangeLock lock) {
    return tableById(lock.tableId()).index(lock.indexId());
  }

  TableData tableById(long id) {
    EngineTable open = tables.opened(id);
    if (open != null) {
      return open.data();
    }
    StoredTable stored = catalog.stored(id);
    return stored == null ? null : tables.of(stored).data();
  }

  /** Fails the work that waits for free space or for the cold store, now and from now on. */
  void abortWaits() {
    kernel.redo().abortWaits();
    tables.lsmTrees().close();
  }

  /**
   * Stops the background work, then flushes all pages and takes a final checkpoint. {@link
   * #abortWaits} precedes it.
   */
  void close() {
    binlog.close();
    rollbacks.close();
    suspended.close();
    purge.close();
    flashback.close();
    lsm.close();
    columnCache.close();
    try {
      maintenance.close();
      if (kernel.redo().healthy()) {
        tables.storeExactAutoIncrements();
        clock.storeAtShutdown();
      }
    } finally {
      kernel.close();
    }
  }

  /** See {@link PrimaryEngine#halt}. */
  void halt(boolean idle) {
    binlog.stop();
    rollbacks.stop();
    suspended.stop();
    purge.stop();
    flashback.stop();
    abortWaits();
    try {
      if (idle && kernel.redo().healthy()) {
        tables.storeExactAutoIncrements();
      }
      if ((idle || suspended.anyOutgoing()) && kernel.redo().healthy()) {
        kernel.log().waitDurable(kernel.redo().newestLsn());
      }
    } finally {
      kernel.log().fail(new EngineException.NotServing("it is no longer the primary"));
    }
  }

  /** Stops without writing anything more. */
  void abandon() {
    binlog.stop();
    rollbacks.stop();
    suspended.stop();
    purge.stop();
    flashback.stop();
    maintenance.abandon();
    tables.lsmTrees().close();
    lsm.close();
    columnCache.close();
    kernel.abandon();
    binlog.close();
    rollbacks.close();
    suspended.close();
    purge.close();
    flashback.close();
  }
}
