package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.Token;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.parse.ast.StatementHints;
import io.polarj.sql.value.temporal.TemporalParser;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The checks that apply when a client sends a statement, but not when stored text is parsed. */
@NullMarked
public final class ClientSyntax {
  private ClientSyntax() {}

  /** Takes a statement that has been parsed. Returns its warnings, or throws a syntax error. */
  public static List<StatementHints.Warning> check(String sql, ParserOptions options) {
    return check(sql, Lexer.tokens(sql, options.lexer(), options.step()), options);
  }

  static List<StatementHints.Warning> check(String sql, List<Token> tokens, ParserOptions options) {
    CallSyntax.check(sql, tokens);
    for (int i = 1; i < tokens.size(); i++) {
      if (tokens.get(i).value() instanceof String text
          && (tokens.get(i - 1).is("DATE") || tokens.get(i - 1).is("TIMESTAMP"))
          && !(i > 1
              && (tokens.get(i - 2).is("OF")
                  || tokens.get(i - 2).is("TO")
                  || tokens.get(i - 2).isOperator(".")))) {
        checkDate(tokens.get(i - 1).is("DATE") ? "DATE" : "DATETIME", text, options.modes());
      }
    }
    return DeprecatedSyntax.find(sql, tokens, options.modes());
  }

  /** A stored literal was valid under its author's sql_mode, so the parser accepts zero parts. */
  private static void checkDate(String type, String text, SqlModes modes) {
    TemporalParser.ParsedDate date = TemporalParser.date(text);
    if (date != null
        && date.fields().hasZeroPart()
        && modes.has(date.fields().isZeroDate() ? SqlMode.NO_ZERO_DATE : SqlMode.NO_ZERO_IN_DATE)) {
      throw SqlError.WRONG_TEMPORAL_VALUE.with(type, text);
    }
  }
}
