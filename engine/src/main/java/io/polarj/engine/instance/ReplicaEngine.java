package io.polarj.engine.instance;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.ReadOnlyEngine;
import io.polarj.engine.api.Statistics;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.changebuffer.ReplicaChangeBuffer;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.ReplicaKernel;
import io.polarj.engine.lock.DdlLock;
import io.polarj.engine.lock.ReplicaMetadataLocks;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.space.DatabaseHeader;
import io.polarj.engine.statistics.StatisticsStore;
import io.polarj.engine.table.AutoIncrement;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.TransactionTable;
import io.polarj.engine.trx.Transactions;
import io.polarj.engine.trx.UndoLog;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The engine of a replica: reads what the primary has written, as of the applied LSN, and writes
 * nothing. Whoever drives it calls {@link #applyTo} with LSNs that the primary has announced as
 * durable, from one thread at a time; it serves once {@link #ready}. Reading: any thread.
 *
 * <p>The transaction table follows the redo's logical records: a TRX_STATE first, then every end. A
 * PURGE record comes before the changes of that purge, so a reader whose snapshot is older finds
 * out before it believes what it read.
 *
 * <p>The catalog is updated after a step of redo that changed the dictionary. Until then snapshots
 * stay before that change, for what was committed after it must not be read through the definition
 * before it. They are at the applied LSN again when {@link #applyTo} returns.
 */
public final class ReplicaEngine implements ReadOnlyEngine {
  private static final int PRUNE_EVERY = 64;

  private final ReplicaKernel kernel;
  private final ReplicaChangeBuffer changeBuffer;
  private final TransactionTable table;
  private final Transactions transactions;
  private final Dictionary dictionary;
  private final CatalogCache catalog;
  private final TableRegistry tables;
  private final StatisticsStore statistics;

  /** The tables whose statistics the current step of redo changed. */
  private final Set<Long> analyzedTables = new HashSet<>();

  private final EngineConfig config;
  private final ReplicaMetadataLocks locks;
  private volatile boolean stateKnown;
  private volatile boolean ready;

  /** What was applied before the first change that the catalog lacks; else Long.MAX_VALUE. */
  private volatile long catalogLsn = Long.MAX_VALUE;

  /** The primary's DDL locks if the current step of redo changed them; otherwise null. */
  private List<DdlLock> changedDdlLocks;

  /**
   * A standby ignores DDL locks: its source does not wait, and may be lost before releasing them.
   */
  private volatile boolean onStandby;

  private long futurePageReadsAtServe;
  private volatile long readerGeneration;
  private int applies;
  private volatile boolean closed;

  /** Opens over a read-only mount of the primary's volume; applies nothing yet. */
  public static ReplicaEngine open(FileSystem fileSystem, EngineConfig config) {
    return new ReplicaEngine(fileSystem, config);
  }

  private ReplicaEngine(FileSystem fileSystem, EngineConfig config) {
    this.config = config;
    table = new TransactionTable(1, List.of(), 0);
    kernel = ReplicaKernel.open(fileSystem, config.kernel(), this::logical);
    changeBuffer = new ReplicaChangeBuffer(kernel);
    onStandby = kernel.onStandby();
    // A volume's first checkpoint has no state: nothing had run.
    stateKnown = kernel.startCheckpoint().payload().length == 0;
    UndoLog undo = new UndoLog(Tablespaces.UNDO, kernel);
    transactions = new Transactions(table, undo, this::snapshotLsn);
    locks = new ReplicaMetadataLocks(transactions.metadataLocks());
    transactions.lockWaitMillis(config.lockWaitSeconds() * 1000L);
    dictionary =
        new Dictionary(
            new BTree(
                kernel,
                kernel.treeLatches(),
                Tablespaces.DICTIONARY,
                PrimaryEngine.FIRST_PAGE,
                Dictionary.INDEX_ID),
            0);
    statistics = StatisticsStore.ofReplica(dictionary.tree());
    catalog = new CatalogCache();
    tables =
        new TableRegistry(
            transactions,
            kernel,
            kernel.treeLatches(),
            id -> new AutoIncrement(dictionary.autoIncrement(id), bound -> refuse()),
            dictionary::has,
            false);
  }

  private static void refuse() {
    throw new EngineException.ReadOnly("this node is a replica; write on the primary");
  }

  /** The applied LSN is read first: it moves past a change of the dictionary after the limit. */
  private long snapshotLsn() {
    long applied = kernel.appliedLsn();
    return Math.min(applied, catalogLsn);
  }

  private void logical(long startLsn, long endLsn, int type, byte[] payload) {
    ByteBuffer in = ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN);
    if (type == LogicalType.TRX_COMMIT.code() || type == LogicalType.TRX_ROLLBACK.code()) {
      if (stateKnown) {
        table.end(in.getLong(), endLsn);
      }
    } else if (type == LogicalType.TRX_STATE.code()) {
      state(in, endLsn);
    } else if (type == LogicalType.PURGE.code()) {
      transactions.purgeFloor(in.getLong());
    } else if (type == LogicalType.DICTIONARY.code()) {
      catalogLsn = Math.min(catalogLsn, kernel.appliedLsn());
      dictionary.noteChange(LogicalPayload.field(payload, 0));
    } else if (type == LogicalType.DDL_LOCKS.code() && !onStandby) {
      changedDdlLocks = DdlLock.decode(payload);
    } else if (type == LogicalType.STATISTICS.code()) {
      analyzedTables.add(LogicalPayload.field(payload, 0));
    } else if (type == LogicalType.CHANGE_BUFFER.code()) {
      changeBuffer.open((int) LogicalPayload.field(payload, 0));
    } else if (type == LogicalType.TIMELINE.code()) {
      changedDdlLocks = List.of();
    }
  }

  private void state(ByteBuffer in, long lsn) {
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
      table.settle(nextId, active, lsn);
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
    if (++applies % PRUNE_EVERY == 0) {
      table.prune(transactions.snapshots().oldest());
    }
    if (ready && catalogLsn != Long.MAX_VALUE) {
      catalogUpdated(dictionary.publishChanges(catalog, kernel.appliedLsn()));
    }
    if (ready) {
      analyzedTables.forEach(statistics::reload);
    }
    analyzedTables.clear();
    if (changedDdlLocks != null) {
      locks.install(changedDdlLocks);
      changedDdlLocks = null;
    }
    return applied;
  }

  /** Whether the redo so far has told which transactions are active; needed to {@link #serve}. */
  public boolean knowsTransactions() {
    return stateKnown;
  }

  /**
   * Begins to serve: the primary's flush bound and redo retention have counted this replica since
   * before the LSN up to which redo was applied. Until then pages may be from the future.
   */
  public void serve() {
    if (!stateKnown) {
      throw new IllegalStateException("no transaction state was met in the redo yet; apply more");
    }
    long futurePageReads = kernel.futurePageReads();
    if (futurePageReads != futurePageReadsAtServe
        || catalogLsn != Long.MAX_VALUE
        || locks.ddlInProgress()) {
      abortReaders();
    }
    futurePageReadsAtServe = futurePageReads;
    changeBuffer.openExisting();
    catalogUpdated(dictionary.publishAll(catalog, kernel.appliedLsn()));
    statistics.reloadAll();
    ready = true;
  }

  /**
   * Stops serving until {@link #serve}: the primary did not count this replica for a while, so
   * pages may be from the future until redo is applied up to where it is counted again. From the
   * thread that applies.
   *
   * <p>Open transactions can continue afterwards, unless such a page was read or DDL may have run
   * without waiting for them. They detect purge themselves.
   */
  public void suspend() {
    ready = false;
  }

  /** Invalidates all open transactions. From the thread that applies. */
  public void abortReaders() {
    readerGeneration = readerGeneration + 1;
    locks.revokeAll("the replica stopped serving reads");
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

  private void catalogUpdated(List<Long> droppedTables) {
    catalogLsn = Long.MAX_VALUE;
    for (long id : droppedTables) {
      tables.discard(id);
      kernel.dropSpace(Math.toIntExact(id));
    }
  }

  public long appliedLsn() {
    return kernel.appliedLsn();
  }

  /** No reader here needs versions that ended at or below it. */
  public long oldestSnapshot() {
    return transactions.snapshots().oldest();
  }

  /** Drops kept redo of changes up to the LSN, which the primary's checkpoint has passed. */
  public void releaseTo(long checkpointLsn) {
    kernel.release(checkpointLsn);
  }

  /** Where this replica began to read redo. */
  public long startLsn() {
    return kernel.startCheckpoint().lsn();
  }

  public ReplicaKernel kernel() {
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
  public Statistics statistics() {
    return statistics;
  }

  @Override
  public Catalog catalog() {
    return catalog;
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly) {
    if (closed || !ready) {
      throw new IllegalStateException("the replica does not serve");
    }
    return transactions.begin(isolation, true);
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly, Transaction holder) {
    EngineTransaction transaction = (EngineTransaction) begin(isolation, readOnly);
    transaction.lockOwner().under(((EngineTransaction) holder).lockOwner());
    // LOCK TABLES cannot stop the primary's writers. One snapshot keeps the tables unchanged
    // instead.
    transaction.shareSnapshotOf((EngineTransaction) holder);
    return transaction;
  }

  @Override
  public Table openTable(Transaction transaction, String schema, String name) {
    EngineTransaction own = (EngineTransaction) transaction;
    own.requireActive();
    locks.acquireShared(own.lockOwner(), new ObjectName(schema, name));
    own.requireActive();
    // A standby's readers do not delay DDL. Opening the snapshot first ensures that the definition
    // is never older than the rows read through it.
    own.openProvisionalSnapshot();
    StoredTable stored = catalog.view().table(schema, name);
    if (stored == null) {
      throw new EngineException.NoSuchTable(schema, name);
    }
    return tables.of(stored);
  }

  @Override
  public FormatLevel formatLevel() {
    return DatabaseHeader.formatLevel(kernel);
  }

  @Override
  public EngineStatus status() {
    Map<String, Long> counters = new LinkedHashMap<>(kernel.pool().counters());
    counters.putAll(changeBuffer.counters());
    counters.put("Innodb_rows_read", tables.counts().read().sum());
    counters.put("Innodb_rows_inserted", 0L);
    counters.put("Innodb_rows_updated", 0L);
    counters.put("Innodb_rows_deleted", 0L);
    long applied = kernel.appliedLsn();
    return new EngineStatus(applied, applied, startLsn(), applied, counters);
  }

  public EngineConfig config() {
    return config;
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      kernel.close();
    }
  }
}
