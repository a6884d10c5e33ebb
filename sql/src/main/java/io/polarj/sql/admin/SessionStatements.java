package io.polarj.sql.admin;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.expr.StoreConversion;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.lex.UnterminatedException;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.result.ResultSink;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.UserVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The way in: tells session statements from the rest and runs them. Used by the connection's thread
 * alone.
 */
public final class SessionStatements {
  private static final Set<String> FIRST_WORDS =
      Set.of(
          "BEGIN",
          "START",
          "COMMIT",
          "ROLLBACK",
          "SAVEPOINT",
          "RELEASE",
          "SET",
          "SHOW",
          "USE",
          "KILL",
          "DESCRIBE",
          "DESC",
          "FLUSH",
          "UNLOCK",
          "LOCK",
          "ANALYZE",
          "CHECK",
          "OPTIMIZE",
          "PREPARE",
          "EXECUTE",
          "DEALLOCATE",
          "XA",
          "STANDBY",
          "DO");

  /** Statements of MySQL's that are not built: error 1235 says so better than a syntax error. */
  private static final Set<String> NOT_BUILT =
      Set.of(
          "GRANT",
          "REVOKE",
          "CHECKSUM",
          "REPAIR",
          "HANDLER",
          "LOAD",
          "CALL",
          "RESET",
          "SHUTDOWN",
          "INSTALL",
          "UNINSTALL",
          "HELP");

  private final SqlEngine engine;
  private final Session session;
  private final NamedStatements prepared;

  public SessionStatements(SqlEngine engine, Session session) {
    this.engine = engine;
    this.session = session;
    this.prepared = new NamedStatements(engine, session, this::execute);
  }

  /** Whether the statement is one of these; cheap, because it is asked for every statement. */
  public static boolean handles(String sql) {
    String first = firstWord(sql);
    if (first.equals("EXPLAIN")) {
      return explainsTable(sql);
    }
    return FIRST_WORDS.contains(first) || NOT_BUILT.contains(first);
  }

  /** Whether the statement leaves the warnings of the one before as they are. */
  public static boolean keepsWarnings(String sql) {
    if (!firstWord(sql).equals("SHOW")) {
      return false;
    }
    String upper = sql.toUpperCase(Locale.ROOT);
    return upper.contains("WARNINGS") || upper.contains("ERRORS");
  }

  /** The first word in upper case, comments and parentheses skipped; empty when there is none. */
  private static String firstWord(String sql) {
    Lexer lexer = new Lexer(sql, LexerOptions.DEFAULT);
    try {
      lexer.advance();
      while (lexer.operator().equals("(")) {
        lexer.advance();
      }
    } catch (UnterminatedException e) {
      return ""; // the parser tells where
    }
    return lexer.kind() == TokenKind.WORD
        ? sql.substring(lexer.start(), lexer.end()).toUpperCase(Locale.ROOT)
        : "";
  }

  /** EXPLAIN of a table name is DESCRIBE; EXPLAIN of a statement is the planner's. */
  private static boolean explainsTable(String sql) {
    Lexer lexer = new Lexer(sql, LexerOptions.DEFAULT);
    try {
      lexer.advance();
      lexer.advance();
    } catch (UnterminatedException e) {
      return false;
    }
    if (lexer.kind() == TokenKind.QUOTED_IDENTIFIER) {
      return true;
    }
    return switch (sql.substring(lexer.start(), lexer.end()).toUpperCase(Locale.ROOT)) {
      case "SELECT",
          "INSERT",
          "UPDATE",
          "DELETE",
          "REPLACE",
          "WITH",
          "TABLE",
          "FORMAT",
          "ANALYZE",
          "EXTENDED",
          "PARTITIONS",
          "(",
          "VALUES" ->
          false;
      default -> true;
    };
  }

  public void execute(String sql, ResultSink sink) {
    Words words = new Words(sql, ParserOptions.of(session).lexer());

    String first = words.next().text().toUpperCase(Locale.ROOT);
    switch (first) {
      case "SHOW" -> new ShowStatement(words, session, engine).run(sink);
      case "DESCRIBE", "DESC", "EXPLAIN" ->
          new ShowStatement(words, session, engine).describe(sink);
      case "ANALYZE", "CHECK", "OPTIMIZE" ->
          new TableMaintenance(words, session, engine.engine()).run(first, sink);
      case "STANDBY" -> StandbyStatement.run(words, engine.server(), sink);
      case "XA" -> XaStatements.run(words, session.xa(), sink);
      case "EXECUTE" -> prepared.execute(words, sink);
      default -> {
        runWithoutRows(first, words);
        sink.ok(0, 0, "");
      }
    }
  }

  /** Drops the statements created with PREPARE. */
  public void deallocateAll() {
    prepared.clear();
  }

  private void runWithoutRows(String first, Words words) {
    switch (first) {
      case "BEGIN" -> TransactionStatements.begin(words, session);
      case "START" -> TransactionStatements.start(words, session);
      case "COMMIT" -> TransactionStatements.commit(words, session);
      case "ROLLBACK" -> TransactionStatements.rollback(words, session);
      case "SAVEPOINT" -> TransactionStatements.savepoint(words, session);
      case "RELEASE" -> TransactionStatements.release(words, session);
      case "SET" -> new SetStatement(words, session, this::evaluate).run();
      case "USE" -> {
        String schema = words.name();
        words.expectEnd();
        session.currentSchema(schema);
      }
      case "KILL" -> kill(words);
      case "DO" -> {
        do {
          evaluate(words.expressionText());
        } while (words.acceptSymbol(","));
        words.expectEnd();
      }
      case "PREPARE" -> prepared.prepare(words);
      case "DEALLOCATE" -> prepared.deallocate(words);
      case "LOCK" -> LockStatements.lock(words, session);
      case "UNLOCK" -> LockStatements.unlock(words, session);
      case "FLUSH" -> LockStatements.flush(words, session);
      default ->
          throw NOT_BUILT.contains(first)
              ? SqlError.NOT_SUPPORTED_YET.with(first)
              : words.syntaxError();
    }
  }

  private void kill(Words words) {
    boolean connection = true;
    if (words.accept("QUERY")) {
      connection = false;
    } else {
      words.accept("CONNECTION");
    }
    long id = words.number();
    words.expectEnd();
    session.services().sessions().kill(id, connection);
  }

  /** The value of an expression in this session. */
  private UserVariable evaluate(String expression) {
    OneValue value = new OneValue();
    long foundRows = session.foundRows();
    String query = "SELECT (" + expression + ") LIMIT 1"; // overrides sql_select_limit
    session.transactions().withLockingReads(() -> engine.execute(session, query, value));
    session.foundRows(foundRows);
    return UserVariable.of(value.value, value.columns.getFirst().type());
  }

  private static final class OneValue implements ResultSink {
    private final List<ResultColumn> columns = new ArrayList<>();
    private Object value;

    @Override
    public void columns(List<ResultColumn> resultColumns) {
      columns.addAll(resultColumns);
      if (columns.size() != 1) {
        throw SqlError.OPERAND_COLUMNS.with(1);
      }
    }

    @Override
    public void row(Object[] values) {
      value = StoreConversion.toVariable(values[0], columns.get(0).type());
    }

    @Override
    public void end() {}

    @Override
    public void ok(long affectedRows, long lastInsertId, String info) {
      throw new IllegalStateException("an expression has a value");
    }
  }
}
