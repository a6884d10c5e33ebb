package io.polarj.sql.binlog.capture;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.account.AccountName;
import io.polarj.sql.ast.AccountCommand;
import io.polarj.sql.ast.ProgramDdl;
import io.polarj.sql.ast.Statement;
import io.polarj.sql.ast.TableName;
import io.polarj.sql.ast.ViewCommand;
import io.polarj.sql.binlog.encode.QueryEvent;
import io.polarj.sql.binlog.encode.RowEvents;
import io.polarj.sql.catalog.CreateStatements;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.charset.ConnectionCharsets;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.session.SessionContext;
import io.polarj.sql.variable.BinlogVariables;
import io.polarj.sql.variable.CharsetVariables;
import io.polarj.sql.variable.SqlMode;
import io.polarj.sql.variable.SqlModes;
import io.polarj.sql.variable.Variables;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** A session's part in writing the binary log. Used by the session's thread only. */
public final class ChangeCapture {
  /** A replica would compute other values for the existing rows with these functions. */
  private static final Set<String> UNSAFE_FUNCTIONS =
      Set.of(
          "UUID",
          "UUID_SHORT",
          "RAND",
          "RANDOM_BYTES",
          "SYSDATE",
          "USER",
          "CURRENT_USER",
          "SESSION_USER",
          "SYSTEM_USER",
          "CURRENT_ROLE",
          "VERSION");

  private final Engine engine;
  private final SessionContext session;

  public ChangeCapture(Engine engine, SessionContext session) {
    this.engine = engine;
    this.session = session;
  }

  private boolean logs() {
    return !engine.readOnly()
        && engine.binlog().enabled()
        && session.variable(BinlogVariables.SQL_LOG_BIN);
  }

  /** Refuses a change that has no events, unless the session is not being logged. */
  public void requireUnlogged(String change) {
    if (logs()) {
      throw ReplicationError.BINLOG_LOGGING_IMPOSSIBLE.with(
          change + " have no events. Run them after SET sql_log_bin = 0");
    }
  }

  /**
   * Null if the table's changes are not logged. Rows must not stand in for a statement: a replica
   * would store the source's results of pt-table-checksum, and so always appear to be equal.
   */
  public RowEvents rows(TableDef table, Transaction transaction) {
    if (!logs() || table.temporary()) {
      return null;
    }
    if (session.variable(BinlogVariables.FORMAT).equals("STATEMENT")) {
      throw ReplicationError.BINLOG_STMT_MODE_AND_ROW_ENGINE.with();
    }
    return new RowEvents(table, transaction);
  }

  /**
   * Runs any statement. If it is DDL and changes the catalog, its text is logged with that change.
   */
  public void statement(String text, Statement statement, Runnable run) {
    if (loggedAsWritten(statement) && logs()) {
      log(new StatementText(text, ParserOptions.of(session).lexer()), statement, run);
    } else {
      run.run();
    }
  }

  /** Runs DDL on an event. Its schedule is logged as evaluated, because it may read variables. */
  public void scheduled(String text, ProgramDdl statement, String schedule, Runnable run) {
    if (!logs()) {
      run.run();
      return;
    }
    StatementText edited = new StatementText(text, ParserOptions.of(session).lexer());
    int first = 0;
    while (!(edited.at(first - 2).is("ON") && edited.at(first - 1).is("SCHEDULE"))) {
      first++;
    }
    int end = first;
    for (int depth = 0;
        end < edited.size() - 1
            && (depth > 0
                || !edited.isAny(end, "ON", "RENAME", "ENABLE", "DISABLE", "COMMENT", "DO"));
        end++) {
      depth += edited.at(end).isOperator("(") ? 1 : edited.at(end).isOperator(")") ? -1 : 0;
    }
    edited.replace(first, end - 1, schedule);
    log(edited, statement, run);
  }

  private void log(StatementText edited, Statement statement, Runnable run) {
    if (statement instanceof Statement.AlterTable alter && !isTemporary(alter.table())) {
      alter.actions().forEach(this::requireRepeatable);
    }
    AccountName current = session.privileges().account();
    switch (statement) {
      case AccountCommand _ -> AccountClauses.rewrite(edited, current);
      case Statement.Ddl ddl -> TableClauses.rewrite(edited, TableClauses.engines(ddl));
      default -> AccountClauses.nameDefiner(edited, current);
    }
    String database =
        switch (statement) {
          case Statement.CreateDatabase create -> create.name();
          case Statement.DropDatabase drop -> drop.name();
          default -> null;
        };
    // Encoded now, because DROP DATABASE changes the session.
    BinlogEvent event =
        new QueryEvent(
                edited.toString(),
                database != null ? database : session.currentSchema(),
                database != null,
                session.variable(CharsetVariables.CHARACTER_SET_CLIENT),
                session.variable(Variables.SQL_MODE),
                session.variable(Variables.FOREIGN_KEY_CHECKS))
            .encode(session);
    engine.binlog().logDdl(() -> event, run);
  }

  /** The others commit in steps, involve temporary tables or have a schedule. */
  private boolean loggedAsWritten(Statement statement) {
    return switch (statement) {
      case Statement.CreateTable create -> create.rows() == null;
      case Statement.CreateTableLike create -> !isTemporary(create.like());
      case Statement.DropTable _, ProgramDdl.CreateEvent _ -> false;
      case ProgramDdl.AlterEvent alter -> alter.schedule() == null;
      case Statement.Ddl _, AccountCommand.Change _, ViewCommand _, ProgramDdl _ -> true;
      default -> false;
    };
  }

  private boolean isTemporary(TableName table) {
    String schema = table.schema() != null ? table.schema() : session.currentSchema();
    return schema != null && session.temporaryTables().table(schema, table.name()) != null;
  }

  private void requireRepeatable(Statement.AlterAction action) {
    if (action instanceof Statement.AlterAction.PutColumn put
        && put.replaced() == null
        && put.column().hasExpressionDefault()) {
      List<Token> tokens = Lexer.tokens(put.column().defaultSql(), LexerOptions.DEFAULT);
      for (int i = 0; i + 1 < tokens.size(); i++) {
        if (UNSAFE_FUNCTIONS.stream().anyMatch(tokens.get(i)::is)
            && (tokens.get(i).isReserved() || tokens.get(i + 1).isOperator("("))) {
          throw ReplicationError.BINLOG_UNSAFE_SYSTEM_FUNCTION.with();
        }
      }
    }
  }

  /** Creates a table. Unless the statement is logged as written, the table's definition is. */
  public void createTable(TableDef table, Runnable create) {
    generated(
        table.schema(),
        session.variable(Variables.FOREIGN_KEY_CHECKS),
        () -> {
          long first = Long.parseUnsignedLong(table.options().getOrDefault("AUTO_INCREMENT", "0"));
          StatementText text =
              new StatementText(
                  new CreateStatements(engine.catalog(), session)
                      .createTable(permanent(table), first),
                  new LexerOptions(
                      session.sqlMode(SqlMode.ANSI_QUOTES), false, ConnectionCharsets.UTF8));
          TableClauses.rewrite(text, List.of(TableOptions.engine(table)));
          return text.toString();
        },
        create);
  }

  /**
   * The definition of CREATE TABLE ... LIKE still has the id of its model, which may be temporary.
   */
  private static TableDef permanent(TableDef table) {
    return new TableDef(
        0,
        0,
        table.schema(),
        table.name(),
        table.columns(),
        table.indexes(),
        table.options(),
        table.constraints(),
        table.extensions());
  }

  /** Drops a table. Its children may be dropped only by the next step of the statement. */
  public void dropTable(String schema, String name, Runnable drop) {
    generated(
        schema,
        false,
        () -> "DROP TABLE `" + name.replace("`", "``") + "` /* generated by server */",
        drop);
  }

  private void generated(
      String schema, boolean foreignKeyChecks, Supplier<String> text, Runnable ddl) {
    if (!logs()) {
      ddl.run();
      return;
    }
    SqlModes modes = session.variable(Variables.SQL_MODE).without(SqlMode.NO_BACKSLASH_ESCAPES);
    engine
        .binlog()
        .logDdl(
            () ->
                new QueryEvent(
                        text.get(), schema, false, CharacterSet.UTF8MB4, modes, foreignKeyChecks)
                    .encode(session),
            ddl);
  }
}
