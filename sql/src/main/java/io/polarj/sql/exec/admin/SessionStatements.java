package io.polarj.sql.exec.admin;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.variable.CompletionType;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.session.ReportedVariables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionTransaction;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.variable.GlobalAssignments;
import io.polarj.sql.value.temporal.PointInTime;
import java.time.Instant;
import java.util.Objects;

/** Runs the statements that control a session. Used by the connection's thread only. */
public final class SessionStatements {
  private final SqlEngine engine;
  private final Session session;

  public SessionStatements(SqlEngine engine, Session session) {
    this.engine = engine;
    this.session = session;
  }

  public void run(SessionCommand command, Object[] parameters, ResultSink sink) {
    CommandValues values = new CommandValues(engine, session, parameters);
    switch (command) {
      case SessionCommand.Diagnostics show -> diagnostics(show).send(sink);
      case SessionCommand.Maintain maintain when maintain.histograms() != null ->
          new HistogramStatement(engine, session, maintain.histograms())
              .run(maintain.tables(), sink);
      case SessionCommand.Maintain maintain ->
          new TableMaintenance(session, engine.engine(), engine.views()).run(maintain, sink);
      case SessionCommand.Checksum checksum ->
          new ChecksumStatement(engine, session).run(checksum, sink);
      case SessionCommand.Flashback flashback -> {
        Instant time =
            PointInTime.of(values.evaluate(flashback.time()).value(), session.timeZone());
        new FlashbackStatement(engine, session).run(flashback.tables(), time, sink);
      }
      case SessionCommand.Standby request ->
          StandbyStatement.run(request, engine.server(), session.security(), sink);
      case SessionCommand.XaRecover recover ->
          XaStatements.list(session.xa().recover(), recover.hex(), sink);
      default -> {
        runWithoutRows(command, values);
        sink.ok(0, 0, "");
      }
    }
  }

  private void runWithoutRows(SessionCommand command, CommandValues values) {
    SessionTransaction transaction = session.transactions();
    switch (command) {
      case SessionCommand.Begin begin -> transaction.start(begin.readOnly(), begin.withSnapshot());
      case SessionCommand.Complete complete -> complete(complete);
      case SessionCommand.SetSavepoint savepoint -> transaction.savepoint(savepoint.name());
      case SessionCommand.RollbackToSavepoint savepoint -> transaction.rollbackTo(savepoint.name());
      case SessionCommand.ReleaseSavepoint savepoint -> transaction.release(savepoint.name());
      case SessionCommand.Xa xa -> XaStatements.run(xa, session.xa());
      case SessionCommand.SetVariables set ->
          new SetStatement(session, values::evaluate).run(set.assignments());
      case SessionCommand.ResetPersist reset ->
          GlobalAssignments.reset(session, reset.name(), reset.ifExists());
      case SessionCommand.Use use -> session.database().use(use.schema());
      case SessionCommand.Kill kill ->
          session
              .services()
              .sessions()
              .kill(values.integer(kill.id()), kill.connection(), session.privileges());
      case SessionCommand.BuiltInComponent _ ->
          session
              .warnings()
              .warn(SqlError.OPTION_IGNORED, "COMPONENT", "query attributes are always available");
      case SessionCommand.Do effects -> effects.expressions().forEach(values::evaluate);
      case SessionCommand.LockTables lock ->
          LockStatements.lock(lock.locks(), session, engine.views());
      case SessionCommand.UnlockTables _ -> session.locks().unlockTables();
      case SessionCommand.Flush flush -> LockStatements.flush(flush, session, engine.views());
      default -> throw new IllegalArgumentException("returns rows: " + command);
    }
  }

  private void complete(SessionCommand.Complete command) {
    CompletionType type = session.variable(Variables.COMPLETION_TYPE);
    session
        .transactions()
        .complete(
            command.commit(),
            Objects.requireNonNullElse(command.chain(), type == CompletionType.CHAIN));
    if (Objects.requireNonNullElse(command.release(), type == CompletionType.RELEASE)) {
      session.statement().disconnectAfterReply();
    }
  }

  private ShowTable diagnostics(SessionCommand.Diagnostics show) {
    if (show.countOnly()) {
      String name = show.errorsOnly() ? "error_count" : "warning_count";
      return new ShowTable()
          .number("@@session." + name)
          .row(ReportedVariables.value(session, name));
    }
    ShowTable table = new ShowTable().text("Level").number("Code").text("Message");
    session.warnings().list().stream()
        .filter(entry -> !show.errorsOnly() || entry.level().equals("Error"))
        .skip(show.offset())
        .limit(show.limit())
        .forEach(entry -> table.row(entry.level(), (long) entry.code(), entry.message()));
    return table;
  }
}
