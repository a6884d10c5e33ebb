package io.polarj.sql.lex;

import io.polarj.sql.value.charset.ConnectionCharsets;

/** The session settings that affect tokens. */
public record LexerOptions(
    boolean ansiQuotes, boolean noBackslashEscapes, ConnectionCharsets charsets) {
  public static final LexerOptions DEFAULT =
      new LexerOptions(false, false, ConnectionCharsets.UTF8);
}
