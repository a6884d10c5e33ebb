package io.polarj.sql.catalog.system;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.catalog.text.TableDescription;
import io.polarj.sql.catalog.text.TypeText;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The columns that describe a data type in COLUMNS, ROUTINES and PARAMETERS. */
final class TypeColumns {
  private static final int SCALE = 4;

  private TypeColumns() {}

  /** Builds a row in which each list is replaced by its elements. */
  static Object[] row(Object... parts) {
    return Stream.of(parts)
        .flatMap(part -> part instanceof List<?> list ? list.stream() : Stream.of(part))
        .toArray();
  }

  /** The values for a procedure, which has no type. */
  static List<Object> absent() {
    return Arrays.asList("", null, null, null, null, null, null, null, null);
  }

  static List<Object> values(ColumnType type) {
    boolean string = MySqlTypes.isString(type);
    CharacterSet charset = type.collation().characterSet();
    Long characters = null;
    Long octets = null;
    if (string && type.kind() != TypeKind.JSON && type.kind() != TypeKind.GEOMETRY) {
      long length = characters(type);
      characters = isText(type) ? length / charset.minBytes() : length;
      octets = isText(type) ? length : length * charset.maxBytes();
    }
    boolean temporal = MySqlTypes.isTemporal(type) && type.kind() != TypeKind.DATE;
    boolean scaled =
        precision(type) != null
            && type.kind() != TypeKind.BIT
            && (MySqlTypes.isInteger(type) || type.length() > 0);
    return Arrays.asList(
        TypeText.name(type),
        characters,
        octets,
        precision(type),
        scaled ? (Long) (long) type.scale() : null,
        temporal ? (Long) (long) type.scale() : null,
        MySqlTypes.isText(type.kind()) ? charset.sqlName() : null,
        TableDescription.collationName(type),
        TypeText.full(type));
  }

  /** For a routine's parameter or result, where every type with a precision has a scale. */
  static List<Object> ofRoutine(ColumnType type) {
    List<Object> values = values(type);
    if (precision(type) != null) {
      values.set(SCALE, (long) type.scale());
    }
    return values;
  }

  private static boolean isText(ColumnType type) {
    return switch (type.kind()) {
      case TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT -> true;
      default -> false;
    };
  }

  private static Long characters(ColumnType type) {
    return switch (type.kind()) {
      case LONGTEXT, LONGBLOB -> 4294967295L;
      case SET -> MySqlTypes.length(type) - 1L;
      default -> (long) MySqlTypes.length(type);
    };
  }

  private static Long precision(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT -> 3L;
      case SMALLINT -> 5L;
      case MEDIUMINT -> 7L;
      case INT -> 10L;
      case BIGINT -> type.unsigned() ? 20L : 19L;
      case DECIMAL, BIT -> (long) type.length();
      case FLOAT -> type.length() > 0 ? type.length() : 12L;
      case DOUBLE -> type.length() > 0 ? type.length() : 22L;
      default -> null;
    };
  }
}
