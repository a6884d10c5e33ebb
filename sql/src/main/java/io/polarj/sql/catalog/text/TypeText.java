package io.polarj.sql.catalog.text;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.VectorType;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats column types as MySQL 8 does. Integers have no display width, except tinyint(1). */
public final class TypeText {
  private TypeText() {}

  /** DATA_TYPE of information_schema.COLUMNS: the bare name. */
  public static String name(ColumnType type) {
    String name =
        type.kind() == TypeKind.GEOMETRY ? GeometryType.of(type).name() : type.kind().name();
    return name.toLowerCase(Locale.ROOT);
  }

  /** COLUMN_TYPE: the name with length, scale, members and unsigned. */
  public static String full(ColumnType type) {
    String name = name(type);
    if (type.zerofill() && MySqlTypes.isInteger(type)) {
      return name + "(" + type.length() + ") unsigned zerofill";
    }
    String text =
        switch (type.kind()) {
          case TINYINT -> type.length() == 1 && !type.unsigned() ? "tinyint(1)" : name;
          case DECIMAL, FLOAT, DOUBLE ->
              type.length() == 0 ? name : name + "(" + type.length() + "," + type.scale() + ")";
          case BIT, CHAR, VARCHAR, BINARY, VARBINARY -> name + "(" + type.length() + ")";
          case VECTOR -> name + "(" + VectorType.dimensions(type) + ")";
          case TIME, DATETIME, TIMESTAMP ->
              type.scale() > 0 ? name + "(" + type.scale() + ")" : name;
          case ENUM, SET ->
              type.members().stream()
                  .map(TypeText::quote)
                  .collect(Collectors.joining(",", name + "(", ")"));
          default -> name;
        };
    return text + (type.unsigned() ? " unsigned" : "") + (type.zerofill() ? " zerofill" : "");
  }

  /** Quotes the text as a string literal. */
  public static String quote(String text) {
    return "'"
        + text.replace("\\", "\\\\")
            .replace("'", "''")
            .replace("\0", "\\0")
            .replace("\n", "\\n")
            .replace("\r", "\\r")
        + "'";
  }
}
