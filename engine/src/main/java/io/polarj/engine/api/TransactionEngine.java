package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The part of an {@link Engine} that begins transactions and opens tables in them. Thread-safe. */
@NullMarked
public interface TransactionEngine extends EngineInfo {
  Transaction begin(IsolationLevel isolation, boolean readOnly);

  /** Begins a transaction in a session with table locks. It must end before their holder. */
  default Transaction begin(IsolationLevel isolation, boolean readOnly, Transaction holder) {
    return begin(isolation, readOnly);
  }

  /**
   * Opens a table in the transaction, waiting for its metadata lock. Throws {@code NoSuchTable}.
   */
  Table openTable(Transaction transaction, String schema, String table);

  /** Opens a table for a DML statement. Also waits while another session has locked it READ. */
  default Table openTableToWrite(Transaction transaction, String schema, String table) {
    return openTable(transaction, schema, table);
  }

  /** Keeps DDL from changing a view or routine until the transaction ends. It need not exist. */
  @Internal
  default void lockDefinition(Transaction transaction, ObjectKey object) {
    throw new EngineException.NotSupported("views and routines");
  }

  /**
   * Locks a table for LOCK TABLES until the holder ends. Other sessions cannot write the table or,
   * with {@code write}, use it at all. The holder's own use is not restricted, and its lock wait
   * timeout applies. New snapshots then include all earlier writers. Throws {@code NoSuchTable}.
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

  /**
   * Waits until new snapshots include the earlier writers of the tables that the holder has locked.
   * A commit releases its locks before it is durable, and snapshots see it only then.
   */
  default void awaitVisibleCommits(Transaction holder) {
    throw new EngineException.NotSupported("waiting for commits");
  }

  /** Empty on a replica, on a standby, and below format level 0.6. */
  @Internal
  default Optional<Receipts> receipts() {
    return Optional.empty();
  }

  /** Present if {@link #receipts} is. */
  @Internal
  default Optional<Suspensions> suspensions() {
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
  void awaitLatestCommit(Duration timeout, Runnable cancelCheck);

  /**
   * Replaces {@link #awaitLatestCommit} for a caller that has the primary's commit position. Waits
   * at most a few milliseconds, and returns whether new snapshots include it.
   */
  @Internal
  default boolean tryAwaitCommit(LogPosition latest) {
    return false;
  }

  /** Whether this is a replica that knows of redo which it has not applied yet. */
  default boolean lagging() {
    return false;
  }

  /** Whether this node belongs to a standby cluster. */
  default boolean onStandby() {
    return false;
  }
}
