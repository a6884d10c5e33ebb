package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.parse.ast.SqlOption;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import java.util.List;
import java.util.stream.Stream;

/** Parses SHOW and DESCRIBE, after their first word. */
final class ShowParser {
  private ShowParser() {}

  static Statement.Command show(TokenCursor tokens) {
    if (Stream.of("COUNT", "WARNINGS", "ERRORS").anyMatch(tokens.peek()::is)) {
      return diagnostics(tokens);
    }
    tokens.acceptOption(SqlOption.SHOW_EXTENDED, "EXTENDED");
    boolean full = tokens.accept("FULL");
    Show.Kind kind = kind(tokens);
    TableName target =
        switch (kind.operand()) {
          case NONE, FILTER -> new TableName(null, null);
          case SCHEMA -> new TableName(tokens.name(), null);
          case OBJECT -> tokens.tableName();
          case FROM_SCHEMA -> new TableName(acceptFrom(tokens) ? tokens.name() : null, null);
          case FROM_TABLE -> fromTable(tokens);
        };
    boolean filtered = kind.filtered();
    String like = filtered && tokens.accept("LIKE") ? tokens.nameOrString() : null;
    Expression where =
        filtered && like == null && tokens.accept("WHERE") ? tokens.expression() : null;
    return new Show(kind, full, target.schema(), target.name(), like, where);
  }

  static Show describe(TokenCursor tokens) {
    tokens.accept("TABLE");
    TableName table = tokens.tableName();
    return new Show(
        Show.Kind.COLUMNS,
        false,
        table.schema(),
        table.name(),
        tokens.atEnd() ? null : tokens.nameOrString(),
        null);
  }

  private static Show.Kind kind(TokenCursor tokens) {
    for (Show.Kind kind : Show.Kind.values()) {
      for (String spelling : kind.spellings()) {
        if (tokens.acceptAll(spelling.split(" "))) {
          return kind;
        }
      }
    }
    throw tokens.accept("CREATE")
        ? SqlError.NOT_SUPPORTED_YET.with("SHOW CREATE " + tokens.peek().upper())
        : tokens.syntaxError();
  }

  private static boolean acceptFrom(TokenCursor tokens) {
    return tokens.accept("FROM") || tokens.accept("IN");
  }

  private static TableName fromTable(TokenCursor tokens) {
    if (!acceptFrom(tokens)) {
      throw tokens.syntaxError();
    }
    TableName table = tokens.tableName();
    return acceptFrom(tokens) ? new TableName(tokens.name(), table.name()) : table;
  }

  private static SessionCommand diagnostics(TokenCursor tokens) {
    boolean count = tokens.accept("COUNT");
    if (count) {
      List.of("(", "*", ")").forEach(tokens::expectSymbol);
    }
    boolean errors = tokens.accept("ERRORS");
    if (!errors) {
      tokens.expect("WARNINGS");
    }
    long offset = 0;
    long limit = Long.MAX_VALUE;
    if (!count && tokens.accept("LIMIT")) {
      limit = tokens.number();
      if (tokens.acceptSymbol(",")) {
        offset = limit;
        limit = tokens.number();
      }
    }
    return new SessionCommand.Diagnostics(errors, count, offset, limit);
  }
}
