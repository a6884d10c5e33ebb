package io.polarj.engine.instance;

import io.polarj.engine.api.Binlog;
import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.api.Flashback;
import io.polarj.engine.api.HotPages;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.ReadOnlyEngine;
import io.polarj.engine.api.Statistics;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableFile;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.binlog.ReplicaBinlog;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.changebuffer.ReplicaChangeBuffer;
import io.polarj.engine.clock.ClockRows;
import io.polarj.engine.column.ColumnCache;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.history.ReplicaWindow;
import io.polarj.engine.kernel.ReplicaKernel;
import io.polarj.engine.kernel.ReplicaRedo;
import io.polarj.engine.lock.DdlLock;
import io.polarj.engine.lock.ReplicaMetadataLocks;
import io.polarj.engine.lsm.LsmTrees;
import io.polarj.engine.lsm.block.LsmSizes;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.engine.lsm.lock.LeafLocks;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.partition.PartitionedTable;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.space.DatabaseHeader;
import io.polarj.engine.statistics.StatisticsStore;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.table.AutoIncrement;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.ReplayedUndo;
import io.polarj.engine.trx.TransactionTable;
import io.polarj.engine.trx.Transactions;
import io.polarj.engine.trx.UndoLog;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.ClockHistory;
import io.polarj.platform.clock.SystemClock;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The engine of a replica. It reads the primary's data as of the applied LSN and writes nothing.
 * One thread at a time calls {@link #applyTo} with LSNs that the primary has announced as durable.
 * Once {@link #ready}, any thread may read.
 *
 * <p>The transaction table follows the logical records: first a TRX_STATE, then every commit and
 * rollback. A PURGE record precedes the changes of that purge, so a reader with an older snapshot
 * detects the purge before it returns a result.
 *
 * <p>The catalog is updated after each step of redo that changed the dictionary. Until then,
 * snapshots stay below that change, because later commits must not be read through the old
 * definition. They are back at the applied LSN when {@link #applyTo} returns.
 */
public final class ReplicaEngine implements ReadOnlyEngine {

  private final ReplicaKernel kernel;
  private final ReplicaChangeBuffer changeBuffer;
  private final TransactionTable table;
  private final Transactions transactions;
  private final Dictionary dictionary;
  private final CatalogCache catalog;
  private final TableRegistry tables;
  private final ColumnCache columnCache;
  private final ReplayedUndo replayedUndo;
  private final DroppedTables droppedTables;
  private final LsmTrees lsmTrees;
  private final StatisticsStore statistics;
  private final ReplicaBinlog binlog;
  private final ReplicaWindow flashback;

  /** The tables whose statistics have changed and are not reloaded yet. */
  private final Set<Long> analyzedTables = new HashSet<>();

  private final FileSystem fileSystem;
  private final ReplicaMetadataLocks locks;
  private volatile boolean stateKnown;
  private volatile boolean ready;

  /** The applied LSN before the first DDL change that the catalog lacks, or Long.MAX_VALUE. */
  private volatile long catalogLsn = Long.MAX_VALUE;

  /** The primary's DDL locks if the current step of redo changed them; otherwise null. */
  private List<DdlLock> changedDdlLocks;

  /**
   * A standby ignores DDL locks: its source does not wait, and may be lost before releasing them.
   */
  private volatile boolean onStandby;

  /** Whether the catalog and the statistics lack only the changes that redo has reported. */
  private boolean dictionaryLoaded;

  private long futurePageReadsAtServe;

  /** The newest catalog that is known to be exact, or null. */
  private volatile ReplicaCatalog catalogForPromotion;

  private volatile long readerGeneration;
  private volatile boolean closed;

  /** Opens the engine on a read-only mount of the primary's volume. Applies no redo. */
  public static ReplicaEngine open(FileSystem fileSystem, EngineConfig config) {
    return open(DatabaseStorage.onVolume(fileSystem), config);
  }

  public static ReplicaEngine open(DatabaseStorage storage, EngineConfig config) {
    return new ReplicaEngine(storage, config);
  }

  private ReplicaEngine(DatabaseStorage storage, EngineConfig config) {
    this.fileSystem = storage.volume();
    table = new TransactionTable(1, List.of(), 0);
    kernel = ReplicaKernel.open(storage, config.kernel(), new AppliedRedo());
    changeBuffer = new ReplicaChangeBuffer(kernel);
    onStandby = kernel.onStandby();
    // A volume's first checkpoint has no payload, because no transaction has run yet.
    stateKnown = kernel.startCheckpoint().payload().length == 0;
    UndoLog undo = new UndoLog(Tablespaces.UNDO, kernel);
    transactions = new Transactions(table, undo, this::snapshotLsn);
    locks = new ReplicaMetadataLocks(transactions.metadataLocks());
    transactions.lockWaitMillis(config.lockWaitSeconds() * 1000L);
    dictionary = new Dictionary(SystemPages.dictionaryTree(kernel, kernel.treeLatches()), 0);
    statistics = StatisticsStore.ofReplica(dictionary.tree());
    byte[] state = kernel.startCheckpoint().payload();
    long newestCommitLsn = state.length > Long.BYTES ? LogicalPayload.field(state, 1) : 0;
    binlog = new ReplicaBinlog(kernel, transactions, dictionary, newestCommitLsn);
    catalog = new CatalogCache(dictionary, CatalogView.EMPTY);
    lsmTrees =
        new LsmTrees(
            kernel,
            kernel.treeLatches(),
            kernel.hooks().watches(),
            LeafLocks.NONE,
            LsmSizes.forBufferPool(config.bufferPoolBytes()),
            new ColdObjects(config.cold(), config.spillDirectory()),
            null);
    tables =
        new TableRegistry(
            transactions,
            kernel,
            kernel.treeLatches(),
            lsmTrees,
            id -> new AutoIncrement(dictionary.autoIncrement(id), bound -> refuse()),
            dictionary::has,
            false);
    flashback =
        new ReplicaWindow(dictionary, catalog, transactions.snapshots(), SystemClock.INSTANCE);
    tables.window(flashback);
    columnCache = new ColumnCache(config.columnCacheBytes(), transactions);
    replayedUndo = new ReplayedUndo(transactions, columnCache);
    tables.columnCache(columnCache);
    droppedTables = new DroppedTables(tables, kernel, this::oldestSnapshot);
  }

  private static void refuse() {
    throw new EngineException.ReadOnly("this node is a replica; write on the primary");
  }

  /** Reads the applied LSN first: it passes a DDL change only after {@link #catalogLsn} is set. */
  private long snapshotLsn() {
    long applied = kernel.appliedLsn();
    return Math.min(applied, catalogLsn);
  }

  private final class AppliedRedo implements LogicalListener {
    @Override
    public void logical(long startLsn, long endLsn, int type, byte[] payload) {
      applyLogical(endLsn, type, payload);
    }

    @Override
    public void applied(long pageId, byte[] ops, int offset, int length) {
      if (stateKnown) {
        replayedUndo.applied(pageId, ops, offset, length);
      }
    }
  }

  private void applyLogical(long endLsn, int type, byte[] payload) {
    ByteBuffer in = ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN);
    if (type == LogicalType.TRX_COMMIT.code() || type == LogicalType.TRX_ROLLBACK.code()) {
      binlog.committed(endLsn);
      if (stateKnown) {
        table.end(in.getLong(), endLsn);
      }
    } else if (type == LogicalType.TRX_STATE.code()) {
      applyTransactionState(in, endLsn);
    } else if (type == LogicalType.PURGE.code()) {
      transactions.purgeFloor(in.getLong());
    } else if (type == LogicalType.DICTIONARY.code()) {
      catalogLsn = Math.min(catalogLsn, kernel.appliedLsn());
      dictionary.noteChange(payload);
    } else if (type == LogicalType.DDL_LOCKS.code() && !onStandby) {
      changedDdlLocks = DdlLock.decode(payload);
    } else if (type == LogicalType.STATISTICS.code()) {
      analyzedTables.add(LogicalPayload.field(payload, 0));
    } else if (type == LogicalType.CHANGE_BUFFER.code()) {
      changeBuffer.open((int) LogicalPayload.field(payload, 0));
    } else if (type == LogicalType.FILE_DROP.code()) {
      binlog.spaceDropped(LogicalPayload.spaceId(payload));
      droppedTables.fileDropped(LogicalPayload.spaceId(payload));
    } else if (type == LogicalType.LSM_SHAPE.code()) {
      lsmTrees.shapeChanged(payload);
    } else if (type == LogicalType.TIMELINE.code()) {
      changedDdlLocks = List.of();
    }
  }

  private void applyTransactionState(ByteBuffer in, long lsn) {
    long nextId = in.getLong();
    int count = in.getInt();
    if (count < 0 || count > in.remaining() / 8) {
      throw new EngineException.Corruption("TRX_STATE record of " + count + " transactions");
    }
    List<Long> active = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      active.add(in.getLong());
    }
    if (stateKnown) {
      table.reconcile(nextId, active, lsn);
    } else {
      table.reset(nextId, active, lsn);
      stateKnown = true;
    }
  }

  /**
   * Applies redo up to an LSN that the primary has announced as durable; returns the applied LSN.
   * One thread at a time.
   */
  public long applyTo(long durableLsn) {
    long applied = kernel.applyTo(durableLsn);
    table.prune(transactions.snapshots(), Long.MAX_VALUE);
    if (ready && catalogLsn != Long.MAX_VALUE) {
      catalogUpdated(catalog.publishChanges(kernel.appliedLsn(), this::beforeDrop));
    }
    droppedTables.closeUnused();
    if (ready) {
      reloadChangedStatistics();
      catalog.loadMore();
      statistics.loadMore();
      keepCatalogForPromotion();
    }
    binlog.releaseDroppedFiles();
    if (changedDdlLocks != null) {
      locks.install(changedDdlLocks);
      changedDdlLocks = null;
    }
    return applied;
  }

  private void reloadChangedStatistics() {
    analyzedTables.forEach(statistics::reload);
    analyzedTables.clear();
  }

  /** A page from beyond the applied LSN can have hidden rows of the dictionary from a read. */
  private void keepCatalogForPromotion() {
    if (kernel.futurePageReads() == futurePageReadsAtServe) {
      catalogForPromotion =
          new ReplicaCatalog(kernel.appliedLsn(), catalog.loaded(), statistics.summaries());
    }
  }

  /**
   * Lends pages, redo and the catalog to a primary. The replica must stay open until {@code
   * release} runs.
   */
  public ReplicaMemory lend(Runnable release) {
    return new ReplicaMemory(kernel.warmStart(release), catalogForPromotion);
  }

  /** Whether the set of active transactions is known, which {@link #serve} requires. */
  public boolean knowsTransactions() {
    return stateKnown;
  }

  /**
   * Begins to serve reads. Redo must be applied up to a durable LSN that the primary read after it
   * included this replica in its flush bound and redo retention. Until then, stored pages may be
   * newer than the applied LSN.
   */
  public void serve() {
    if (!stateKnown) {
      throw new IllegalStateException("no TRX_STATE record has been applied yet");
    }
    long futurePageReads = kernel.futurePageReads();
    if (futurePageReads != futurePageReadsAtServe
        || catalogLsn != Long.MAX_VALUE
        || locks.ddlInProgress()) {
      abortReaders();
    }
    dictionaryLoaded &= futurePageReads == futurePageReadsAtServe;
    futurePageReadsAtServe = futurePageReads;
    changeBuffer.openExisting();
    lsmTrees.reload();
    if (dictionaryLoaded) {
      catalogUpdated(catalog.publishChanges(kernel.appliedLsn()));
      reloadChangedStatistics();
    } else {
      catalogUpdated(catalog.reload(kernel.appliedLsn()));
      statistics.reload();
      analyzedTables.clear();
      dictionaryLoaded = true;
    }
    keepCatalogForPromotion();
    ready = true;
  }

  /**
   * Stops serving until the next {@link #serve}. The replica was not registered for a while, so
   * stored pages may be newer than the applied LSN until it has caught up. Call it on the apply
   * thread.
   *
   * <p>Open transactions can continue afterwards, unless such a page was read or DDL may have run
   * without waiting for them. They detect purge themselves.
   */
  public void suspend() {
    ready = false;
  }

  /** Invalidates all open transactions. Call it on the apply thread. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // Only the apply thread updates it.
  public void abortReaders() {
    readerGeneration = readerGeneration + 1;
    columnCache.changesUnknownRows();
    locks.revokeAll("the replica stopped serving reads");
  }

  /**
   * Ends serving for good. No further redo will release the DDL locks, so an open transaction that
   * met one would wait until its timeout. Call it on the apply thread.
   */
  public void retire() {
    suspend();
    abortReaders();
    locks.install(List.of());
  }

  /** Increases with each {@link #abortReaders}. */
  public long readerGeneration() {
    return readerGeneration;
  }

  @Override
  public boolean onStandby() {
    return onStandby;
  }

  /** Rereads the volume's role. Call it before applying the redo of a new writer. */
  public void writerChanged() {
    onStandby = kernel.onStandby();
    if (onStandby) {
      locks.install(List.of());
    }
  }

  public boolean ready() {
    return ready;
  }

  private void beforeDrop(StoredTable dropped) {
    if (onStandby) {
      droppedTables.retain(dropped, catalogLsn);
    }
  }

  private void catalogUpdated(List<Long> droppedIds) {
    catalogLsn = Long.MAX_VALUE;
    droppedIds.forEach(droppedTables::closeUnlessRetained);
  }

  public long appliedLsn() {
    return kernel.appliedLsn();
  }

  /** No reader on this replica needs a version that was replaced at or below this LSN. */
  public long oldestSnapshot() {
    return transactions.snapshots().oldest();
  }

  /** Drops pending redo up to an LSN that the primary's checkpoint has passed. */
  public void releaseTo(long checkpointLsn) {
    kernel.release(checkpointLsn);
  }

  /** The LSN at which this replica began to read redo. */
  public long startLsn() {
    return kernel.startCheckpoint().lsn();
  }

  public ReplicaRedo redo() {
    return kernel;
  }

  ReplicaKernel kernel() {
    return kernel;
  }

  /** The applied DDL locks that still wait for readers here. */
  public List<ReplicaMetadataLocks.Blocked> blockedDdlLocks() {
    return locks.blocked();
  }

  /** A connection whose snapshot is at the LSN, or 0 if there is none. */
  public long readerAt(long snapshotLsn) {
    return transactions.snapshots().connectionAt(snapshotLsn);
  }

  @Override
  public List<MetadataLockInfo> metadataLocks() {
    return locks.list();
  }

  @Override
  public List<LsmIndexStatus> lsmIndexes() {
    return new StorageReports(catalog.complete(), dictionary::has).lsmIndexes(lsmTrees);
  }

  @Override
  public boolean resizeCaches(long bufferPoolBytes, long columnCacheBytes) {
    columnCache.resize(columnCacheBytes);
    tables.lsmTrees().followBufferPool(bufferPoolBytes);
    return kernel.pool().resize(BufferPool.framesFor(bufferPoolBytes));
  }

  @Override
  public HotPages hotPages() {
    long lsn = kernel.appliedLsn();
    return new HotPages(lsn, kernel.pool().hotPages(lsn));
  }

  @Override
  public void preload(HotPages pages) {
    if (pages.lsn() <= kernel.appliedLsn()) {
      kernel.pool().preload(pages.pageIds());
    }
  }

  @Override
  public List<TableFile> tableFiles() {
    return new StorageReports(catalog.complete(), dictionary::has).files(fileSystem);
  }

  @Override
  public Statistics statistics() {
    return statistics;
  }

  @Override
  public ClockHistory clockHistory() {
    return new ClockRows(dictionary.tree()).read();
  }

  @Override
  public Flashback flashback() {
    return flashback;
  }

  @Override
  public Binlog binlog() {
    return binlog;
  }

  @Override
  @SuppressWarnings("deprecation") // It replaces the deprecated default.
  public void awaitLatestCommit(Duration timeout, Runnable cancelCheck) {
    throw new EngineException.NotSupported("strict reads on a replica without a primary");
  }

  @Override
  public Catalog catalog() {
    return catalog;
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly) {
    if (closed || !ready) {
      throw new IllegalStateException("the replica is not serving reads");
    }
    return transactions.begin(isolation, true);
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly, Transaction holder) {
    EngineTransaction transaction = (EngineTransaction) begin(isolation, readOnly);
    transaction.lockOwner().inheritLocksOf(((EngineTransaction) holder).lockOwner());
    // LOCK TABLES cannot stop the primary's writers. One snapshot keeps the tables unchanged
    // instead.
    transaction.shareSnapshotOf((EngineTransaction) holder);
    return transaction;
  }

  @Override
  public Table openTable(Transaction transaction, String schema, String name) {
    EngineTransaction own = (EngineTransaction) transaction;
    lock(own, new ObjectName(schema, name));
    // A standby's readers do not delay DDL. Opening the snapshot first ensures that the definition
    // is never older than the rows read through it.
    own.openProvisionalSnapshot();
    StoredTable stored = catalog.stored(schema, name);
    if (stored == null) {
      throw new EngineException.NoSuchTable(schema, name);
    }
    return PartitionedTable.open(stored, tables, catalog, dictionary.floors());
  }

  @Override
  public void lockDefinition(Transaction transaction, ObjectKey object) {
    lock((EngineTransaction) transaction, object.lockName());
  }

  private void lock(EngineTransaction reader, ObjectName name) {
    reader.requireActive();
    locks.acquireShared(reader.lockOwner(), name);
    reader.requireActive();
  }

  @Override
  public FormatLevel formatLevel() {
    return DatabaseHeader.formatLevel(kernel);
  }

  @Override
  public EngineStatus status() {
    Map<String, Long> counters = new LinkedHashMap<>(kernel.pool().counters());
    counters.putAll(changeBuffer.counters());
    counters.putAll(tables.counters());
    counters.putAll(columnCache.counters());
    counters.putAll(transactions.metadataLocks().counters());
    counters.putAll(lsmTrees.counters());
    counters.put("Innodb_rows_read", tables.counts().read().sum());
    counters.put("Innodb_rows_inserted", 0L);
    counters.put("Innodb_rows_updated", 0L);
    counters.put("Innodb_rows_deleted", 0L);
    long applied = kernel.appliedLsn();
    return new EngineStatus(applied, applied, startLsn(), applied, counters);
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      columnCache.close();
      lsmTrees.close();
      kernel.close();
    }
  }
}
