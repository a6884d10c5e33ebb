package io.polarj.sql.value.type;

import io.polarj.engine.schema.ColumnType;
import org.jspecify.annotations.NullMarked;

/**
 * The metadata of a result column. Absent names are empty. The low 16 bits of {@code flags} are the
 * protocol's, except those that follow from the type. The higher bits stay in the server.
 *
 * @param type the type of the values
 * @param reported the type that clients are told, and in which they receive the values
 */
@NullMarked
public record ResultColumn(
    String schema,
    String table,
    String originalTable,
    String name,
    String originalName,
    ColumnType type,
    ReportedType reported,
    int flags) {
  public static final int NOT_NULL = 1;
  public static final int PRIMARY_KEY = 2;
  public static final int UNIQUE_KEY = 4;
  public static final int MULTIPLE_KEY = 8;
  public static final int BLOB = 16;
  public static final int UNSIGNED = 32;
  public static final int ZEROFILL = 64;
  public static final int BINARY = 128;
  public static final int ENUM = 256;
  public static final int AUTO_INCREMENT = 512;
  public static final int TIMESTAMP = 1024;
  public static final int SET = 2048;
  public static final int NO_DEFAULT = 4096;
  public static final int ON_UPDATE_NOW = 8192;
  public static final int PART_OF_KEY = 16384;

  /** The values come straight from an expression, and not from a table's column. */
  public static final int EXPRESSION = 1 << 16;

  /** Clients see NOT_NULL, but a table or view that is defined from the column allows NULL. */
  public static final int NEVER_NULL = 1 << 17;

  /** An {@link #EXPRESSION} that keeps its type in a temporary table: MIN or MAX of a column. */
  public static final int KEEPS_TYPE = 1 << 18;

  /** A column that is reported as a table's column of its type. */
  public ResultColumn(
      String schema,
      String table,
      String originalTable,
      String name,
      String originalName,
      ColumnType type,
      int flags) {
    this(
        schema, table, originalTable, name, originalName, type, ReportedType.ofColumn(type), flags);
  }

  public ResultColumn withReported(ReportedType other) {
    return new ResultColumn(schema, table, originalTable, name, originalName, type, other, flags);
  }

  /** The reported type as the operand of an expression. */
  public ReportedType asOperand() {
    return (flags & EXPRESSION) == 0 ? reported.asOperand() : reported;
  }

  /** The reported type after the values have passed through a temporary table. */
  public ReportedType buffered() {
    if ((flags & EXPRESSION) == 0) {
      return reported.code() == ReportedType.Code.JSON ? reported.asStored() : reported;
    }
    return (flags & KEEPS_TYPE) != 0 && reported.isNumber() ? reported : reported.buffered();
  }

  public ResultColumn withFlags(int newFlags) {
    return new ResultColumn(
        schema, table, originalTable, name, originalName, type, reported, newFlags);
  }

  /** A computed column without a table. */
  public static ResultColumn of(String name, ColumnType type) {
    return new ResultColumn("", "", "", name, "", type, 0);
  }
}
