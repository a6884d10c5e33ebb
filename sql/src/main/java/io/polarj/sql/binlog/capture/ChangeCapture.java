package io.polarj.sql.binlog.capture;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.EngineAdmin;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.ast.AccountCommand;
import io.polarj.sql.ast.BinlogCommand;
import io.polarj.sql.ast.LoadData;
import io.polarj.sql.ast.NamedCommand;
import io.polarj.sql.ast.Outline;
import io.polarj.sql.ast.ProgramCommand;
import io.polarj.sql.ast.ProgramDdl;
import io.polarj.sql.ast.ReplicaCommand;
import io.polarj.sql.ast.SessionCommand;
import io.polarj.sql.ast.Show;
import io.polarj.sql.ast.Statement;
import io.polarj.sql.ast.TableName;
import io.polarj.sql.ast.ViewCommand;
import io.polarj.sql.binlog.encode.RowEvents;
import io.polarj.sql.catalog.CreateStatements;
import io.polarj.sql.charset.ConnectionCharsets;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.lex.ExpressionCalls;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.Store;
import io.polarj.sql.session.Store.Capability;
import io.polarj.sql.variable.BinlogVariables;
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

  /** The statement that this thread is logging. */
  private static final ScopedValue<PendingStatement> PENDING = ScopedValue.newInstance();

  private final EngineAdmin engine;
  private final Session session;

  public ChangeCapture(EngineAdmin engine, Session session) {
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
    if (!logs() || !Store.of(table).has(Capability.DURABILITY)) {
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
  public void statement(Statement statement, Outline outline, Runnable run) {
    if (!loggedAsWritten(statement) || !logs()) {
      run.run();
      return;
    }
    if (statement instanceof Statement.AlterTable alter && !isUnlogged(alter.table())) {
      for (Statement.AlterAction.PutColumn unsafe : unsafeColumns(alter)) {
        if (unsafe.replaced() == null) {
          throw ReplicationError.BINLOG_UNSAFE_SYSTEM_FUNCTION.with();
        }
        session
            .warnings()
            .warn(
                ReplicationError.BINLOG_UNSAFE_STATEMENT,
                "MySQL needs a separate statement for the default of '"
                    + unsafe.column().name()
                    + "'");
      }
    }
    PendingStatement pending = new PendingStatement(statement, outline, session);
    ScopedValue.where(PENDING, pending).run(() -> engine.binlog().logDdl(pending::event, run));
  }

  /** Reports what the running statement is about to do. The effect is computed only for the log. */
  public static void describeTable(Supplier<TableEffect> effect) {
    if (PENDING.isBound()) {
      PENDING.get().table(effect);
    }
  }

  /** Reports the constructs in a view's query that only PolarJ accepts. */
  public static void describeView(List<String> extensions) {
    if (PENDING.isBound()) {
      PENDING.get().view(extensions);
    }
  }

  /** An event's schedule is logged as evaluated, because it may read variables. */
  public static void describeSchedule(String schedule) {
    if (PENDING.isBound()) {
      PENDING.get().schedule(schedule);
    }
  }

  /** The others commit in steps or involve temporary tables. */
  private boolean loggedAsWritten(Statement statement) {
    return switch (statement) {
      case Statement.CreateTable create -> create.rows() == null;
      case Statement.CreateTableLike create -> !isUnlogged(create.like());
      case Statement.DropTable _ -> false;
      case Statement.Ddl _, AccountCommand.Change _, ViewCommand _, ProgramDdl _ -> true;
      case Statement.Query _,
          Statement.Dml _,
          Statement.Explain _,
          AccountCommand.SetRole _,
          AccountCommand.ShowGrants _,
          AccountCommand.ShowCreateUser _,
          SessionCommand _,
          ProgramCommand _,
          LoadData _,
          BinlogCommand _,
          ReplicaCommand _,
          NamedCommand _,
          Show _ ->
          false;
    };
  }

  private boolean isUnlogged(TableName table) {
    String schema = table.schema() != null ? table.schema() : session.currentSchema();
    return schema != null
        && !Store.resolve(session, schema, table.name()).has(Capability.DURABILITY);
  }

  /** MySQL refuses such a default in a statement that adds any column. */
  private static List<Statement.AlterAction.PutColumn> unsafeColumns(Statement.AlterTable alter) {
    List<Statement.AlterAction.PutColumn> columns = alter.columns();
    return columns.stream().allMatch(put -> put.replaced() != null)
        ? List.of()
        : columns.stream()
            .filter(put ->
                put.column().hasExpressionDefault()
                    && ExpressionCalls.any(put.column().defaultSql(), UNSAFE_FUNCTIONS))
            .toList();
  }

  /** Creates a table. Unless the statement is logged as written, the table's definition is. */
  public void createTable(Supplier<TableEffect> effect, Runnable create) {
    describeTable(effect);
    log(() -> creation(effect.get()), create);
  }

  private BinlogEvent creation(TableEffect effect) {
    TableDef table = effect.table();
    long first = Long.parseUnsignedLong(table.options().getOrDefault("AUTO_INCREMENT", "0"));
    PendingStatement pending =
        generated(
            new CreateStatements(engine.catalog(), session).createTable(permanent(table), first));
    pending.table(() -> effect);
    return pending.event(
        table.schema(), CharacterSet.UTF8MB4, session.variable(Variables.FOREIGN_KEY_CHECKS));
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
    String text = "DROP TABLE `" + name.replace("`", "``") + "` /* generated by server */";
    log(() -> generated(text).event(schema, CharacterSet.UTF8MB4, false), drop);
  }

  private PendingStatement generated(String text) {
    SqlModes modes =
        SqlModes.DEFAULT.with(SqlMode.ANSI_QUOTES, session.sqlMode(SqlMode.ANSI_QUOTES));
    MySqlParser.Parsed parsed =
        MySqlParser.parse(text, new ParserOptions(modes, ConnectionCharsets.UTF8));
    return new PendingStatement(parsed.statement(), parsed.outline(), session);
  }

  private void log(Supplier<BinlogEvent> event, Runnable ddl) {
    if (logs()) {
      engine.binlog().logDdl(event, ddl);
    } else {
      ddl.run();
    }
  }
}
