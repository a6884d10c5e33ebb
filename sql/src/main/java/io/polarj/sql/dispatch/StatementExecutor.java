package io.polarj.sql.dispatch;

import io.polarj.engine.error.EngineException;
import io.polarj.platform.spill.SpillException;
import io.polarj.sql.audit.AuditedStatement;
import io.polarj.sql.audit.Footprint;
import io.polarj.sql.audit.Secrets;
import io.polarj.sql.bind.VirtualTableWrite;
import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.exec.admin.AccountStatements;
import io.polarj.sql.exec.admin.BinlogStatements;
import io.polarj.sql.exec.admin.CatalogLimit;
import io.polarj.sql.exec.admin.ProgramStatements;
import io.polarj.sql.exec.admin.SessionStatements;
import io.polarj.sql.exec.admin.ShowStatement;
import io.polarj.sql.exec.admin.SystemTableWrites;
import io.polarj.sql.exec.admin.ViewStatements;
import io.polarj.sql.exec.interpreter.ProgramRuntime;
import io.polarj.sql.exec.interpreter.StatementHost;
import io.polarj.sql.exec.load.FileSource;
import io.polarj.sql.exec.load.ServerFiles;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementKind;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.variable.TableVariables;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.BinlogCommand;
import io.polarj.sql.parse.ast.Instruction;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.ReplicaCommand;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.ViewCommand;
import io.polarj.sql.session.Redirect;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.result.RowCollector;
import io.polarj.sql.session.rule.Admission;
import io.polarj.sql.session.transfer.SessionState;
import io.polarj.sql.spill.RowQueue;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the statements of one session. Every public method is one statement: it ends an autocommit
 * transaction, records its error and throws only {@link SqlException}. Calls may nest, as the
 * statements of a procedure do; see also {@code SessionTransaction.asSubstatement}. Used by the
 * connection's thread only.
 */
public final class StatementExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(StatementExecutor.class);
  private static final Object[] NO_PARAMETERS = new Object[0];

  private final SqlEngine engine;
  private final Session session;
  private final FileSource clientFiles;
  private final StrandedWriter stranded;
  private final SessionStatements sessionStatements;
  private final StatementPreparer preparer;
  private final NamedStatements named;
  private final ProgramRuntime programs;
  private final ViewStatements views;

  /** Keeps an error that passes through several nested statements from being recorded twice. */
  private SqlException lastError;

  public StatementExecutor(SqlEngine engine, Session session) {
    this(
        engine,
        session,
        _ -> {
          throw SqlError.LOCAL_FILES_DISABLED.with();
        });
  }

  public StatementExecutor(SqlEngine engine, Session session, FileSource clientFiles) {
    this.clientFiles = clientFiles;
    this.engine = engine;
    this.session = session;
    this.stranded = new StrandedWriter(engine.server()::primaryChangedSince, session);
    this.sessionStatements = new SessionStatements(engine, session);
    this.views = new ViewStatements(engine, session);
    this.preparer = new StatementPreparer(engine, session);
    this.named = new NamedStatements(this, preparer, session);
    this.programs = new ProgramRuntime(engine, session, new Host());
    session.programs(programs);
  }

  private final class Host implements StatementHost {
    @Override
    public void asStatement(String text, Runnable work) {
      around(text, true, work);
    }

    @Override
    public void run(Instruction.Sql sql, ResultSink sink) {
      StatementExecutor.this.run(
          sql.planKey(), sql.statement(), sql.outline(), NO_PARAMETERS, sink);
    }
  }

  SqlEngine engine() {
    return engine;
  }

  /** Runs a statement of text. A query or DML statement with a cached plan is not parsed again. */
  public void execute(String sql, ResultSink sink) {
    ParserOptions options = session.interruptibleParsing();
    StatementKind kind = StatementKind.of(sql, options.lexer());
    if (kind.planned()) {
      around(sql, false, () -> runPlanned(sql, kind, sink));
    } else {
      around(
          sql,
          true,
          () -> {
            MySqlParser.Parsed parsed = parse(sql, options);
            SqlEngine.checkClientSyntax(session, sql);
            run(sql, parsed.statement(), parsed.outline(), NO_PARAMETERS, sink);
          });
    }
  }

  public void execute(PreparedPlan prepared, Object[] parameters, ResultSink sink) {
    around(
        prepared.sql(), keepsWarnings(prepared.statement()), () -> run(prepared, parameters, sink));
  }

  public void execute(Event event) {
    around(
        event.body(),
        false,
        () -> {
          session
              .audit()
              .runsCommand(
                  "EVENT "
                      + Identifiers.quote(event.schema())
                      + "."
                      + Identifiers.quote(event.name()),
                  Footprint.of("EVENT", Footprint.object("event", event.schema(), event.name())));
          programs.runEvent(event);
        });
  }

  public PreparedPlan prepare(String sql) {
    PreparedPlan[] prepared = new PreparedPlan[1];
    StatementKind kind = StatementKind.of(sql, LexerOptions.CLIENT);
    around(
        sql,
        kind == StatementKind.SHOW || kind == StatementKind.GET,
        () -> prepared[0] = preparer.prepare(sql));
    return prepared[0];
  }

  /** The statements created with PREPARE. */
  public SessionState.Part namedStatements() {
    return named;
  }

  /** Drops the statements created with PREPARE. */
  public void deallocateAll() {
    named.clear();
  }

  private void runPlanned(String sql, StatementKind kind, ResultSink sink) {
    session.audit().runsQuery(sql);
    boolean inserts = kind == StatementKind.INSERT || kind == StatementKind.REPLACE;
    runOnAnyTable(inserts, result -> engine.execute(session, sql, result), sink);
  }

  /** Runs a query or DML statement, whose target may be a system table. */
  private void runOnAnyTable(boolean inserts, Consumer<ResultSink> statement, ResultSink sink) {
    session.security().requireCurrentPassword();
    try {
      statement.accept(sink);
    } catch (SqlException e) {
      if (!(e.getCause() instanceof VirtualTableWrite write)) {
        throw e;
      }
      new SystemTableWrites(engine, session).change(write.table(), inserts, e, statement, sink);
    }
  }

  /** Also clears the warnings, unless the statement turns out to read them. */
  private MySqlParser.Parsed parse(String sql, ParserOptions options) {
    Statement statement = null;
    try {
      SqlEngine.countPlanning(session, sql);
      MySqlParser.Parsed parsed = MySqlParser.parse(sql, options);
      parsed.requireNoParameters();
      statement = parsed.statement();
      return parsed;
    } finally {
      if (!keepsWarnings(statement)) {
        session.warnings().clear();
      }
    }
  }

  private static boolean keepsWarnings(Statement statement) {
    return statement != null && statement.readsDiagnostics();
  }

  void run(PreparedPlan prepared, Object[] parameters, ResultSink sink) {
    if (parameters.length != prepared.parameterCount()) {
      throw SqlError.WRONG_ARGUMENTS.with("EXECUTE");
    }
    Statement statement = prepared.statement();
    if (statement instanceof Statement.Query || statement instanceof Statement.Dml) {
      session.audit().runs(statement, prepared.outline(), parameters, prepared.schema());
      runOnAnyTable(
          StatementPreparer.inserts(statement),
          result -> engine.execute(session, prepared, parameters, result),
          sink);
    } else if (statement instanceof SessionCommand.Use) {
      run(prepared.sql(), statement, prepared.outline(), parameters, sink);
    } else {
      session
          .database()
          .runIn(
              prepared.schema(),
              () -> run(prepared.sql(), statement, prepared.outline(), parameters, sink));
    }
  }

  void run(String sql, Statement statement, Outline outline, Object[] parameters, ResultSink sink) {
    if (!runsOnReplicas(statement)) {
      session.placement().requirePrimary();
    }
    session.audit().runs(statement, outline, parameters, session.currentSchema());
    new Authorizer(session).check(statement);
    boolean builds = mayBuild(statement) && !session.inStoredProgram();
    session.placement().postponeSideEffect(builds);
    if (!builds && mayHaveSideEffect(statement)) {
      session.placement().beforeSideEffect();
    }
    CatalogLimit.check(statement, session);
    StoredDefinitions.requireFormat(statement, outline, session);
    // The plan of any other statement has its warnings.
    if (statement instanceof Statement.Ddl || statement instanceof Statement.Command) {
      outline
          .checkOptions()
          .forEach(each -> session.warnings().warn(each.error(), each.arguments().toArray()));
    }
    session
        .binlog()
        .capture()
        .statement(statement, outline, () -> dispatch(sql, statement, outline, parameters, sink));
  }

  private void dispatch(
      String sql, Statement statement, Outline outline, Object[] parameters, ResultSink sink) {
    switch (statement) {
      case AccountCommand command -> new AccountStatements(engine, session).run(command, sink);
      case BinlogCommand command ->
          new BinlogStatements(engine, session, parameters).run(command, sink);
      case SessionCommand.ResetList list -> {
        list.resets().forEach(reset -> run(sql, reset, outline, parameters, new RowCollector()));
        sink.ok(0, 0, "");
      }
      case SessionCommand command -> sessionStatements.run(command, parameters, sink);
      case ReplicaCommand command -> engine.replicaControl().run(command, session, sink);
      case ViewCommand command -> views.run(command, sink);
      case Statement.RenameTable rename when views.renamesViews(rename) ->
          views.rename(rename, sink);
      case Statement.Ddl ddl when SystemTableWrites.target(ddl, session) != null ->
          new SystemTableWrites(engine, session)
              .define(ddl, SystemTableWrites.target(ddl, session), sink);
      case LoadData load ->
          engine.load(
              session,
              load,
              load.local()
                  ? clientFiles
                  : new ServerFiles(session.variable(TableVariables.SECURE_FILE_PRIV)),
              sink);
      case NamedCommand command -> named.run(command, sink);
      case ProgramCommand.Call call -> {
        try (Admission _ = engine.rules().admitCall(session, outline)) {
          programs.run(call, parameters, sink);
        }
      }
      case ProgramCommand command -> programs.run(command, parameters, sink);
      case ProgramDdl ddl -> new ProgramStatements(engine, session).run(ddl, sink);
      case Show show -> new ShowStatement(show, session, engine, parameters).run(sink);
      case Statement.Query _, Statement.Dml _, Statement.Explain _, Statement.Ddl _ ->
          engine.execute(session, sql, outline, statement, parameters, sink);
    }
  }

  /** Returns the storage for a cursor, which the caller must close. */
  public RowQueue newCursorRows() {
    return engine.newCursorRows(session);
  }

  /** These can run for hours, and have no effect until the engine is about to commit them. */
  private static boolean mayBuild(Statement statement) {
    return statement instanceof Statement.AlterTable || statement instanceof Statement.CreateIndex;
  }

  /** A statement that a replica may try announces its side effects when it reaches them. */
  private static boolean mayHaveSideEffect(Statement statement) {
    return switch (statement) {
      case Show _, LoadData _, SessionCommand.XaRecover _ -> false;
      case Statement.Ddl ddl -> !ddl.temporary();
      default -> !runsOnReplicas(statement);
    };
  }

  /** Whether a replica may try the statement for a proxied session. Its plan can still object. */
  private static boolean runsOnReplicas(Statement statement) {
    return switch (statement) {
      case SessionCommand.Kill _,
          SessionCommand.LockTables _,
          SessionCommand.Flush _,
          SessionCommand.Flashback _,
          SessionCommand.ResetPersist _,
          SessionCommand.ResetList _,
          SessionCommand.Maintain _,
          SessionCommand.Xa _,
          SessionCommand.XaRecover _,
          SessionCommand.Standby _,
          ReplicaCommand _,
          AccountCommand _,
          ViewCommand _,
          ProgramDdl _,
          LoadData _,
          Show _,
          Statement.Ddl _ ->
          false;
      case Statement.Query _,
          Statement.Dml _,
          Statement.Explain _,
          SessionCommand.Begin _,
          SessionCommand.Complete _,
          SessionCommand.SetSavepoint _,
          SessionCommand.RollbackToSavepoint _,
          SessionCommand.ReleaseSavepoint _,
          SessionCommand.SetVariables _,
          SessionCommand.Use _,
          SessionCommand.Do _,
          SessionCommand.BuiltInComponent _,
          SessionCommand.UnlockTables _,
          SessionCommand.Checksum _,
          SessionCommand.Diagnostics _,
          ProgramCommand.Call _,
          ProgramCommand.Signal _,
          ProgramCommand.GetDiagnostics _,
          BinlogCommand.Listing _,
          BinlogCommand.PurgeTo _,
          BinlogCommand.PurgeBefore _,
          BinlogCommand.Reset _,
          NamedCommand.Prepare _,
          NamedCommand.Execute _,
          NamedCommand.Deallocate _ ->
          true;
    };
  }

  private void around(String sql, boolean keepWarnings, Runnable body) {
    session.audit().begin(sql);
    try {
      runAndEnd(sql, keepWarnings, body);
    } catch (RuntimeException | Error e) {
      session.audit().end(e);
      throw e;
    }
    session.audit().end(null);
  }

  private void runAndEnd(String sql, boolean keepWarnings, Runnable body) {
    boolean failed = true;
    session.beginStatement(sql, keepWarnings);
    try {
      session.checkInterrupted();
      engine.server().requireCurrent();
      session.services().globals().follow(engine.engine());
      body.run();
      // A primary that was replaced meanwhile may have read its successor's pages.
      engine.server().requireCurrent();
      failed = false;
    } catch (Redirect e) {
      throw e;
    } catch (RuntimeException | StackOverflowError | AssertionError | OutOfMemoryError e) {
      throw toSql(sql, e);
    } finally {
      end(sql, failed);
    }
  }

  /** Ends the statement's autocommit transaction. A failed commit fails the statement. */
  private void end(String sql, boolean failed) {
    try {
      session.endStatement(failed);
    } catch (RuntimeException e) {
      if (failed) {
        LOG.error("connection {}: rollback failed", session.connectionId(), e);
      } else {
        throw toSql(sql, e);
      }
    }
  }

  private SqlException toSql(String sql, Throwable e) {
    if (e.equals(lastError)) {
      return lastError;
    }
    SqlException told =
        switch (e) {
          // Without its cause, a trigger's error cannot pass for one of the calling statement.
          case SqlException s when s.getCause() instanceof VirtualTableWrite write ->
              session
                  .privileges()
                  .denied(Privilege.INSERT, Resource.database(write.table().schema()));
          case SqlException s -> s;
          case EngineException x ->
              EngineErrors.translated(x, "", engine.server().primaryAddress());
          case SpillException x -> EngineErrors.translated(x);
          case UncheckedIOException x ->
              new SqlException(SqlError.NET_ERROR_ON_WRITE, x.getMessage(), x);
          case StackOverflowError _ ->
              SqlError.STATEMENT_TOO_DEEP.with(StatementLimits.MAX_TREE_HEIGHT);
          case OutOfMemoryError _ -> {
            LOG.warn(
                "connection {}: {} ran out of memory", session.connectionId(), shortened(sql), e);
            yield SqlError.OUT_OF_RESOURCES.with();
          }
          // A node that stops abruptly ends its connections and then frees the engine's memory.
          case IllegalStateException _ when session.statement().connectionKilled() -> {
            LOG.warn(
                "connection {} was ended during {}", session.connectionId(), shortened(sql), e);
            yield SqlError.SERVER_SHUTDOWN.with();
          }
          default -> {
            LOG.error("connection {}: {} failed", session.connectionId(), shortened(sql), e);
            yield new SqlException(
                SqlError.INTERNAL, "Internal error: " + e + "; see the server log for details", e);
          }
        };
    if (told.error() == SqlError.QUERY_INTERRUPTED && session.statement().remainingNanos() <= 0) {
      told = SqlError.QUERY_TIMEOUT.with(); // The time limit has interrupted a wait for a lock.
    }
    told = session.placement().translate(session.statement().explained(told));
    session.warnings().add(Warnings.Entry.of(told));
    session.counters().rowCount(-1);
    lastError = stranded.redirect(told);
    return lastError;
  }

  /** For the server log. The text may not even parse, so a misquoted secret can be anywhere. */
  private String shortened(String sql) {
    return Secrets.mayOccurIn(sql, session.currentSchema())
        ? "a " + StatementKind.of(sql, LexerOptions.CLIENT) + " statement that may have a secret"
        : AuditedStatement.shortened(sql, 500);
  }
}
