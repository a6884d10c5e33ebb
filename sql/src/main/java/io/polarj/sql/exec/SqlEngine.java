package io.polarj.sql.exec;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableStore;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.temporary.TemporaryUndo;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.ast.LoadData;
import io.polarj.sql.ast.Statement;
import io.polarj.sql.bind.Binder;
import io.polarj.sql.bind.BoundQuery;
import io.polarj.sql.bind.BoundStatement;
import io.polarj.sql.bind.ViewQuery;
import io.polarj.sql.catalog.CatalogTables;
import io.polarj.sql.catalog.InformationSchema;
import io.polarj.sql.catalog.StoredViews;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.ddl.DdlExecutor;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.lex.Digest;
import io.polarj.sql.lex.DigestedStatement;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.load.FileSource;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.result.ResultSink;
import io.polarj.sql.session.SessionContext;
import io.polarj.sql.session.StoredPrograms;
import io.polarj.sql.spill.MemoryPool;
import io.polarj.sql.spill.RowQueue;
import io.polarj.sql.spill.StatementMemory;
import io.polarj.sql.type.ParameterType;
import io.polarj.sql.variable.Variables;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans and runs queries, DML, EXPLAIN and table DDL for the executor. A statement that fails has
 * changed nothing: a writing one is rolled back to the savepoint before it. With autocommit the
 * session ends the transaction after the call. Any thread; each session one at a time.
 */
public final class SqlEngine {
  private static final int CACHED_PLANS = 8192;
  private static final int PLAN_ATTEMPTS = 10;
  private static final Object[] NO_PARAMETERS = new Object[0];
  private static final Table[] NO_TABLES = new Table[0];

  private final Engine engine;
  private final ServerInfo server;
  private final CatalogTables catalogTables;
  private final Binder binder;
  private final StoredViews views;
  private final StatementPlanner planner;
  private final MemoryPool memory;
  private final SpillSpace spillSpace;
  private final PlanCache cache = new PlanCache(CACHED_PLANS);

  public SqlEngine(Engine engine, ServerInfo server) {
    this(engine, server, MemoryPool.HEAP, SpillSpace.inSystemDirectory());
  }

  /** Statements keep their rows in {@code memory}, and the excess in {@code spillSpace}. */
  public SqlEngine(Engine engine, ServerInfo server, MemoryPool memory, SpillSpace spillSpace) {
    this.engine = engine;
    this.memory = memory;
    this.spillSpace = spillSpace;
    this.server = server;
    InformationSchema informationSchema =
        new InformationSchema(engine, () -> processes(server), this::status);
    this.catalogTables = new CatalogTables(engine.catalog(), informationSchema);
    this.views = informationSchema.views();
    this.binder = new Binder(catalogTables);
    this.planner = new StatementPlanner(engine, informationSchema, binder);
  }

  private static List<Object[]> processes(ServerInfo server) {
    return server.processes().stream()
        .map(p ->
            new Object[] {
              p.id(),
              p.user(),
              p.host(),
              p.schema(),
              p.command(),
              p.seconds(),
              p.state(),
              p.statement()
            })
        .toList();
  }

  /** Prepares a statement with {@code ?} parameters. */
  public PreparedPlan prepare(SessionContext session, String sql) {
    MySqlParser.Parsed parsed = MySqlParser.parse(sql, ParserOptions.of(session));
    if (parsed.parameterCount() > StatementLimits.MAX_PLACEHOLDERS) {
      throw SqlError.PS_MANY_PARAM.with();
    }
    List<ResultColumn> columns =
        switch (parsed.statement()) {
          case Statement.Query query ->
              bind(query, session, unknown(parsed.parameterCount())) instanceof BoundQuery bound
                  ? bound.columns()
                  : List.of();
          case Statement.Dml dml -> {
            bind(dml, session, unknown(parsed.parameterCount()));
            yield List.of();
          }
          case Statement.Explain explain -> Explanation.columns(explain);
          case LoadData _ -> throw SqlError.UNSUPPORTED_PS.with();
          case Statement.Ddl _, Statement.Command _ -> List.of();
        };
    return new PreparedStatementPlan(
        session.currentSchema(), sql, parsed.statement(), parsed.parameterCount(), columns);
  }

  private static List<ParameterType> unknown(int count) {
    return Collections.nCopies(count, null);
  }

  private BoundStatement bind(
      Statement statement, SessionContext session, List<ParameterType> types) {
    long version = engine.catalog().version();
    try {
      return binder.bind(statement, session, types);
    } catch (SqlException e) {
      // A standby may not have applied the DDL that the statement depends on.
      session.awaitReadable();
      if (engine.catalog().version() == version) {
        throw e;
      }
      return binder.bind(statement, session, types);
    }
  }

  /** Runs a prepared statement; {@code parameters} has a value (or null) for each {@code ?}. */
  public void execute(
      SessionContext session, PreparedPlan prepared, Object[] parameters, ResultSink sink) {
    PreparedStatementPlan statement = (PreparedStatementPlan) prepared;
    Object[] values = parameters == null ? NO_PARAMETERS : parameters;
    if (values.length != statement.parameterCount()) {
      throw SqlError.WRONG_ARGUMENTS.with("EXECUTE");
    }
    session.inSchema(statement.schema(), () -> execute(session, statement, values, sink));
  }

  private void execute(
      SessionContext session, PreparedStatementPlan statement, Object[] values, ResultSink sink) {
    if (!statement.planned()) {
      unplanned(session, statement.statement(), values, sink);
      return;
    }
    run(
        session,
        values,
        sink,
        (fresh, sizeClasses) -> {
          if (!sizeClasses.isEmpty()) {
            return plan(session, statement.sql(), statement::statement, values, fresh, sizeClasses);
          }
          StatementPlan plan = fresh ? null : statement.current(session.planKey(), values);
          if (plan == null) {
            plan = plan(session, statement.sql(), statement::statement, values, fresh, "");
            statement.current(plan, session.planKey(), PlanKey.types(values));
          }
          return plan;
        });
  }

  /** Runs a parsed statement. Its plan is cached under {@code sql}. */
  public void execute(
      SessionContext session,
      String sql,
      Statement statement,
      Object[] parameters,
      ResultSink sink) {
    execute(
        session,
        new PreparedStatementPlan(
            session.currentSchema(), sql, statement, parameters.length, List.of()),
        parameters,
        sink);
  }

  /** Runs one statement given as text. */
  public void execute(SessionContext session, String sql, ResultSink sink) {
    ParserOptions options = ParserOptions.of(session);
    DigestedStatement digest = Digest.of(sql, options.lexer());
    if (!digest.kind().planned()) {
      MySqlParser.Parsed parsed = MySqlParser.parse(sql, options);
      parsed.requireNoParameters();
      unplanned(session, parsed.statement(), NO_PARAMETERS, sink);
      return;
    }
    session.parameterized(sql, digest.text());
    Object[] parameters = digest.parameters();
    Supplier<Statement> statement =
        () -> {
          MySqlParser.Parsed parsed = MySqlParser.parse(digest, sql, options);
          if (parsed.parameterCount() != parameters.length) {
            parsed.requireNoParameters();
          }
          return parsed.statement();
        };
    run(
        session,
        parameters,
        sink,
        (fresh, sizeClasses) ->
            plan(session, digest.text(), statement, parameters, fresh, sizeClasses));
  }

  public void load(SessionContext session, LoadData load, FileSource files, ResultSink sink) {
    LoadPlan.declareVariables(load, session);
    Statement insert = new Statement.Dml(load.insert());
    run(
        session,
        NO_PARAMETERS,
        sink,
        (_, _) ->
            new LoadPlan(
                load,
                (InsertPlan) planned(session, insert, NO_PARAMETERS, engine.catalog().version()),
                files));
  }

  private void unplanned(
      SessionContext session, Statement statement, Object[] parameters, ResultSink sink) {
    switch (statement) {
      case Statement.Ddl ddl -> ddl(session, ddl, sink);
      case Statement.Explain explain -> explain(session, explain, parameters, sink);
      default ->
          run(
              session,
              parameters,
              sink,
              (_, _) -> planned(session, statement, parameters, engine.catalog().version()));
    }
  }

  /** Returns a cached plan, or plans the statement. */
  private StatementPlan plan(
      SessionContext session,
      String text,
      Supplier<Statement> statement,
      Object[] parameters,
      boolean fresh,
      String sizeClasses) {
    PlanKey key = new PlanKey(session.planKey(), text, PlanKey.types(parameters), sizeClasses);
    StatementPlan plan = fresh ? null : cache.get(key);
    if (plan == null) {
      plan = planned(session, statement.get(), parameters, engine.catalog().version());
      if (plan.basis().cacheable()) {
        cache.put(key, plan);
      }
    }
    return plan;
  }

  private StatementPlan planned(
      SessionContext session, Statement statement, Object[] parameters, long version) {
    return planned(
        session,
        statement,
        () -> bind(statement, session, Arrays.asList(PlanKey.types(parameters))),
        parameters,
        version);
  }

  private StatementPlan planned(
      SessionContext session,
      Statement statement,
      Supplier<BoundStatement> binding,
      Object[] parameters,
      long version) {
    for (int attempt = 1; attempt <= PLAN_ATTEMPTS; attempt++) {
      BoundStatement bound = binding.get();
      try {
        if (StatementTables.lock(engine, session, bound)) {
          HintEffects hints = HintEffects.of(statement, catalogTables, session);
          return planner.plan(
              bound, session, parameters, new StatementPlanner.Origin(version, hints));
        }
      } catch (EngineException.TableChanged e) {
        // On a standby, DDL can arrive while the statement is planned.
        if (attempt == PLAN_ATTEMPTS) {
          throw e;
        }
      }
    }
    throw SqlError.TABLE_DEF_CHANGED.with();
  }

  private interface PlanSource {
    /** {@code fresh}: not from a cache. {@code sizeClasses}: see {@link PlanKey}. */
    StatementPlan plan(boolean fresh, String sizeClasses);
  }

  private void run(
      SessionContext session, Object[] parameters, ResultSink sink, PlanSource source) {
    StatementPlan plan = null;
    Savepoint before = null;
    Transaction transaction = null;
    TemporaryUndo temporary = session.temporaryTables().undo();
    int temporaryBefore = temporary.savepoint();
    try {
      String sizeClasses = "";
      for (int attempt = 0; attempt <= PLAN_ATTEMPTS; ) {
        plan = source.plan(attempt > 0, sizeClasses);
        if (plan.writes()) {
          requireWritable(session, plan);
        }
        List<TableDef> defs = plan.basis().tables();
        if (defs.isEmpty()) {
          run(plan, new Execution(parameters, session, null, NO_TABLES), sink);
          return;
        }
        transaction = session.statementTransaction();
        Table[] tables =
            StatementTables.open(engine, session, transaction, defs, plan::locksToWrite);
        if (tables == null) {
          attempt++;
          continue;
        }
        Execution execution = new Execution(parameters, session, transaction, tables);
        String otherClasses =
            sizeClasses.isEmpty() && plan.basis().cacheable()
                ? plan.basis().estimates().otherClasses(execution)
                : null;
        if (otherClasses != null) {
          sizeClasses = otherClasses;
          continue;
        }
        if (plan.unkeyed() && session.safeUpdates()) {
          throw SqlError.UPDATE_WITHOUT_KEY_IN_WHERE.with();
        }
        if (plan.writes()) {
          before = session.beforeWrites();
        }
        run(plan, execution, sink);
        return;
      }
      throw SqlError.TABLE_DEF_CHANGED.with();
    } catch (EngineException e) {
      temporary.rollbackTo(temporaryBefore);
      undo(transaction, before);
      throw EngineErrors.translated(e, written(plan), server.primaryAddress());
    } catch (RuntimeException | StackOverflowError e) {
      temporary.rollbackTo(temporaryBefore);
      undo(transaction, before);
      throw e;
    }
  }

  private void run(StatementPlan plan, Execution execution, ResultSink sink) {
    execution.session().runs(plan);
    plan.basis().hints().warn(execution.session());
    if (plan.reads() && !plan.writes()) {
      execution.session().limitTime(plan.basis().hints().maxExecutionMillis());
      execution.allowParallelScans();
    }
    StoredPrograms programs = execution.session().programs();
    if (programs != null) {
      programs.enterPlan(plan.basis().tables(), plan::changes, plan.basis().locksReads());
    }
    try (StatementMemory kept =
        StatementMemory.ofStatement(memory, spillSpace, execution.session())) {
      execution.memory(kept);
      execution.strict(plan.stores());
      execution.ignore(!plan.reads() && !plan.stores());
      for (Expr conversion : plan.basis().narrowedConstants()) {
        conversion.eval(Execution.NO_ROW, execution);
      }
      plan.run(execution, sink);
    } finally {
      if (programs != null) {
        programs.leavePlan();
      }
    }
  }

  /** Returns the storage for a cursor, which the caller must close. */
  public RowQueue newCursorRows(SessionContext session) {
    return new RowQueue(StatementMemory.ofCursor(memory, spillSpace, session));
  }

  private void requireWritable(SessionContext session, StatementPlan plan) {
    boolean changes = false;
    for (TableDef table : plan.basis().tables()) {
      changes |= !table.temporary() && plan.locksToWrite(table);
    }
    if (changes) {
      session.requireNoReadLock();
    }
    if (changes && (engine.readOnly() || session.refusesWrites())) {
      throw EngineErrors.readOnly(null, server.primaryAddress());
    }
    if (changes && session.transaction().readOnly()) {
      throw SqlError.CANT_EXECUTE_IN_READ_ONLY_TRANSACTION.with();
    }
  }

  private static String written(StatementPlan plan) {
    return switch (plan) {
      case InsertPlan insert -> insert.target().table().name();
      case LoadPlan load -> written(load.insert());
      case UpdatePlan update -> update.table().name();
      case null, default -> "";
    };
  }

  private static void undo(Transaction transaction, Savepoint before) {
    if (before != null && transaction.active() && !transaction.rolledBack()) {
      transaction.rollbackTo(before);
    }
  }

  /** Commits the open transaction and checks that the session may change the catalog. */
  public void beginDdl(SessionContext session) {
    session.implicitCommit();
    if (engine.readOnly() || session.refusesWrites()) {
      throw EngineErrors.readOnly(null, server.primaryAddress());
    }
    if (session.variable(Variables.TRANSACTION_READ_ONLY)) {
      throw SqlError.CANT_EXECUTE_IN_READ_ONLY_TRANSACTION.with();
    }
    session.requireNoReadLock();
  }

  /**
   * Runs DDL on catalog objects as one atomic change, with exclusive metadata locks on {@code
   * names}.
   */
  public void changeObjects(
      SessionContext session, List<ObjectName> names, UnaryOperator<CatalogObjects> change) {
    beginDdl(session);
    int waitSeconds = Math.toIntExact(session.variable(Variables.LOCK_WAIT_TIMEOUT));
    session.runDdl(
        names,
        true,
        () -> {
          engine.changeObjects(change, waitSeconds);
          return 0;
        });
  }

  private void ddl(SessionContext session, Statement.Ddl ddl, ResultSink sink) {
    if (!DdlTarget.onlyTemporary(ddl, session)) {
      beginDdl(session);
    } else if (!ddl.temporary()) {
      session.implicitCommit();
    }
    if (ddl instanceof Statement.CreateTable create && create.rows() != null) {
      createFromQuery(session, create, sink);
      return;
    }
    try {
      sink.ok(DdlTarget.runLocked(ddl, session, () -> ddlExecutor(session).run(ddl)), 0, "");
    } catch (EngineException e) {
      throw EngineErrors.translated(e, DdlTarget.name(ddl), server.primaryAddress());
    }
  }

  private DdlExecutor ddlExecutor(SessionContext session) {
    return new DdlExecutor(engine, session, new ColumnDefaults(binder));
  }

  /** Creates the table, then inserts its rows. If the insert fails, the table is dropped. */
  private void createFromQuery(
      SessionContext session, Statement.CreateTable create, ResultSink sink) {
    String named = create.name().schema();
    String schema = named != null ? named : session.currentSchema();
    Statement.Query query = new Statement.Query(create.rows().query(), List.of());
    BoundQuery bound = (BoundQuery) bind(query, session, List.of());
    TableFromQuery table =
        new TableFromQuery(
            create,
            bound.columns(),
            (database, name) -> catalogTables.resolve(session, database, name));
    TableStore store = create.temporary() ? session.temporaryTables() : engine;
    boolean exists =
        schema != null
            && (store.catalog().table(schema, create.name().name()) != null
                || store.catalog().objects().hasView(schema, create.name().name()));
    try {
      DdlTarget.runLocked(create, session, () -> ddlExecutor(session).run(table.definition()));
    } catch (EngineException e) {
      throw EngineErrors.translated(e, create.name().name(), server.primaryAddress());
    }
    if (exists) {
      sink.ok(0, 0, "");
      return;
    }
    Statement rows = new Statement.Dml(table.insert(schema), create.rows().hints());
    Binder filling =
        new Binder(catalogTables.filling(store.catalog().table(schema, create.name().name())));
    Runnable commit = create.temporary() ? () -> {} : session::implicitCommit;
    try {
      run(
          session,
          NO_PARAMETERS,
          sink,
          (_, _) ->
              planned(
                  session,
                  rows,
                  () -> filling.bind(rows, session, List.of()),
                  NO_PARAMETERS,
                  engine.catalog().version()));
      commit.run();
    } catch (RuntimeException e) {
      commit.run();
      store.dropTable(schema, create.name().name(), 1);
      throw e;
    }
  }

  private void explain(
      SessionContext session, Statement.Explain explain, Object[] parameters, ResultSink sink) {
    if (explain.analyze()) {
      if (!explain.format().equals("TREE")) {
        throw SqlError.NOT_SUPPORTED_YET.with(
            "EXPLAIN ANALYZE with " + explain.format() + " format");
      }
      run(
          session,
          parameters,
          sink,
          (_, _) ->
              new AnalyzePlan(planned(session, explain, parameters, engine.catalog().version())));
      return;
    }
    try {
      StatementPlan plan = planned(session, explain, parameters, engine.catalog().version());
      plan.basis().hints().warn(session);
      Explanation.send(plan, explain, sink);
    } catch (EngineException e) {
      throw EngineErrors.translated(e, "", server.primaryAddress());
    }
  }

  /** The number of plan cache hits since startup. */
  public long planCacheHits() {
    return cache.hits();
  }

  public long planCacheMisses() {
    return cache.misses();
  }

  /** The status variables of the plan cache. */
  public Map<String, Long> status() {
    return Map.of(
        "Polarj_plan_cache_hits", planCacheHits(), "Polarj_plan_cache_misses", planCacheMisses());
  }

  public StoredViews views() {
    return views;
  }

  /** Checks the query of a new view with the privileges of the session. */
  public ViewQuery bindView(SqlNode query, SessionContext session) {
    return binder.bindView(query, session);
  }

  public Engine engine() {
    return engine;
  }

  public ServerInfo server() {
    return server;
  }
}
