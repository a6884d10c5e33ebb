package io.polarj.sql.session;

import io.polarj.engine.api.LockMonitor;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.sql.account.Account;
import io.polarj.sql.account.AccountName;
import io.polarj.sql.account.Privileges;
import io.polarj.sql.binlog.GtidSet;
import io.polarj.sql.variable.VariableScope;
import io.polarj.sql.variable.Variables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A session as its running statement sees it. Only the session's thread uses it. A default method
 * here only derives its result from other methods, so an implementation cannot omit a check.
 */
public interface SessionContext extends EvalSettings, StatementEffects, DdlSession {
  long connectionId();

  /** {@code name@host} as MySQL's USER() gives it. */
  String user();

  /**
   * The current privileges: those of the account that logged in, or of a running routine's definer.
   */
  Privileges privileges();

  /** Throws error 1449 if the account does not exist. */
  Privileges privilegesOf(AccountName definer);

  /** The users of the settings file. */
  List<Account> configuredAccounts();

  /** The current database, or null. */
  String currentSchema();

  /** Runs the work with this current database, or none, in place of the session's. */
  void inSchema(String schema, Runnable work);

  /**
   * The SQL value of {@code @@name}; the name may have a scope prefix. Server code uses {@link
   * #variable}.
   */
  Object systemVariable(String name);

  /** The rows of SHOW VARIABLES. */
  Map<String, String> shownVariables(VariableScope scope);

  /** The status variables of the engine and the sessions, in a new map that is sorted by name. */
  Map<String, Object> status(boolean global);

  /** Runs the work as if every session variable had its built-in default. */
  <T> T withDefaultVariables(Supplier<T> work);

  /** Whether the client wants an UPDATE's affected rows to be those matched, not those changed. */
  boolean countsFoundRows();

  /** Whether the node is a replica, or the session arrived on a read-only port. */
  boolean refusesWrites();

  TemporaryTables temporaryTables();

  /** Whether LOCK TABLES is in force, so that each table needs {@link #requireTable}. */
  boolean tablesLocked();

  /** Throws if LOCK TABLES is in force and does not allow this use of the table. */
  void requireTable(String schema, String table, boolean writes);

  /** Throws if the database is closed to this session's changes, as during a migration. */
  default void requireSchemaWritable(String schema) {}

  /** Whether the session repeats a source's changes, so that no triggers fire. */
  default boolean replicating() {
    return false;
  }

  /** Throws if this session holds the global read lock. */
  void requireNoReadLock();

  /** Throws if the session's own global read lock or the variable read_only forbids a write. */
  default void requireWritesAllowed() {
    requireNoReadLock();
  }

  /** A key of everything in the session that a cached plan depends on (database and variables). */
  String planKey();

  /**
   * The session's transaction, started on demand. In autocommit mode without an explicit
   * transaction, it covers one statement and the session ends it afterwards.
   */
  Transaction transaction();

  /** The transaction, ready to open a statement's tables at the session's read consistency. */
  Transaction statementTransaction();

  /** The point to which a plan that is about to write rolls back if it fails. */
  Savepoint beforeWrites();

  /** Part of the {@link #planKey}. */
  ReadLocking readLocking();

  /**
   * The transactions of the binary log and those applied from a source. Empty if the database has
   * neither a log nor a source.
   */
  Optional<GtidSet> executedGtids();

  /** The sessions of this node. */
  SessionRegistry sessions();

  LockMonitor lockMonitor();

  /** The metadata locks of all sessions on this node. */
  List<MetadataLockInfo> metadataLocks();

  /** The transactions of this node that have used a table, by their reported id. */
  Map<Long, TransactionStatus> activeTransactions();

  /** Waits until this node is as current as polarj_read_consistency requires. */
  void awaitReadable();

  /** Sends the statement to the primary if the proxy has offloaded it to a replica. */
  void requirePrimary();

  /** Like {@link #requirePrimary}, except inside a read-only transaction. */
  void preferPrimary();

  /** Lets a proxied statement follow the lock that it waits for to the next primary. */
  void waitsForMovedLock();

  /** Starts a query's timer, with max_execution_time if {@code hintedMillis} is 0. */
  void limitTime(long hintedMillis);

  /** Null for a session without an executor. */
  StoredPrograms programs();

  /** The maximum number of rows that a query without a LIMIT returns. */
  default long selectLimit() {
    return programs() != null && programs().running()
        ? Long.MAX_VALUE
        : variable(Variables.SQL_SELECT_LIMIT);
  }

  /** Returns the value of SET insert_id and clears it. Zero if there is none. */
  default long takeInsertId() {
    return variable(Variables.INSERT_ID);
  }

  /** Whether UPDATE and DELETE require a key condition or a LIMIT (sql_safe_updates). */
  default boolean safeUpdates() {
    return variable(Variables.SQL_SAFE_UPDATES);
  }
}
