package io.polarj.sql.lex;

import org.jspecify.annotations.NullMarked;

/** Writes names so that the {@link Lexer} reads them back in every SQL mode. */
@NullMarked
public final class Identifiers {
  private Identifiers() {}

  public static String quote(String name) {
    return "`" + name.replace("`", "``") + "`";
  }
}
