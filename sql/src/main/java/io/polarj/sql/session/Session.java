package io.polarj.sql.session;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.LockMonitor;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.temporary.TemporaryMemory;
import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.account.Account;
import io.polarj.sql.account.AccountName;
import io.polarj.sql.account.Privileges;
import io.polarj.sql.account.Resource;
import io.polarj.sql.binlog.GtidSet;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.monitor.Explainable;
import io.polarj.sql.monitor.RecentStatements;
import io.polarj.sql.monitor.SessionStatistics;
import io.polarj.sql.monitor.StatementDigest;
import io.polarj.sql.monitor.StatusCounter;
import io.polarj.sql.variable.SystemVariable;
import io.polarj.sql.variable.TableVariables;
import io.polarj.sql.variable.VariableReference;
import io.polarj.sql.variable.VariableScope;
import io.polarj.sql.variable.Variables;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A client's session. It delegates the current database, variables, transactions, locks, warnings,
 * counters and the plan key to one class each. Used by the connection's thread only, except for
 * {@link #kill} and {@link #process}.
 */
public final class Session implements SessionContext, Client {
  private final long connectionId;
  private final SessionServices services;
  private final boolean readOnlyListener;
  private final SessionVariables variables;
  private final Warnings warnings;
  private final SessionLocks locks;
  private final SessionTransaction transaction;
  private final CurrentStatement statement;
  private final SessionConsistency consistency;
  private final SessionTracker tracker;
  private final SessionXa xa;
  private final SessionBinlog binlog = new SessionBinlog(this);
  private final TemporaryTables temporaryTables;
  private final SessionSecurity security;
  private final WriteAdmission writes;
  private final SchemaGuard schemas;
  private final SessionStatistics statistics = new SessionStatistics();
  private final SessionPlacement placement = new SessionPlacement(this);
  private final CurrentDatabase database;
  private final StatementCounters counters = new StatementCounters();
  private final SessionPlanKey planKey = new SessionPlanKey();
  private Consumer<StateKey> changes = _ -> {};
  private volatile String user = "";
  private StoredPrograms programs;
  private boolean countsFoundRows;

  public Session(long connectionId, SessionServices services, boolean readOnlyListener) {
    this.connectionId = connectionId;
    this.services = services;
    this.readOnlyListener = readOnlyListener;
    services.globals().follow(services.engine().catalog());
    this.variables = new SessionVariables(services.globals(), connectionId);
    this.database = new CurrentDatabase(services, variables);
    this.security = new SessionSecurity(services.engine(), variables);
    this.writes = new WriteAdmission(services.globals(), security);
    this.schemas = new SchemaGuard(services.sessions(), security);
    this.warnings = new Warnings(variables);
    this.consistency = new SessionConsistency(services.engine(), this);
    this.tracker = new SessionTracker(this, variables.values());
    this.temporaryTables =
        new TemporaryTables(
            services.engine()::catalog,
            new TemporaryMemory(
                services.sessions().temporaryBytes(),
                () -> variables.get(TableVariables.TEMPORARY_TABLE_MEMORY)));
    TableLocks tableLocks = new TableLocks(services.engine(), this);
    this.locks = new SessionLocks(services.engine(), this, tableLocks);
    this.transaction =
        new SessionTransaction(
            services.engine(),
            this,
            tableLocks,
            consistency,
            variables,
            temporaryTables.undo(),
            placement,
            writes);
    this.xa = new SessionXa(this, transaction);
    this.statement = new CurrentStatement(services.clock());
  }

  /** COM_RESET_CONNECTION and COM_CHANGE_USER: restores the state of a new session. */
  public void reset() {
    close();
    changed(StateKey.Kind.USER_LOCKS.key());
    variables.userNames().forEach(name -> changed(StateKey.Kind.USER_VARIABLE.key(name)));
    variables.reset();
    replicating(false);
    statistics.reset();
    refreshDatabaseCollation();
    consistency.position(LogPosition.NONE);
    warnings.clear();
    counters.reset();
  }

  public SessionServices services() {
    return services;
  }

  public SessionVariables variables() {
    return variables;
  }

  public SessionTransaction transactions() {
    return transaction;
  }

  public SessionLocks locks() {
    return locks;
  }

  public SessionTracker tracker() {
    return tracker;
  }

  public SessionSecurity security() {
    return security;
  }

  public WriteAdmission writes() {
    return writes;
  }

  @Override
  public Privileges privileges() {
    return security.privileges();
  }

  @Override
  public Privileges privilegesOf(AccountName definer) {
    return security.privilegesOf(definer);
  }

  @Override
  public List<Account> configuredAccounts() {
    return security.configuredAccounts();
  }

  @Override
  public TemporaryTables temporaryTables() {
    return temporaryTables;
  }

  public SessionStatistics statistics() {
    return statistics;
  }

  @Override
  public void count(StatusCounter counter) {
    statistics.increment(counter);
  }

  @Override
  public void count(StatusCounter counter, long amount) {
    statistics.add(counter, amount);
  }

  @Override
  public void parameterized(String sql, String planText) {
    statistics.parameterized(sql, planText);
  }

  @Override
  public void runs(Explainable plan) {
    if (programs() == null || !programs().running()) {
      statistics.runs(plan);
    }
  }

  @Override
  public void waitedForRowLock(long nanos) {
    statistics.addLockWait(nanos);
  }

  @Override
  public Optional<GtidSet> executedGtids() {
    return binlog.executed();
  }

  public SessionBinlog binlog() {
    return binlog;
  }

  public SessionXa xa() {
    return xa;
  }

  public SessionPlacement placement() {
    return placement;
  }

  void onChange(Consumer<StateKey> listener) {
    changes = listener;
  }

  /** Notes that an entry of the {@link SessionState} may have changed. */
  public void changed(StateKey key) {
    changes.accept(key);
  }

  @Override
  public void requirePrimary() {
    placement.requirePrimary();
  }

  @Override
  public void preferPrimary() {
    placement.preferPrimary();
  }

  @Override
  public void waitsForMovedLock() {
    placement.waitsForMovedLock();
  }

  /** Shows a statement that runs on a replica in the process list; null ends that. */
  public void runsElsewhere(String node, String sql, long elapsedMillis) {
    statement.runsElsewhere(node, sql, elapsedMillis);
  }

  SessionConsistency consistency() {
    return consistency;
  }

  /** Begins a statement: fixes NOW() and clears the warnings unless {@code keepWarnings} is set. */
  public void beginStatement(String text, boolean keepWarnings) {
    statement.begin(text);
    count(StatusCounter.QUERIES);
    if (transaction.inSubstatement()) {
      return;
    }
    placement.statementStarted();
    statement.fixTime(variable(Variables.TIMESTAMP));
    warnings.beginStatement(keepWarnings);
    counters.lastInsertIdOverridden = false;
  }

  /** Ends a statement. In autocommit mode this commits, so it can throw. */
  public void endStatement(boolean failed) {
    if (transaction.inSubstatement()) {
      statement.end();
      return;
    }
    try {
      transaction.statementEnded(failed);
    } finally {
      writes.statementEnded();
      statement.end();
      consistency.statementEnded(failed);
    }
  }

  @Override
  public boolean countsFoundRows() {
    return countsFoundRows;
  }

  /** Sets the CLIENT_FOUND_ROWS flag from the handshake. */
  public void countsFoundRows(boolean matched) {
    countsFoundRows = matched;
  }

  /** Sets the next result of ROW_COUNT(). */
  public void rowCount(long rows) {
    counters.rowCount = rows;
  }

  @Override
  public ReadLocking readLocking() {
    return refusesWrites() && !temporaryTables.isEmpty()
        ? ReadLocking.NEVER
        : transaction.readLocking(refusesWrites());
  }

  @Override
  public SessionRegistry sessions() {
    return services.sessions();
  }

  @Override
  public LockMonitor lockMonitor() {
    return services.engine().lockMonitor();
  }

  @Override
  public List<MetadataLockInfo> metadataLocks() {
    return services.engine().metadataLocks();
  }

  @Override
  public Map<Long, TransactionStatus> activeTransactions() {
    return services.sessions().activeTransactions(lockMonitor());
  }

  @Override
  public Transaction transaction() {
    return transaction.require();
  }

  @Override
  public Transaction statementTransaction() {
    return transaction.beginStatement();
  }

  @Override
  public void awaitReadable() {
    consistency.awaitReadable();
  }

  @Override
  public void implicitCommit() {
    transaction.commit();
  }

  @Override
  public boolean refusesWrites() {
    return readOnlyListener || services.engine().readOnly();
  }

  @Override
  public void requireNoReadLock() {
    locks.requireNoReadLock();
  }

  @Override
  public void requireWritesAllowed() {
    requireNoReadLock();
    writes.admit();
  }

  @Override
  public boolean tablesLocked() {
    return locks.tablesLocked();
  }

  @Override
  public void requireTable(String schema, String table, boolean writes) {
    schemas.require(schema, writes);
    locks.requireTable(schema, table, writes);
  }

  @Override
  public void requireSchemaWritable(String schema) {
    schemas.require(schema, true);
  }

  @Override
  public boolean replicating() {
    return schemas.replicating();
  }

  /** A session that replicates may write despite read_only and to the databases of a migration. */
  public void replicating(boolean value) {
    schemas.replicating(value);
    writes.exempt(value);
  }

  @Override
  public long runDdl(List<ObjectName> names, boolean exclusive, LongSupplier ddl) {
    names.forEach(name -> requireSchemaWritable(name.schema()));
    long start = System.nanoTime();
    long affected = locks.runDdl(names, exclusive, ddl);
    consistency.committed();
    RecentStatements.Execution execution =
        new RecentStatements.Execution(
            services.clock().wallMillis(),
            connectionId,
            process().user(),
            database.name(),
            statementDigest().map(StatementDigest::text).orElse(""),
            System.nanoTime() - start);
    services.sessions().statistics().recent().addDdl(execution);
    return affected;
  }

  @Override
  public void waitState(String state) {
    statement.waitState(state);
  }

  @Override
  public <T> T variable(SystemVariable<T> variable) {
    return variables.get(variable);
  }

  @Override
  public <T> T withDefaultVariables(Supplier<T> work) {
    return variables.withBuiltInDefaults(work);
  }

  @Override
  public Object systemVariable(String name) {
    VariableReference reference = VariableReference.parse(name);
    placement.readsVariable(reference);
    return ReportedVariables.value(this, reference);
  }

  @Override
  public Map<String, String> shownVariables(VariableScope scope) {
    return ReportedVariables.show(this, scope);
  }

  @Override
  public Map<String, Object> status(boolean global) {
    return ReportedStatus.show(this, global);
  }

  @Override
  public Object userVariable(String name) {
    return variables.user(name).value();
  }

  @Override
  public Collation userVariableCollation(String name) {
    return variables.user(name).collation();
  }

  @Override
  public void userVariable(String name, UserVariable value) {
    variables.user(name, value);
    changed(StateKey.Kind.USER_VARIABLE.key(name.toLowerCase(Locale.ROOT)));
  }

  @Override
  public long connectionId() {
    return connectionId;
  }

  @Override
  public String statementKind() {
    String sql = currentStatement();
    return sql == null ? "" : StatementDigest.of(null, sql, LexerOptions.DEFAULT).kind();
  }

  @Override
  public String currentStatement() {
    return process().statement();
  }

  @Override
  public String user() {
    return user;
  }

  /** Sets the authenticated account, as {@code name@host}. */
  public void user(String account) {
    user = account;
  }

  @Override
  public String currentSchema() {
    return database.name();
  }

  /** Runs USE. */
  public void currentSchema(String schema) {
    privileges().requireVisible(Resource.database(schema));
    database.use(schema);
  }

  void restoreSchema(String schema) {
    database.restore(schema);
  }

  /** Clears the current database after it was dropped. */
  public void clearSchema() {
    database.clear();
  }

  @Override
  public void refreshDatabaseCollation() {
    database.refreshCollation();
  }

  @Override
  public void inSchema(String schema, Runnable work) {
    database.runIn(schema, work);
  }

  @Override
  public long takeInsertId() {
    long id = variable(Variables.INSERT_ID);
    if (id != 0) {
      variables.set(Variables.INSERT_ID, 0L);
    }
    return id;
  }

  @Override
  public long lastInsertId() {
    return counters.lastInsertId;
  }

  @Override
  public void lastInsertId(long value) {
    counters.lastInsertId = value;
  }

  @Override
  public void overrideLastInsertId(long value) {
    counters.lastInsertId = value;
    counters.lastInsertIdOverridden = true;
  }

  @Override
  public boolean lastInsertIdOverridden() {
    return counters.lastInsertIdOverridden;
  }

  @Override
  public long rowCount() {
    return counters.rowCount;
  }

  @Override
  public long foundRows() {
    return counters.foundRows;
  }

  @Override
  public void foundRows(long rows) {
    counters.foundRows = rows;
  }

  @Override
  public Instant statementTime() {
    return statement.time();
  }

  @Override
  public String planKey() {
    return planKey.current(this);
  }

  @Override
  public void warn(ErrorCode error, Object... arguments) {
    warnings.warn(error, arguments);
  }

  @Override
  public void note(ErrorCode error, Object... arguments) {
    warnings.note(error, arguments);
  }

  @Override
  public StoredPrograms programs() {
    return programs;
  }

  public void programs(StoredPrograms interpreter) {
    programs = interpreter;
  }

  /** Runs a function or trigger, which leaves the counters of the calling statement unchanged. */
  public void asSubstatement(Runnable body) {
    counters.preservedDuring(() -> transaction.asSubstatement(body));
  }

  @Override
  public Savepoint beforeWrites() {
    return transaction.beforeWrites();
  }

  @Override
  public void requireFormat(FormatLevel needed, String feature) {
    services.engine().requireFormat(needed, feature);
  }

  @Override
  public int warningCount() {
    return warnings.count();
  }

  public Warnings warnings() {
    return warnings;
  }

  @Override
  public UserLocks userLocks() {
    changed(StateKey.Kind.USER_LOCKS.key());
    return services.sessions().userLocks();
  }

  @Override
  public void schemaDropped(String schema) {
    if (schema.equals(database.name())) {
      clearSchema();
    }
  }

  @Override
  public void limitTime(long hintedMillis) {
    statement.limitTime(hintedMillis > 0 ? hintedMillis : variable(Variables.MAX_EXECUTION_TIME));
  }

  @Override
  public void checkInterrupted() {
    statement.checkInterrupted();
  }

  /** Runs KILL. */
  public void killSession(long id, boolean connection) {
    services.sessions().kill(id, connection, privileges());
  }

  /** KILL. Thread-safe. */
  void kill(boolean connection) {
    statement.kill(connection);
    transaction.interrupt();
    locks.interrupt();
    Thread running = statement.runner();
    if (running != null) {
      services.engine().interruptDefinition(running);
    }
  }

  /** COMMIT RELEASE and ROLLBACK RELEASE: closes the connection after the current reply. */
  public void disconnectAfterReply() {
    statement.kill(true);
  }

  @Override
  public boolean killed() {
    return statement.connectionKilled();
  }

  /** This session's row in the process list. Thread-safe. */
  public ProcessInfo process() {
    return binlog.process(statement.process(connectionId, user, database.name()));
  }

  /** The innermost running statement as it was written, with any passwords. */
  public String statementText() {
    return statement.text();
  }

  /** Shows the prepared statement in place of the running EXECUTE, as MySQL does. */
  public void executes(String sql) {
    statement.text(sql);
  }

  /** The digest of the running statement. Thread-safe. */
  Optional<StatementDigest> statementDigest() {
    return Optional.ofNullable(statement.text()).map(StatementDigest::inUnknownMode);
  }

  /** Drops the temporary tables, rolls back the open transaction and releases all locks. */
  public void close() {
    temporaryTables.dropAll();
    xa.release();
    transaction.rollback();
    locks.releaseAll();
    if (!placement.offloaded()) {
      services.sessions().userLocks().releaseAll(connectionId);
    }
  }
}
