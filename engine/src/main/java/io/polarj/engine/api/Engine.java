package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A storage engine as the SQL layer sees it. A replica's engine refuses writes and DDL with {@code
 * EngineException.ReadOnly} and reads from snapshots at its applied LSN. Errors are {@code
 * EngineException}s. Thread-safe.
 */
public interface Engine extends PageCache, TableStore, AutoCloseable {
  /** The lock wait timeout of the methods that take none. */
  int DEFAULT_LOCK_WAIT_SECONDS = 50;

  /** The original name of {@link #DEFAULT_LOCK_WAIT_SECONDS}. */
  int USUAL_WAIT_SECONDS = DEFAULT_LOCK_WAIT_SECONDS;

  /** Whether writes are refused. */
  boolean readOnly();

  @Override
  Catalog catalog();

  Transaction begin(IsolationLevel isolation, boolean readOnly);

  /**
   * Opens a table in the transaction, waiting for its metadata lock. Throws {@code NoSuchTable}.
   */
  Table openTable(Transaction transaction, String schema, String table);

  /** Opens a table for a DML statement. Also waits while another session has locked it READ. */
  default Table openTableToWrite(Transaction transaction, String schema, String table) {
    return openTable(transaction, schema, table);
  }

  /**
   * Locks a table for LOCK TABLES until the holder ends. Other sessions cannot write the table or,
   * with {@code write}, use it at all. The holder is a transaction that does nothing else, and its
   * lock wait timeout applies. Throws {@code NoSuchTable}.
   */
  default void lockTable(Transaction holder, String schema, String table, boolean write) {
    throw new EngineException.NotSupported("LOCK TABLES");
  }

  /**
   * Blocks writes to all tables and all DDL until the holder ends (FLUSH TABLES WITH READ LOCK).
   */
  default void lockAllTables(Transaction holder) {
    throw new EngineException.NotSupported("FLUSH TABLES WITH READ LOCK");
  }

  /** Begins a transaction in a session with table locks. It must end before their holder. */
  default Transaction begin(IsolationLevel isolation, boolean readOnly, Transaction holder) {
    return begin(isolation, readOnly);
  }

  /**
   * Creates a schema with a default collation for its tables.
   *
   * <p>Every DDL method locks the objects that it changes exclusively, and waits at most {@code
   * waitSeconds} for each metadata lock. Its change is atomic, and durable on return.
   */
  void createSchema(String schema, Collation collation, int waitSeconds);

  default void createSchema(String schema) {
    createSchema(schema, Collation.UTF8MB4_0900_AI_CI, DEFAULT_LOCK_WAIT_SECONDS);
  }

  /** Changes the default collation for tables created from now on. Throws {@code NoSuchSchema}. */
  default void alterSchema(String schema, Collation collation, int waitSeconds) {
    throw new EngineException.NotSupported("ALTER DATABASE");
  }

  /**
   * Changes any number of catalog objects atomically. The function gets the current objects while
   * other dictionary changes are excluded, so it must not block. If it throws, nothing changes.
   */
  default void changeObjects(UnaryOperator<CatalogObjects> change, int waitSeconds) {
    throw new EngineException.NotSupported("views, routines, triggers and accounts");
  }

  /** Drops the schema with its tables and catalog objects. */
  void dropSchema(String schema, int waitSeconds);

  /**
   * Creates a table. The engine assigns the ids and the version, and ignores those in the
   * definition. Throws {@code AlreadyExists}.
   */
  @Override
  TableDef createTable(TableDef definition, int waitSeconds);

  default TableDef createTable(TableDef definition) {
    return createTable(definition, DEFAULT_LOCK_WAIT_SECONDS);
  }

  @Override
  void dropTable(String schema, String table, int waitSeconds);

  @Override
  void truncateTable(String schema, String table, int waitSeconds);

  /** Shorthand for {@link #renameTables} with one step. */
  default void renameTable(
      String schema, String table, String newSchema, String newTable, int waitSeconds) {
    ObjectName from = new ObjectName(schema, table);
    renameTables(List.of(new TableRename(from, new ObjectName(newSchema, newTable))), waitSeconds);
  }

  /** Applies the renames in order as one atomic change: no node sees an intermediate state. */
  default void renameTables(List<TableRename> renames, int waitSeconds) {
    throw new EngineException.NotSupported("renaming several tables atomically");
  }

  /**
   * Runs a DDL statement under the requested metadata locks, so that the definitions it reads stay
   * current. The DDL methods that it calls on this thread upgrade these locks and follow the
   * request's limits. All locks are held until it returns. A nested call adds more locks.
   */
  default <T> T runDdl(DdlRequest request, Supplier<T> statement) {
    return statement.get();
  }

  /**
   * Locks writers and other DDL out of these tables until the enclosing {@link #runDdl} returns.
   */
  @Override
  default void blockWriters(List<ObjectName> tables, int waitSeconds) {}

  /**
   * Changes several tables atomically. They stay writable while rows are copied or indexed, unless
   * the caller has blocked the writers, and readable while rows are verified. After an exception,
   * including {@code DuplicateKey}, all tables are unchanged.
   */
  @Override
  default void alterTables(
      List<TableChange> changes, TableChange.Verifier verifier, int waitSeconds) {
    throw new EngineException.NotSupported("ALTER TABLE");
  }

  /**
   * Swaps the rows of a table's leaf with those of an unpartitioned table that has the same columns
   * and indexes. {@code check} inspects that table's rows first, and cancels the change by
   * throwing.
   */
  default void exchangePartition(
      ObjectName table,
      int leaf,
      ObjectName other,
      Consumer<TableChange.Contents> check,
      int waitSeconds) {
    throw new EngineException.NotSupported("EXCHANGE PARTITION");
  }

  /**
   * The table's unsigned AUTO_INCREMENT counter, read without a lock. Empty if the table has no
   * such column or this node generates no values.
   */
  default Optional<Long> nextAutoIncrement(TableDef table) {
    return Optional.empty();
  }

  /** The granted and pending metadata locks of this node. */
  default List<MetadataLockInfo> metadataLocks() {
    return List.of();
  }

  /** The state of undo purge; empty on a node that does not purge. */
  default Optional<PurgeStatus> purgeStatus() {
    return Optional.empty();
  }

  default XaBranches xaBranches() {
    throw new EngineException.NotSupported("XA");
  }

  /** The position that a snapshot opened now would see. */
  default LogPosition visiblePosition() {
    return LogPosition.NONE;
  }

  /**
   * Waits until new snapshots include the position. Throws {@code ReplicaBehind} at the timeout and
   * {@code UnknownPosition} if the position belongs to another history. {@code cancelCheck} runs
   * periodically and may throw.
   */
  default void awaitPosition(LogPosition position, Duration timeout, Runnable cancelCheck) {
    throw new EngineException.UnknownPosition(position.toString());
  }

  /**
   * Waits, like {@link #awaitPosition}, until new snapshots include every commit that was
   * acknowledged before this call. A primary returns at once.
   */
  default void awaitLatestCommit(Duration timeout, Runnable cancelCheck) {}

  /** Whether this is a replica that knows of redo which it has not applied yet. */
  default boolean lagging() {
    return false;
  }

  /** Whether this node belongs to a standby cluster. */
  default boolean onStandby() {
    return false;
  }

  /**
   * Shorthand for {@link #alterTables} that copies a table to a new definition, whose name and ids
   * are ignored, while writers are blocked. Throws {@code DuplicateKey}, which leaves the table
   * unchanged.
   */
  default void rebuildTable(
      String schema,
      String table,
      TableDef definition,
      UnaryOperator<Object[]> conversion,
      int waitSeconds) {
    new SingleTableDdl(this, new ObjectName(schema, table), waitSeconds)
        .rebuild(definition, conversion);
  }

  /** Shorthand for {@link #alterTables} that adds one index. */
  default void createIndex(String schema, String table, IndexDef definition, int waitSeconds) {
    new SingleTableDdl(this, new ObjectName(schema, table), waitSeconds).createIndex(definition);
  }

  /** Shorthand for {@link #alterTables} that drops one secondary index. */
  default void dropIndex(String schema, String table, String index, int waitSeconds) {
    new SingleTableDdl(this, new ObjectName(schema, table), waitSeconds).dropIndex(index);
  }

  /**
   * Cancels the lock wait or the build of the DDL statement that the thread runs, if any. The
   * statement fails with {@code Interrupted} and changes nothing.
   */
  default void interruptDefinition(Thread thread) {}

  /** Limits what may be stored, so that older nodes and standbys can still read it. */
  default FormatLevel formatLevel() {
    return FormatLevel.V0_2;
  }

  /** Throws {@code NotSupported} if the feature needs a higher level than the database has. */
  default void requireFormat(FormatLevel needed, String feature) {
    if (!formatLevel().atLeast(needed)) {
      throw new EngineException.UpgradeRequired(feature, needed);
    }
  }

  /** The values for SHOW STATUS, {@code polarj status} and metrics. */
  EngineStatus status();

  default Statistics statistics() {
    return Statistics.NONE;
  }

  default Binlog binlog() {
    return Binlog.OFF;
  }

  /** The files of all tables and partitions. It takes no lock. */
  default List<TableFile> tableFiles() {
    return List.of();
  }

  /** The state of every index of the LSM tables and partitions. It takes no lock. */
  default List<LsmIndexStatus> lsmIndexes() {
    return List.of();
  }

  default LockMonitor lockMonitor() {
    return LockMonitor.NONE;
  }

  @Override
  void close();
}
