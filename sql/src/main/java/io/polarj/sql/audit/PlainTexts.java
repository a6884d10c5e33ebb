package io.polarj.sql.audit;

import io.polarj.sql.lex.LexerOptions;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Remembers recent statement texts that have no secret, so that a prepared statement is searched
 * and quoted only once. Thread-safe: entries are immutable, and a lost update only causes a miss.
 */
@NullMarked
final class PlainTexts {
  private static final int SLOTS = 512;
  private static final int MAX_CACHED_LENGTH = 512;

  private record Entry(
      String sql, LexerOptions lexer, @Nullable String database, JsonLine.Members quoted) {}

  private static final @Nullable Entry[] RECENT = new Entry[SLOTS];

  private PlainTexts() {}

  /** The member {@code statement}, or null if the text is too long or may have a secret. */
  static JsonLine.@Nullable Members quoted(
      String sql, LexerOptions lexer, @Nullable String database) {
    if (sql.length() > MAX_CACHED_LENGTH) {
      return quote(sql, lexer, database);
    }
    int slot = Math.floorMod(sql.hashCode(), SLOTS);
    Entry known = RECENT[slot];
    if (known != null
        && known.sql.equals(sql)
        && known.lexer.equals(lexer)
        && Objects.equals(known.database, database)) {
      return known.quoted;
    }
    JsonLine.Members quoted = quote(sql, lexer, database);
    if (quoted != null) {
      RECENT[slot] = new Entry(sql, lexer, database, quoted);
    }
    return quoted;
  }

  private static JsonLine.@Nullable Members quote(
      String sql, LexerOptions lexer, @Nullable String database) {
    return sql.length() > Redaction.MAX_LENGTH || Secrets.mayOccurIn(sql, lexer, database)
        ? null
        : new JsonLine.Members(line -> line.put("statement", sql.strip()));
  }
}
