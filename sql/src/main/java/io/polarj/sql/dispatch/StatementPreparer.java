package io.polarj.sql.dispatch;

import io.polarj.platform.FormatLevel;
import io.polarj.sql.bind.VirtualTableWrite;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.exec.admin.ShowStatement;
import io.polarj.sql.exec.admin.SystemTableWrites;
import io.polarj.sql.exec.ddl.DefinitionPlaceholders;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ast.Assignment;
import io.polarj.sql.parse.ast.BinlogCommand;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.parse.ast.MySqlInsert;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.ViewCommand;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Prepares a statement of any kind, for COM_STMT_PREPARE and PREPARE. It checks the statement's
 * queries and expressions, and runs nothing. {@link Authorizer} checks each execution.
 */
@NullMarked
record StatementPreparer(SqlEngine engine, Session session) {
  PreparedPlan prepare(String sql) {
    MySqlParser.Parsed parsed = SqlEngine.parseWithParameters(session, sql);
    SqlEngine.checkClientSyntax(session, sql);
    if (parsed.statement() instanceof Statement.Command command) {
      if (parsed.parameterCount() > 0 && !(command instanceof ProgramCommand.Call)) {
        requireUpgrade();
      }
      return engine.prepareUnchecked(session, parsed, describe(command, parsed.parameterCount()));
    }
    if (parsed.statement() instanceof Statement.Ddl ddl) {
      DefinitionPlaceholders placeholders = DefinitionPlaceholders.of(ddl);
      placeholders.checkPreparation();
      if (placeholders.exist()) {
        requireUpgrade();
      }
    }
    try {
      return engine.prepare(session, parsed);
    } catch (SqlException e) {
      if (e.getCause() instanceof VirtualTableWrite write
          && parsed.statement() instanceof Statement.Dml
          && SystemTableWrites.accepts(write.table(), inserts(parsed.statement()))) {
        return engine.prepareUnchecked(session, parsed, List.of());
      }
      throw e;
    }
  }

  /** Until then, the proxy can move the statement to a node of release 0.4, which refuses it. */
  private void requireUpgrade() {
    if (!engine.engine().formatLevel().atLeast(FormatLevel.V0_5)) {
      throw SqlError.UNSUPPORTED_PS.with();
    }
  }

  /** Whether the statement is INSERT or REPLACE. */
  static boolean inserts(Statement statement) {
    return statement instanceof Statement.Dml dml && dml.node() instanceof MySqlInsert;
  }

  /** Checks a command, and returns the columns that it announces. */
  private List<ResultColumn> describe(Statement.Command command, int parameterCount) {
    switch (command) {
      case Show show -> {
        return ShowStatement.describe(show, session, engine);
      }
      case SessionCommand.SetVariables set -> set.assignments().forEach(this::check);
      case SessionCommand.Do effects ->
          effects.expressions().forEach(expression -> engine.check(session, expression));
      case SessionCommand.Kill kill -> engine.check(session, kill.id());
      case SessionCommand.Flashback flashback -> engine.check(session, flashback.time());
      case BinlogCommand.PurgeBefore purge -> engine.check(session, purge.epochSeconds());
      case ProgramCommand.Call call ->
          call.arguments().forEach(argument -> engine.check(session, argument.value()));
      case BinlogCommand.ShowEvents _ -> {} // Its placeholders are whole values.
      case LoadData _ -> throw SqlError.UNSUPPORTED_PS.with();
      case ViewCommand _ when parameterCount > 0 -> throw SqlError.VIEW_SELECT_VARIABLE.with();
      default -> {
        if (parameterCount > 0) {
          throw SqlError.UNSUPPORTED_PS.with(); // makes drivers substitute the values
        }
      }
    }
    return List.of();
  }

  private void check(Assignment assignment) {
    switch (assignment) {
      case Assignment.ToUserVariable user -> engine.check(session, user.value());
      case Assignment.ToSystemVariable system -> check(system.name(), system.value());
      case Assignment.Persist persist -> check(persist.name(), persist.value());
      case Assignment.Names _, Assignment.ClientCharset _ -> {} // They have no expressions.
    }
  }

  private void check(String variable, Assignment.Value value) {
    VariableCatalog.require(variable);
    if (value instanceof Assignment.Computed computed) {
      engine.check(session, computed.expression());
    }
  }
}
