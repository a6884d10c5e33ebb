package io.polarj.binlog.capture;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.EngineAdmin;
import io.polarj.engine.api.RowEvents;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.text.CreateStatements;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.lex.ExpressionCalls;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.metadata.variable.BinlogVariables;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.BinlogCommand;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.ReplicaCommand;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.parse.ast.ViewCommand;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.ChangeCapture;
import io.polarj.sql.session.binlog.TableEffect;
import io.polarj.sql.value.charset.ConnectionCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A session's part in writing the binary log. Used by the session's thread only. */
public final class SessionCapture implements ChangeCapture {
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

  public SessionCapture(Session session) {
    this.engine = session.services().engine();
    this.session = session;
  }

  /**
   * Rows must not stand in for a statement: a replica would store the source's results of
   * pt-table-checksum, and so always appear to be equal.
   */
  @Override
  public Rows rows(TableDef table, Transaction transaction) {
    if (!Store.of(table).has(Capability.DURABILITY)) {
      return null;
    }
    if (session.variable(BinlogVariables.FORMAT).equals("STATEMENT")) {
      throw ReplicationError.BINLOG_STMT_MODE_AND_ROW_ENGINE.with();
    }
    return new RowCapture(table, transaction::logRow);
  }

  @Override
  public void statement(Statement statement, Outline outline, Runnable run) {
    if (!loggedAsWritten(statement)) {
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

  @Override
  public void describe(Detail detail) {
    if (PENDING.isBound()) {
      PENDING.get().describe(detail);
    }
  }

  /** The others commit in steps, involve temporary tables or may get a generated key. */
  private boolean loggedAsWritten(Statement statement) {
    return switch (statement) {
      case Statement.CreateTable create ->
          create.rows() == null && !session.variable(Variables.SQL_GENERATE_INVISIBLE_PRIMARY_KEY);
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
        && !session.tables().resolve(schema, table.name()).has(Capability.DURABILITY);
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

  @Override
  public void createTable(Supplier<TableEffect> effect, Runnable create) {
    describe(new TableChange(effect));
    engine.binlog().logDdl(() -> creation(effect.get()), create);
  }

  private BinlogEvent creation(TableEffect effect) {
    TableDef table = effect.table();
    long first = Long.parseUnsignedLong(table.options().getOrDefault("AUTO_INCREMENT", "0"));
    PendingStatement pending =
        generated(
            new CreateStatements(engine.catalog(), session).createTable(permanent(table), first));
    pending.describe(new TableChange(() -> effect));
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

  @Override
  public void dropTable(String schema, String name, Runnable drop) {
    String text = "DROP TABLE " + Identifiers.quote(name) + " /* generated by server */";
    engine.binlog().logDdl(() -> generated(text).event(schema, CharacterSet.UTF8MB4, false), drop);
  }

  @Override
  public void logAs(String schema, String sql, Runnable ddl) {
    PendingStatement pending = generated(sql, session.variable(Variables.SQL_MODE));
    engine.binlog().logDdl(() -> pending.event(schema, CharacterSet.UTF8MB4, false), ddl);
  }

  @Override
  public Consumer<Object[]> insertions(TableDef table, RowEvents events) {
    return new RowCapture(table, events)::inserted;
  }

  private PendingStatement generated(String text) {
    return generated(
        text, SqlModes.DEFAULT.with(SqlMode.ANSI_QUOTES, session.sqlMode(SqlMode.ANSI_QUOTES)));
  }

  private PendingStatement generated(String text, SqlModes modes) {
    MySqlParser.Parsed parsed =
        MySqlParser.parse(text, new ParserOptions(modes, ConnectionCharsets.UTF8));
    return new PendingStatement(parsed.statement(), parsed.outline(), session);
  }
}
