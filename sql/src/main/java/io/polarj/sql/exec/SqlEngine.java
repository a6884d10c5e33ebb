package io.polarj.sql.exec;

import io.polarj.engine.api.Engine;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.bind.Binder;
import io.polarj.sql.bind.ViewQuery;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.catalog.CatalogTables;
import io.polarj.sql.catalog.system.InformationSchema;
import io.polarj.sql.catalog.system.StoredViews;
import io.polarj.sql.context.TableActivity;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.load.FileSource;
import io.polarj.sql.exec.statement.AnalyzePlan;
import io.polarj.sql.exec.statement.Explanation;
import io.polarj.sql.exec.statement.HintEffects;
import io.polarj.sql.exec.statement.InsertPlan;
import io.polarj.sql.exec.statement.LoadPlan;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.exec.statement.StatementTables;
import io.polarj.sql.exec.write.RowChecks;
import io.polarj.sql.expr.Values;
import io.polarj.sql.lex.Digest;
import io.polarj.sql.lex.DigestedStatement;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.lex.StatementSize;
import io.polarj.sql.metadata.rule.StatementRule;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.parse.ClientSyntax;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.rule.Admission;
import io.polarj.sql.session.rule.NodeRules;
import io.polarj.sql.session.variable.HintedVariables;
import io.polarj.sql.spill.RowQueue;
import io.polarj.sql.value.type.ParameterContext;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlNode;

/**
 * The entry point for queries, DML, EXPLAIN and table DDL. {@link PlanProvider} supplies the plans,
 * {@link PlanRunner} runs them, and {@link DdlRunner} runs DDL. A statement that fails changes
 * nothing. In autocommit mode, the session ends the transaction after the call. Thread-safe, but
 * each session runs one statement at a time.
 */
public final class SqlEngine {
  private static final Object[] NO_PARAMETERS = new Object[0];

  private final Engine engine;
  private final ServerInfo server;
  private final TableActivity tableActivity;
  private final Binder binder;
  private final InformationSchema informationSchema;
  private final PlanProvider plans;
  private final PlanRunner runner;
  private final DdlRunner ddlRunner;
  private final NodeRules nodeRules;
  private final StatementRules rules;
  private volatile ReplicaControl replicaControl = ReplicaControl.NONE;

  public SqlEngine(Engine engine, ServerInfo server) {
    this(engine, server, SpillSpace.inSystemDirectory());
  }

  /** Rows that do not fit in the memory of their session go to {@code spillSpace}. */
  public SqlEngine(Engine engine, ServerInfo server, SpillSpace spillSpace) {
    this.engine = engine;
    this.server = server;
    this.tableActivity = new TableActivity(engine.catalog());
    this.nodeRules = new NodeRules(engine.catalog());
    this.informationSchema =
        new InformationSchema(
            engine,
            tableActivity,
            () -> server.processes().stream().map(process -> process.shortened().toRow()),
            this::status,
            this::replicaStatus,
            nodeRules);
    CatalogTables catalogTables = new CatalogTables(engine.catalog());
    this.binder = new Binder(catalogTables);
    this.plans = new PlanProvider(engine, informationSchema, catalogTables, binder);
    this.rules = new StatementRules(engine, nodeRules, plans);
    this.runner = new PlanRunner(server, spillSpace, tableActivity);
    this.ddlRunner = new DdlRunner(engine, server, catalogTables, binder, plans, runner);
  }

  /** Counts the memory for parsing and planning a text, or throws if there is none. */
  public static void countPlanning(Session session, String sql) {
    LexerOptions lexer = session.variables().parserOptions().lexer();
    session.statement().plansWith(StatementSize.of(sql, lexer).planningBytes());
  }

  /** Applies {@link ClientSyntax} to a statement that has been parsed. */
  public static void checkClientSyntax(Session session, String sql) {
    ClientSyntax.check(sql, session.interruptibleParsing())
        .forEach(each -> session.warnings().warn(each.error(), each.arguments().toArray()));
  }

  /** Parses a statement that may have {@code ?} placeholders. */
  public static MySqlParser.Parsed parseWithParameters(Session session, String sql) {
    TimeLimit.beforeParsing(session, sql);
    countPlanning(session, sql);
    MySqlParser.Parsed parsed = MySqlParser.parse(sql, session.interruptibleParsing());
    TimeLimit.beforePlanning(session, parsed.statement());
    if (parsed.parameterCount() > StatementLimits.MAX_PLACEHOLDERS) {
      throw SqlError.PS_MANY_PARAM.with();
    }
    return parsed;
  }

  /** Prepares a statement that this class runs. */
  public PreparedPlan prepare(Session session, String sql) {
    return prepare(session, parseWithParameters(session, sql));
  }

  /** Checks the statement if it is or contains a query or DML. */
  public PreparedPlan prepare(Session session, MySqlParser.Parsed parsed) {
    if (!Binder.binds(parsed.statement())) {
      return prepareUnchecked(session, parsed, List.of());
    }
    PreparedPlan[] prepared = new PreparedPlan[1];
    session
        .database()
        .runIn(
            schemaOf(parsed.statement(), session),
            () ->
                prepared[0] =
                    plans.prepare(
                        session, parsed.outline(), parsed.statement(), parsed.parameterCount()));
    return prepared[0];
  }

  /** The database in which the statement's names resolve. */
  private static String schemaOf(Statement statement, Session session) {
    if (statement instanceof Statement.Explain explain && explain.schema() != null) {
      session.database().requireUsable(explain.schema());
      return explain.schema();
    }
    return session.currentSchema();
  }

  /** Prepares any statement without binding it. It announces {@code columns} as its result. */
  public PreparedPlan prepareUnchecked(
      Session session, MySqlParser.Parsed parsed, List<ResultColumn> columns) {
    return new PreparedStatementPlan(
        session.currentSchema(),
        parsed.outline(),
        parsed.statement(),
        parsed.parameterCount(),
        columns);
  }

  /** Checks the names, types and privileges of an expression without evaluating it. */
  public void check(Session session, Expression expression) {
    plans.prepare(
        session,
        new Outline(expression.sql(), session.variables().parserOptions().lexer()),
        expression.query(),
        expression.parameterCount());
  }

  /** Runs a prepared statement; {@code parameters} has a value (or null) for each {@code ?}. */
  public void execute(
      Session session, PreparedPlan prepared, Object[] parameters, ResultSink sink) {
    PreparedStatementPlan statement = (PreparedStatementPlan) prepared;
    Object[] values = parameters == null ? NO_PARAMETERS : parameters;
    if (values.length != statement.parameterCount()) {
      throw SqlError.WRONG_ARGUMENTS.with("EXECUTE");
    }
    session.database().runIn(statement.schema(), () -> execute(session, statement, values, sink));
  }

  private void execute(
      Session session, PreparedStatementPlan statement, Object[] values, ResultSink sink) {
    switch (statement.statement()) {
      case Statement.Ddl ddl ->
          ddlRunner.run(
              session,
              ddl,
              new PreparedExecution(plans, session, statement, values, "").parameters(),
              sink);
      case Statement.Explain explain ->
          session
              .database()
              .runIn(
                  schemaOf(explain, session),
                  () -> explain(session, explain, statement, values, sink));
      default -> {
        TimeLimit.beforePlanning(session, statement.statement());
        try (Admission admission = rules.admit(session, statement)) {
          PreparedExecution execution =
              new PreparedExecution(plans, session, statement, values, admission.hints());
          runner.run(session, execution.values(), sink, execution);
        }
      }
    }
  }

  /** As in MySQL, EXECUTE takes no text for a row count, although the binary protocol does. */
  public void requireNumericCounts(PreparedPlan prepared, Object[] values) {
    PreparedStatementPlan statement = (PreparedStatementPlan) prepared;
    for (int i = 0; i < Math.min(values.length, statement.parameterCount()); i++) {
      if (Values.isString(values[i]) && statement.context(i) == ParameterContext.COUNT) {
        throw SqlError.WRONG_ARGUMENTS.with("EXECUTE");
      }
    }
  }

  /** Runs the query of an expression or a command. Its plan is cached under {@code sql}. */
  public void execute(
      Session session, String sql, Statement statement, Object[] parameters, ResultSink sink) {
    execute(session, sql, null, statement, parameters, sink);
  }

  /** The same for a statement of a client or a stored program, whose text a rule can match. */
  public void execute(
      Session session,
      String sql,
      Outline written,
      Statement statement,
      Object[] parameters,
      ResultSink sink) {
    execute(
        session,
        new PreparedStatementPlan(
                session.currentSchema(),
                new Outline(sql, session.variables().parserOptions().lexer()),
                statement,
                parameters.length,
                List.of())
            .writtenAs(written),
        parameters,
        sink);
  }

  /** Runs one statement given as text. */
  public void execute(Session session, String sql, ResultSink sink) {
    ParserOptions options = session.interruptibleParsing();
    TimeLimit.beforeParsing(session, sql);
    DigestedStatement digest = Digest.of(sql, options.lexer(), options.step());
    if (!digest.kind().planned()) {
      MySqlParser.Parsed parsed = MySqlParser.parse(sql, options);
      parsed.requireNoParameters();
      execute(
          session,
          new PreparedStatementPlan(
              session.currentSchema(), parsed.outline(), parsed.statement(), 0, List.of()),
          NO_PARAMETERS,
          sink);
      return;
    }
    session.statistics().parameterized(sql, digest.text());
    Object[] parameters = digest.parameters();

    Supplier<Statement> statement =
        () -> {
          countPlanning(session, digest.text());
          MySqlParser.Parsed parsed = MySqlParser.parse(digest, sql, options);
          if (parsed.parameterCount() != parameters.length) {
            parsed.requireNoParameters();
          }
          TimeLimit.beforePlanning(session, parsed.statement());
          return parsed.statement();
        };

    try (Admission admission =
        nodeRules.admit(
            session,
            () -> StatementRules.digest(session, digest.text(), options.lexer()),
            hints -> TimeLimit.beforeWaiting(session, statement.get(), hints))) {
      PlanSubject subject =
          new PlanSubject(
              session.currentSchema(),
              digest.text(),
              session.variables().parserOptions(),
              null,
              admission.hints());
      runner.run(
          session,
          parameters,
          sink,
          (fresh, sizeClasses) ->
              plans.cached(
                  session,
                  digest.text(),
                  subject,
                  statement,
                  Parameters.of(parameters),
                  fresh,
                  sizeClasses));
    }
  }

  public void load(Session session, LoadData load, FileSource files, ResultSink sink) {
    LoadPlan.declareVariables(load, session);
    Statement insert = new Statement.Dml(load.insert());
    runner.run(
        session,
        NO_PARAMETERS,
        sink,
        (_, _) ->
            new LoadPlan(load, (InsertPlan) plans.create(session, insert, Parameters.NONE), files));
  }

  /** Runs a statement that changes durable tables without a plan, and opens them itself. */
  public void change(Session session, Consumer<Execution> work) {
    runner.change(session, work);
  }

  public RowChecks rowChecks(TableDef table, Session session) {
    return RowChecks.of(table, binder, session);
  }

  private void explain(
      Session session,
      Statement.Explain explain,
      PreparedStatementPlan statement,
      Object[] values,
      ResultSink sink) {
    StatementRule rule = rules.explained(session, statement.written());
    PreparedExecution execution =
        new PreparedExecution(plans, session, statement, values, rule == null ? "" : rule.hints());
    if (explain.analyze()) {
      if (!explain.format().equals("TREE")) {
        throw SqlError.NOT_SUPPORTED_YET.with(
            "EXPLAIN ANALYZE with " + explain.format() + " format");
      }
      runner.run(
          session, execution.values(), sink, (_, _) -> new AnalyzePlan(execution.plan(true, "")));
      return;
    }
    try {
      StatementPlan plan = execution.plan(true, "");
      while (!StatementTables.lockDefinitions(session, plan.basis())) {
        plan = execution.plan(true, "");
      }
      plan.basis().hints().warn(session);
      try (HintedVariables hinted = HintEffects.setVariables(explain, session)) {
        hinted.warn(session);
      }
      Explanation.send(plan, explain, rule == null ? null : rule.title(), session, sink);
    } catch (EngineException e) {
      throw EngineErrors.translated(e, "", server.primaryAddress());
    }
  }

  /** The number of plan cache hits since startup. */
  public long planCacheHits() {
    return plans.cacheHits();
  }

  public long planCacheMisses() {
    return plans.cacheMisses();
  }

  /** The status variables of the plan cache . */
  public Map<String, Long> status() {
    return Map.of(
        "Polarj_plan_cache_hits",
        planCacheHits(),
        "Polarj_plan_cache_misses",
        planCacheMisses(),
        "Polarj_plan_cache_size",
        plans.cachedPlans());
  }

  /** Returns the storage for a cursor, which the caller must close. */
  public RowQueue newCursorRows(Session session) {
    return runner.newCursorRows(session);
  }

  /**
   * The stored value of a column's default. Null if it has none, or if it is computed for each row.
   */
  public Object literalDefault(ColumnDef column, Session session) {
    return new ColumnDefaults(binder).literalValue(column, session);
  }

  public StatementRules rules() {
    return rules;
  }

  public DdlRunner ddl() {
    return ddlRunner;
  }

  public ReplicaControl replicaControl() {
    return replicaControl;
  }

  public void replicaControl(ReplicaControl control) {
    replicaControl = control;
  }

  /** Values of SHOW REPLICA STATUS by column. Empty if this node has no source. */
  public Map<String, Object> replicaStatus() {
    return server.source().map(ReplicationSource::status).orElseGet(replicaControl::status);
  }

  public StoredViews views() {
    return informationSchema.views();
  }

  public InformationSchema informationSchema() {
    return informationSchema;
  }

  /** Checks the query of a new view with the privileges of the session. */
  public ViewQuery bindView(SqlNode query, Session session) {
    return binder.bindView(query, BindInputs.of(session));
  }

  public TableActivity tableActivity() {
    return tableActivity;
  }

  public Engine engine() {
    return engine;
  }

  public ServerInfo server() {
    return server;
  }
}
