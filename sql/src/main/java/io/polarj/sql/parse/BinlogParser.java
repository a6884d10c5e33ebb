package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.parse.ast.BinlogCommand;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.Statement;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Parses the statements about the binary log, after their first word. */
final class BinlogParser {
  private final TokenCursor tokens;

  BinlogParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /** Returns null, and consumes nothing, for any other statement. */
  Supplier<Statement.Command> production(String first) {
    return switch (first) {
      case "SHOW" -> show();
      case "PURGE" -> this::purge;
      case "RESET" -> accept("BINARY LOGS AND GTIDS", "MASTER") ? this::reset : null;

      default -> null;
    };
  }

  private boolean accept(String... spellings) {
    return Stream.of(spellings).anyMatch(words -> tokens.acceptAll(words.split(" ")));
  }

  private Supplier<Statement.Command> show() {
    if (accept("BINARY LOG STATUS", "MASTER STATUS")) {
      return BinlogCommand.ShowStatus::new;
    }
    if (accept("BINARY LOGS", "MASTER LOGS")) {
      return BinlogCommand.ShowFiles::new;
    }
    return accept("BINLOG EVENTS") ? this::showEvents : null;
  }

  private BinlogCommand showEvents() {
    String file = tokens.accept("IN") ? tokens.nameOrString() : null;
    long position = tokens.accept("FROM") ? tokens.number() : 0;
    if (!tokens.accept("LIMIT")) {
      return new BinlogCommand.ShowEvents(file, position, null, null);
    }
    Expression first = count();
    return tokens.acceptSymbol(",")
        ? new BinlogCommand.ShowEvents(file, position, first, count())
        : new BinlogCommand.ShowEvents(
            file, position, tokens.accept("OFFSET") ? count() : null, first);
  }

  /** A number or a placeholder. */
  private Expression count() {
    int start = tokens.mark();
    if (tokens.peek().kind() == TokenKind.PARAMETER) {
      tokens.next();
    } else {
      tokens.number();
    }
    return tokens.located(MySqlParser.parseValue(tokens.textFrom(start), tokens.options()), start);
  }

  private BinlogCommand purge() {
    if (!accept("BINARY LOGS", "MASTER LOGS")) {
      throw tokens.syntaxError();
    }
    if (tokens.accept("TO")) {
      return new BinlogCommand.PurgeTo(tokens.nameOrString());
    }
    tokens.expect("BEFORE");
    int start = tokens.mark();
    String seconds = "UNIX_TIMESTAMP(" + tokens.expressionText() + ")";
    return new BinlogCommand.PurgeBefore(
        tokens.located(MySqlParser.parseValue(seconds, tokens.options()), start));
  }

  private BinlogCommand reset() {
    if (tokens.peek().is("TO")) {
      throw SqlError.NOT_SUPPORTED_YET.with("RESET BINARY LOGS AND GTIDS TO");
    }
    return new BinlogCommand.Reset();
  }
}
