package io.polarj.sql.session;

import io.polarj.engine.api.LockMonitor;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.sql.account.Account;
import io.polarj.sql.account.AccountName;
import io.polarj.sql.account.Privileges;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.monitor.StatusCounter;
import io.polarj.sql.variable.SqlMode;
import io.polarj.sql.variable.SystemVariable;
import io.polarj.sql.variable.VariableReference;
import io.polarj.sql.variable.Variables;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** What running statements see of their session. One thread at a time. */
public interface SessionContext {
  long connectionId();

  /** Adds one to a status counter. */
  default void count(StatusCounter counter) {}

  default void count(StatusCounter counter, long amount) {}

  /** Reports the text under which the plan of {@code sql} is cached. */
  default void parameterized(String sql, String planText) {}

  /** {@code name@host} as MySQL's USER() gives it. */
  String user();

  /**
   * The current privileges: those of the account that logged in, or of a running routine's definer.
   */
  default Privileges privileges() {
    return Privileges.SYSTEM;
  }

  /** Throws error 1449 if the account does not exist. */
  default Privileges privilegesOf(AccountName definer) {
    return Privileges.all(definer);
  }

  /** The users of the settings file. */
  default List<Account> configuredAccounts() {
    return List.of();
  }

  /** The current database, or null. */
  String currentSchema();

  /** The value in effect for this session. Cheap enough to read for each row. */
  <T> T variable(SystemVariable<T> variable);

  /**
   * The SQL value of {@code @@name}; the name may have a scope prefix. Server code uses {@link
   * #variable}.
   */
  default Object systemVariable(String name) {
    return sqlValue(VariableReference.parse(name).variable());
  }

  private <T> Object sqlValue(SystemVariable<T> variable) {
    return variable.type().toSql(variable(variable));
  }

  /** Runs the work as if every session variable had its built-in default. */
  default <T> T withDefaultVariables(Supplier<T> work) {
    return work.get();
  }

  /** The value of @name, null when unset. */
  Object userVariable(String name);

  void userVariable(String name, UserVariable value);

  /** The collation of @name, null unless it holds text. */
  default Collation userVariableCollation(String name) {
    return null;
  }

  /** LAST_INSERT_ID(). */
  long lastInsertId();

  void lastInsertId(long value);

  /** LAST_INSERT_ID(value): the client is told this value by the statement's OK. */
  default void giveLastInsertId(long value) {
    lastInsertId(value);
  }

  /** Whether the running statement called LAST_INSERT_ID with a value. */
  default boolean lastInsertIdGiven() {
    return false;
  }

  /** ROW_COUNT() of the statement before. */
  long rowCount();

  /** Whether the client wants an UPDATE's affected rows to be those matched, not those changed. */
  default boolean countsFoundRows() {
    return false;
  }

  /**
   * Whether this session may not write although the node could: it came in through a read-only
   * listener.
   */
  default boolean refusesWrites() {
    return false;
  }

  default TemporaryTables temporaryTables() {
    return TemporaryTables.none();
  }

  /** Whether LOCK TABLES is in force: each table is to be asked for before it is used. */
  default boolean tablesLocked() {
    return false;
  }

  /** Throws when LOCK TABLES is in force and does not let the session use the table so. */
  default void requireTable(String schema, String table, boolean writes) {}

  /** Throws when the session itself keeps everybody from writing. */
  default void requireNoReadLock() {}

  /** Runs a DDL statement under metadata locks on the names and returns its affected rows. */
  default long runDdl(List<ObjectName> names, boolean exclusive, LongSupplier ddl) {
    return ddl.getAsLong();
  }

  /** FOUND_ROWS() of the statement before. */
  long foundRows();

  void foundRows(long rows);

  /** NOW(): fixed for the statement. */
  Instant statementTime();

  default ZoneId timeZone() {
    return variable(Variables.TIME_ZONE).zone();
  }

  /** STRICT_TRANS_TABLES or STRICT_ALL_TABLES is on (the default). */
  default boolean strictMode() {
    return variable(Variables.SQL_MODE).strict();
  }

  default boolean sqlMode(SqlMode flag) {
    return variable(Variables.SQL_MODE).has(flag);
  }

  /** A key of everything in the session that a cached plan depends on (database and variables). */
  String planKey();

  /** Adds a warning for SHOW WARNINGS. */
  void warn(SqlError error, Object... arguments);

  /** A note-level warning. */
  void note(SqlError error, Object... arguments);

  int warningCount();

  /**
   * The session's transaction. Begun on demand: with autocommit on and no explicit transaction it
   * is the statement's own and ended by the session after the statement.
   */
  Transaction transaction();

  /** Part of the {@link #planKey}. */
  default ReadLocking readLocking() {
    return ReadLocking.ALL_DML;
  }

  default LockMonitor lockMonitor() {
    return LockMonitor.NONE;
  }

  /** The metadata locks of all sessions on this node. */
  default List<MetadataLockInfo> metadataLocks() {
    return List.of();
  }

  /** The transactions of this node that have used a table, by their reported id. */
  default Map<Long, TransactionStatus> activeTransactions() {
    return Map.of();
  }

  /** The transaction, ready to open a statement's tables at the session's read consistency. */
  default Transaction statementTransaction() {
    Transaction transaction = transaction();
    transaction.beginStatement();
    return transaction;
  }

  /** Waits until this node is as current as polarj_read_consistency requires. */
  default void awaitReadable() {}

  /** Ends an open transaction by commit, as MySQL does before DDL. */
  void implicitCommit();

  /** Sends the statement to the primary if the proxy has offloaded it to a replica. */
  default void requirePrimary() {}

  /** Like {@link #requirePrimary}, except inside a read-only transaction. */
  default void preferPrimary() {}

  /** Lets a proxied statement follow the lock that it waits for to the next primary. */
  default void waitsForMovedLock() {}

  /** The locks of GET_LOCK, which all sessions share. */
  default UserLocks userLocks() {
    throw SqlError.NOT_SUPPORTED_YET.with("GET_LOCK here");
  }

  /** Runs something with this current database, or none, in place of the session's. */
  default void inSchema(String schema, Runnable work) {
    work.run();
  }

  /** The current database is none any more when it was that one. */
  default void schemaDropped(String schema) {}

  /** Sets collation_database from the current database. */
  default void refreshDatabaseCollation() {}

  /** How many rows a query without a LIMIT gives the client. */
  default long selectLimit() {
    return programs() != null && programs().running()
        ? Long.MAX_VALUE
        : variable(Variables.SQL_SELECT_LIMIT);
  }

  /** Whether rows are changed only where a key leads to them, or up to a LIMIT. */
  default boolean safeUpdates() {
    return variable(Variables.SQL_SAFE_UPDATES);
  }

  /** A query begins that max_execution_time limits. */
  default void limitTime() {}

  /**
   * Throws QUERY_INTERRUPTED once KILL was called for the statement; long loops call it now and
   * then.
   */
  void checkInterrupted();

  /** Null for a session without an executor. */
  default StoredPrograms programs() {
    return null;
  }

  /** The point to which a plan that is about to write rolls back if it fails. */
  default Savepoint beforeWrites() {
    return transaction().savepoint();
  }
}
