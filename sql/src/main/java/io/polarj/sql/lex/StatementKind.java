package io.polarj.sql.lex;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The kind of a statement by its first word. WITH counts as SELECT even before UPDATE or DELETE, so
 * only the plan can tell whether a statement writes.
 */
public enum StatementKind {
  EMPTY,
  SELECT,
  INSERT,
  REPLACE,
  UPDATE,
  DELETE,
  CREATE,
  DROP,
  ALTER,
  TRUNCATE,
  RENAME,
  EXPLAIN,
  SHOW,
  SET,
  USE,
  BEGIN,
  START,
  COMMIT,
  ROLLBACK,
  SAVEPOINT,
  RELEASE,
  KILL,
  LOCK,
  UNLOCK,
  ANALYZE,
  CHECK,
  CHECKSUM,
  OPTIMIZE,
  REPAIR,
  FLUSH,
  RESET,
  PREPARE,
  EXECUTE,
  DEALLOCATE,
  CALL,
  GET,
  DO,
  GRANT,
  REVOKE,
  LOAD,
  HANDLER,
  XA,
  HELP,
  CHANGE,
  STOP,
  OTHER;

  private static final Map<String, StatementKind> BY_WORD = new HashMap<>();

  static {
    for (StatementKind kind : values()) {
      BY_WORD.put(kind.name(), kind);
    }
    BY_WORD.put("WITH", SELECT);
    BY_WORD.put("VALUES", SELECT);
    BY_WORD.put("TABLE", SELECT);
    BY_WORD.put("(", SELECT);
    BY_WORD.put("DESCRIBE", EXPLAIN);
    BY_WORD.put("DESC", EXPLAIN);
    BY_WORD.put("EMPTY", OTHER);
    BY_WORD.put("OTHER", OTHER);
  }

  /** Classifies a statement by its first token. */
  public static StatementKind of(String sql, LexerOptions options) {
    Lexer lexer = new Lexer(sql, options);
    try {
      lexer.advance();
    } catch (UnterminatedException e) {
      return OTHER;
    }
    return of(lexer, sql);
  }

  static StatementKind of(Lexer lexer, String sql) {
    return switch (lexer.kind()) {
      case END -> EMPTY;
      case WORD, OPERATOR ->
          lexer.operator().equals(";")
              ? EMPTY
              : BY_WORD.getOrDefault(
                  sql.substring(lexer.start(), lexer.end()).toUpperCase(Locale.ROOT), OTHER);
      default -> OTHER;
    };
  }

  /** The text from the first keyword of a query or DML statement on, as after EXPLAIN. */
  public static String plannedPart(String sql, LexerOptions options) {
    Lexer lexer = new Lexer(sql, options);
    do {
      lexer.advance();
    } while (lexer.kind() != TokenKind.END && !of(lexer, sql).planned());
    return sql.substring(lexer.start());
  }

  /** Whether it is a query or DML, whose plan can be cached. */
  public boolean planned() {
    return this == SELECT || this == INSERT || this == REPLACE || this == UPDATE || this == DELETE;
  }
}
