package io.polarj.sql.catalog.text;

import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * How SHOW statements write names for a session, by ANSI_QUOTES and sql_quote_show_create. Drivers
 * parse these statements, and look for the quotes of their own mode.
 */
@NullMarked
public record NameQuoting(String quote, boolean always) {
  /** The form of stored text, which reads the same in every mode. */
  public static final NameQuoting BACKTICKS = new NameQuoting("`", true);

  private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_$]*");

  public static NameQuoting of(Session session) {
    return of(
        session.sqlMode(SqlMode.ANSI_QUOTES), session.variable(Variables.SQL_QUOTE_SHOW_CREATE));
  }

  static NameQuoting of(boolean ansiQuotes, boolean always) {
    return new NameQuoting(ansiQuotes ? "\"" : "`", always);
  }

  public String name(String name) {
    boolean bare =
        !always
            && PLAIN_NAME.matcher(name).matches()
            && Lexer.tokens(name, LexerOptions.DEFAULT).getFirst().isName();
    return bare ? name : quote + name.replace(quote, quote + quote) + quote;
  }

  /** Rewrites text that the server has printed, with names in backticks and strings in '. */
  public String requote(String sql) {
    if (equals(BACKTICKS)) {
      return sql;
    }
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < sql.length(); at++) {
      char first = sql.charAt(at);
      int end =
          first == '`' || first == '\'' ? Lexer.closingQuote(sql, at + 1, first, first != '`') : -1;
      if (end < 0) {
        text.append(first);
      } else {
        text.append(
            first == '`'
                ? name(sql.substring(at + 1, end).replace("``", "`"))
                : sql.substring(at, end + 1));
        at = end;
      }
    }
    return text.toString();
  }
}
