package io.polarj.sql.parse;

import io.polarj.sql.charset.ConnectionCharsets;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.session.SessionContext;
import io.polarj.sql.variable.CharsetVariables;
import io.polarj.sql.variable.SqlMode;
import io.polarj.sql.variable.SqlModes;
import io.polarj.sql.variable.Variables;

/** The sql_mode and character sets under which a statement is parsed. */
public record ParserOptions(SqlModes modes, ConnectionCharsets charsets) {
  public static final ParserOptions DEFAULT =
      new ParserOptions(SqlModes.DEFAULT, ConnectionCharsets.UTF8);

  public static ParserOptions of(SessionContext session) {
    return new ParserOptions(
        session.variable(Variables.SQL_MODE),
        new ConnectionCharsets(
            session.variable(CharsetVariables.CHARACTER_SET_CLIENT),
            session.variable(CharsetVariables.CHARACTER_SET_CONNECTION)));
  }

  public LexerOptions lexer() {
    return new LexerOptions(
        modes.has(SqlMode.ANSI_QUOTES), modes.has(SqlMode.NO_BACKSLASH_ESCAPES), charsets);
  }
}
