package io.polarj.sql.metadata.account;

import io.polarj.sql.lex.Identifiers;

/**
 * Something that privileges apply to. Unused parts are empty. Column and routine names are
 * case-insensitive and kept in lower case. In a grant at the database level, the schema is a LIKE
 * pattern.
 */
public record Resource(Level level, String schema, String name, String column) {
  public enum Level {
    GLOBAL,
    DATABASE,
    TABLE,
    COLUMN,
    PROCEDURE,
    FUNCTION
  }

  public static final Resource GLOBAL = new Resource(Level.GLOBAL, "", "", "");

  /** Any temporary table of the session, or a column of one. Using it needs no privilege. */
  public static final Resource TEMPORARY_TABLE = new Resource(Level.GLOBAL, "", "temporary", "");

  public Resource {
    column = fold(column);
    name = level == Level.PROCEDURE || level == Level.FUNCTION ? fold(name) : name;
  }

  /**
   * Maps exactly those names to one string that {@link String#equalsIgnoreCase} treats as equal.
   */
  private static String fold(String name) {
    StringBuilder folded = new StringBuilder();
    name.codePoints()
        .forEach(c -> folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(c))));
    return folded.toString();
  }

  public static Resource database(String schema) {
    return new Resource(Level.DATABASE, schema, "", "");
  }

  /** A table or view. */
  public static Resource table(String schema, String name) {
    return new Resource(Level.TABLE, schema, name, "");
  }

  public static Resource routine(boolean function, String schema, String name) {
    return new Resource(function ? Level.FUNCTION : Level.PROCEDURE, schema, name, "");
  }

  public Resource withColumn(String columnName) {
    return equals(TEMPORARY_TABLE) ? this : new Resource(Level.COLUMN, schema, name, columnName);
  }

  /** The table of a column; any other resource itself. */
  public Resource object() {
    return level == Level.COLUMN ? table(schema, name) : this;
  }

  /** Whether the other resource is this one or a part of it, comparing names literally. */
  boolean contains(Resource other) {
    return switch (level) {
      case GLOBAL -> true;
      case DATABASE -> schema.equals(other.schema);
      case TABLE -> equals(other.object());
      case COLUMN, PROCEDURE, FUNCTION -> equals(other);
    };
  }

  /** The ON clause of GRANT. */
  String toSql() {
    String qualified = Identifiers.quote(schema) + "." + Identifiers.quote(name);
    return switch (level) {
      case GLOBAL -> "*.*";
      case DATABASE -> Identifiers.quote(schema) + ".*";
      case TABLE, COLUMN -> qualified;
      case PROCEDURE, FUNCTION -> level + " " + qualified;
    };
  }
}
