package io.polarj.sql.admin;

import io.polarj.sql.charset.TextCodec;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementKind;
import io.polarj.sql.result.ResultSink;
import io.polarj.sql.session.Session;
import io.polarj.sql.variable.CharsetVariables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** PREPARE name FROM, EXECUTE name USING, DEALLOCATE PREPARE name. One session's. */
final class NamedStatements {
  /** {@code plan} null: a session statement, which has no parameters. */
  private record Named(String sql, PreparedPlan plan) {}

  private final SqlEngine engine;
  private final Session session;
  private final BiConsumer<String, ResultSink> sessionStatements;
  private final Map<String, Named> statements = new HashMap<>();

  NamedStatements(
      SqlEngine engine, Session session, BiConsumer<String, ResultSink> sessionStatements) {
    this.engine = engine;
    this.session = session;
    this.sessionStatements = sessionStatements;
  }

  void prepare(Words words) {
    String name = words.name().toLowerCase(Locale.ROOT);
    words.expect("FROM");
    Object text =
        words.peek().kind() == io.polarj.sql.lex.TokenKind.USER_VARIABLE
            ? session.userVariable(words.next().text())
            : words.nameOrString();
    words.expectEnd();
    statements.remove(name);
    String sql =
        text instanceof byte[] bytes
            ? TextCodec.of(session.variable(CharsetVariables.CHARACTER_SET_CLIENT)).decode(bytes)
            : Objects.toString(text, "NULL");
    StatementKind kind = StatementKind.of(sql, LexerOptions.DEFAULT);
    if (kind == StatementKind.PREPARE
        || kind == StatementKind.EXECUTE
        || kind == StatementKind.DEALLOCATE) {
      throw SqlError.UNSUPPORTED_PS.with();
    }
    boolean own = SessionStatements.handles(sql);
    statements.put(name, new Named(sql, own ? null : engine.prepare(session, sql)));
  }

  private Named require(String name, String what) {
    Named named = statements.get(name);
    if (named == null) {
      throw SqlError.UNKNOWN_STMT_HANDLER.with(name, what);
    }
    return named;
  }

  void execute(Words words, ResultSink sink) {
    Named statement = require(words.name().toLowerCase(Locale.ROOT), "EXECUTE");
    List<Object> values = new ArrayList<>();
    if (words.accept("USING")) {
      do {
        if (words.peek().kind() != io.polarj.sql.lex.TokenKind.USER_VARIABLE) {
          throw words.syntaxError();
        }
        values.add(session.userVariable(words.next().text()));
      } while (words.acceptSymbol(","));
    }
    words.expectEnd();
    if (statement.plan() == null) {
      sessionStatements.accept(statement.sql(), sink);
    } else {
      engine.execute(session, statement.plan(), values.toArray(), sink);
    }
  }

  void deallocate(Words words) {
    words.expect("PREPARE");
    String name = words.name().toLowerCase(Locale.ROOT);
    words.expectEnd();
    require(name, "DEALLOCATE PREPARE");
    statements.remove(name);
  }

  void clear() {
    statements.clear();
  }
}
