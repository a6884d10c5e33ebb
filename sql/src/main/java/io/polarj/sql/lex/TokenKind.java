package io.polarj.sql.lex;

/** The lexical category of a token. */
public enum TokenKind {
  WORD,
  QUOTED_IDENTIFIER,
  STRING,
  INTEGER,
  DECIMAL,
  DOUBLE,
  BYTES,
  PARAMETER,
  USER_VARIABLE,
  SYSTEM_VARIABLE,
  OPERATOR,
  END
}
