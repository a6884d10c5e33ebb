package io.polarj.sql.session;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.context.EvalSettings;
import io.polarj.sql.context.FunctionContext;
import io.polarj.sql.context.PlanningContext;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.context.StatementCounters;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.context.StoredPrograms;
import io.polarj.sql.context.Warnings;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.HeapGuard;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.memory.StatementHeap;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.variable.MemoryVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.session.monitor.SessionStatistics;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * A client's session: its parts, which callers use directly, and the events that concern several
 * parts, such as the end of a statement. Used by the connection's thread only, except for {@link
 * #kill}, {@link #process} and the {@link EvalSettings}.
 */
public final class Session implements QueryContext {
  /** The state itself, its encoded form, and the frame that carries it. */
  private static final int PROXIED_STATE_COPIES = 3;

  private final long connectionId;
  private final SessionServices services;
  private final ConnectionMemory memory;
  private final SessionVariables variables;
  private final SessionSecurity security;
  private final CurrentDatabase database;
  private final CurrentStatement statement;
  private final StatementCounters counters = new StatementCounters();
  private final Warnings warnings;
  private final SessionTransaction transactions;
  private final SessionXa xa;
  private final SessionLocks locks;
  private final SessionDdl ddl;
  private final WriteAdmission writes;
  private final SchemaGuard schemas;
  private final TemporaryTables temporaryTables;
  private final SessionConsistency consistency;
  private final SessionPlacement placement = new SessionPlacement(this);
  private final SessionBinlog binlog = new SessionBinlog(this);
  private final SessionTracker tracker = new SessionTracker(this);
  private final SessionAudit audit;
  private final SessionStatistics statistics = new SessionStatistics();
  private final Client client = new SessionClient(this);
  private final SessionPlanKey planKey = new SessionPlanKey();
  private final SessionTables tables = new SessionTables(this);
  private final PlanningContext planning = new SessionPlanning(this);
  private final FunctionContext functions = new SessionFunctionState(this);
  private Consumer<StateKey> changes = _ -> {};
  private int stateCopies = 1;
  private StoredPrograms programs;

  public Session(long connectionId, SessionServices services, boolean readOnlyListener) {
    this.connectionId = connectionId;
    this.services = services;
    Engine engine = services.engine();
    services.globals().follow(engine);
    this.memory =
        new ConnectionMemory(
            services.sessions().memory(),
            () -> variable(MemoryVariables.CONNECTION_LIMIT),
            this::globalMemoryLimit);
    this.variables =
        new SessionVariables(services.globals(), connectionId, this::changed, this::allocateState);
    this.security = new SessionSecurity(services, variables, memory, this::inStoredProgram);
    this.database = new CurrentDatabase(services, variables, security, tracker);
    this.statement =
        new CurrentStatement(
            memory,
            new StatementHeap(HeapGuard.PROCESS, memory, new HeapOwner(this)),
            services.clock());
    this.warnings = new Warnings(this, memory.allocate(), this::stateBytes);
    TableLocks tableLocks = new TableLocks(engine, client, memory.allocate());
    this.locks = new SessionLocks(engine, this, tableLocks);
    this.ddl = new SessionDdl(this, tableLocks);
    this.writes = new WriteAdmission(services, readOnlyListener, security, locks, placement);
    this.schemas = new SchemaGuard(services.sessions(), security, writes);
    this.consistency = new SessionConsistency(engine, this);
    this.temporaryTables =
        new TemporaryTables(
            engine::catalog,
            new TemporaryTableMemory(
                services.sessions().temporaryBytes(), variables, memory.allocate()));
    this.transactions =
        new SessionTransaction(
            engine,
            client,
            tableLocks,
            consistency,
            variables,
            temporaryTables,
            placement,
            writes,
            memory,
            statistics.timer());
    this.xa = new SessionXa(this, transactions);
    this.audit = new SessionAudit(this, services.sessions().audit());
  }

  /** The whole session of a running statement, for the layers above the planner. */
  public static Session of(EvalContext statement) {
    return of(statement.session());
  }

  /** Like {@link #of(EvalContext)}. A session is the only kind of {@link QueryContext}. */
  public static Session of(QueryContext context) {
    return (Session) context;
  }

  /** The pool has its share of the heap that the catalog leaves. */
  private long globalMemoryLimit() {
    return Math.min(
        variable(MemoryVariables.GLOBAL_LIMIT),
        MemoryPool.limitBeside(services.engine().catalog().heapBytes()));
  }

  public long connectionId() {
    return connectionId;
  }

  public SessionServices services() {
    return services;
  }

  @Override
  public ConnectionMemory memory() {
    return memory;
  }

  /** The memory for state of that size, including the copies that a proxied session reports. */
  public long stateBytes(long bytes) {
    return bytes * stateCopies;
  }

  /** Counts state that a proxied session reports, or throws error 4081 or 4082. */
  public Allocation allocateState(long bytes) {
    return memory.allocate(stateBytes(bytes));
  }

  public SessionVariables variables() {
    return variables;
  }

  public SessionSecurity security() {
    return security;
  }

  public CurrentDatabase database() {
    return database;
  }

  public CurrentStatement statement() {
    return statement;
  }

  @Override
  public StatementCounters counters() {
    return counters;
  }

  @Override
  public Warnings warnings() {
    return warnings;
  }

  public SessionTransaction transactions() {
    return transactions;
  }

  public SessionXa xa() {
    return xa;
  }

  public SessionLocks locks() {
    return locks;
  }

  public SessionDdl ddl() {
    return ddl;
  }

  public WriteAdmission writes() {
    return writes;
  }

  public SchemaGuard schemas() {
    return schemas;
  }

  public TemporaryTables temporaryTables() {
    return temporaryTables;
  }

  public SessionConsistency consistency() {
    return consistency;
  }

  @Override
  public SessionPlacement placement() {
    return placement;
  }

  public SessionBinlog binlog() {
    return binlog;
  }

  public SessionTracker tracker() {
    return tracker;
  }

  @Override
  public SessionStatistics statistics() {
    return statistics;
  }

  public SessionAudit audit() {
    return audit;
  }

  public SessionTables tables() {
    return tables;
  }

  @Override
  public PlanningContext planning() {
    return planning;
  }

  @Override
  public FunctionContext functions() {
    return functions;
  }

  @Override
  public void countLocks() {
    transactions.countLocks();
  }

  @Override
  public void requireFormat(FormatLevel level, String feature) {
    services.engine().requireFormat(level, feature);
  }

  Client client() {
    return client;
  }

  @Override
  public StoredPrograms programs() {
    return programs;
  }

  public void programs(StoredPrograms interpreter) {
    programs = interpreter;
  }

  @Override
  public boolean inStoredProgram() {
    return programs != null && programs.running();
  }

  @Override
  public Privileges privileges() {
    return security.privileges();
  }

  @Override
  public String currentSchema() {
    return database.name();
  }

  @Override
  public <T> T variable(SystemVariable<T> variable) {
    return variables.get(variable);
  }

  @Override
  public Instant statementTime() {
    return statement.time();
  }

  @Override
  public void checkInterrupted() {
    statement.checkInterrupted();
  }

  @Override
  public void beforeLongStep() {
    statement.beforeLongStep();
  }

  /** A key of everything in the session that a cached plan depends on. */
  public String planKey() {
    return planKey.current(this);
  }

  /** This session's row in the process list. */
  public ProcessInfo process() {
    return binlog.process(
        statement.process(connectionId, security.user(), database.name(), memory));
  }

  public void onChange(Consumer<StateKey> listener) {
    changes = listener;
    stateCopies = PROXIED_STATE_COPIES;
  }

  /** Notes that an entry of the {@code SessionState} may have changed. */
  public void changed(StateKey key) {
    changes.accept(key);
  }

  /** Begins a statement: fixes NOW() and clears the warnings unless {@code keepWarnings} is set. */
  public void beginStatement(String text, boolean keepWarnings) {
    statement.begin(text);
    statistics.increment(StatusCounter.QUERIES);
    if (transactions.inSubstatement()) {
      return;
    }
    placement.statementStarted();
    statement.fixTime(variable(Variables.TIMESTAMP));
    warnings.beginStatement(keepWarnings);
    counters.statementStarted();
  }

  /** Runs a function or trigger, which leaves the counters of the calling statement unchanged. */
  public void asSubstatement(Runnable body) {
    counters.preservedDuring(() -> transactions.asSubstatement(body));
  }

  /** The options for the text of the running statement, whose parse KILL can end. */
  public ParserOptions interruptibleParsing() {
    return variables.parserOptions().withStep(statement::step);
  }

  /** Ends a statement. In autocommit mode this commits, so it can throw. */
  public void endStatement(boolean failed) {
    if (transactions.inSubstatement()) {
      statement.end();
      return;
    }
    try {
      transactions.statementEnded(failed);
    } finally {
      writes.statementEnded();
      statement.end();
      consistency.statementEnded(failed);
    }
  }

  /** KILL CONNECTION or KILL QUERY. */
  void kill(boolean connection) {
    statement.kill(connection);
    transactions.interrupt();
    locks.interrupt();
    Thread running = statement.runner();
    if (running != null) {
      services.engine().ddl().interruptDefinition(running);
    }
  }

  /** COM_RESET_CONNECTION and COM_CHANGE_USER: restores the state of a new session. */
  public void reset() {
    close();
    changed(StateKey.Kind.USER_LOCKS.key());
    variables.reset();
    writes.replicating(false);
    statistics.reset();
    database.refreshCollation();
    consistency.position(LogPosition.NONE);
    warnings.clear();
    counters.reset();
  }

  /** Drops the temporary tables, rolls back the open transaction and releases all locks. */
  public void close() {
    temporaryTables.dropAll();
    xa.release();
    transactions.rollback();
    locks.releaseAll();
    if (!placement.offloaded()) {
      services.sessions().userLocks().releaseAll(connectionId);
    }
  }
}
