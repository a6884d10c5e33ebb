package io.polarj.sql.parse.ast;

import io.polarj.engine.schema.CharacterSet;
import java.util.List;

/**
 * LOAD DATA.
 *
 * @param charset the file's encoding, or null for character_set_database
 * @param fields the destination of each field; empty for all columns in order
 * @param insert stands for the statement during binding. Its columns are those of {@code fields}
 *     followed by the other assigned ones, and its ON DUPLICATE KEY UPDATE list is the SET list.
 */
public record LoadData(
    String file,
    boolean local,
    CharacterSet charset,
    Format format,
    long ignoredLines,
    List<Field> fields,
    MySqlInsert insert)
    implements Statement.Command {
  /** A column or a user variable. */
  public record Field(String name, boolean variable) {}

  /** The FIELDS and LINES clauses. Each character of these strings stands for one byte. */
  public record Format(
      String fieldEnd, String quote, String escape, String lineStart, String lineEnd) {}
}
