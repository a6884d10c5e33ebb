package io.polarj.sql.value.type;

import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.geometry.GeometryType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A type as written in a column definition or a CAST: its upper-case name and its parenthesized
 * arguments. {@code size} and {@code scale} are -1 if omitted. Immutable.
 */
public record WrittenType(String name, int size, int scale, List<String> members) {
  /** The maximum number of words in a type name. */
  public static final int MAX_WORDS = 3;

  /** CHAR without a length. In a CAST, it takes the length of the value. */
  public static final WrittenType CHARACTERS = new WrittenType("CHAR", -1, -1, List.of());

  private static final int NONE = -1;
  private static final int MAX_CHAR = 255;

  private static final int MAX_VARBINARY = 65535;

  /**
   * {@code sizes} is the maximum number of arguments, and {@code defaultSize} the first one's
   * default.
   */
  private record Form(TypeKind kind, int sizes, int defaultSize) {}

  private static final Map<String, Form> FORMS = new HashMap<>();

  static {
    put(TypeKind.TINYINT, 0, 1, "BOOL", "BOOLEAN");
    put(TypeKind.TINYINT, 1, 4, "TINYINT", "INT1");
    put(TypeKind.SMALLINT, 1, 6, "SMALLINT", "INT2");
    put(TypeKind.MEDIUMINT, 1, 9, "MEDIUMINT", "INT3", "MIDDLEINT");
    put(TypeKind.INT, 1, 11, "INT", "INTEGER", "INT4");
    put(TypeKind.BIGINT, 1, 20, "BIGINT", "INT8");
    put(TypeKind.BIGINT, 0, 20, "SERIAL");
    put(TypeKind.DECIMAL, 2, 10, "DECIMAL", "DEC", "NUMERIC", "FIXED");
    put(TypeKind.FLOAT, 2, 0, "FLOAT", "FLOAT4");
    put(TypeKind.DOUBLE, 2, 0, "DOUBLE", "DOUBLE PRECISION", "REAL", "FLOAT8", "FLOAT8 PRECISION");
    put(TypeKind.BIT, 1, 1, "BIT");
    put(TypeKind.YEAR, 1, 4, "YEAR", "SQL_TSI_YEAR");
    put(TypeKind.DATE, 0, 0, "DATE");
    put(TypeKind.TIME, 1, 0, "TIME");
    put(TypeKind.DATETIME, 1, 0, "DATETIME");
    put(TypeKind.TIMESTAMP, 1, 0, "TIMESTAMP");
    put(TypeKind.JSON, 0, 0, "JSON");
    put(TypeKind.CHAR, 1, 1, "CHAR", "CHARACTER", "NCHAR", "NATIONAL CHAR", "NATIONAL CHARACTER");
    put(TypeKind.VARCHAR, 1, NONE, "VARCHAR", "VARCHARACTER", "CHAR VARYING", "CHARACTER VARYING");
    put(TypeKind.VARCHAR, 1, NONE, "NVARCHAR", "NCHAR VARYING", "NATIONAL VARCHAR");
    put(TypeKind.VARCHAR, 1, NONE, "NATIONAL CHAR VARYING", "NATIONAL CHARACTER VARYING");
    put(TypeKind.VARCHAR, 1, NONE, "NCHAR VARCHAR", "NCHAR VARCHARACTER", "NATIONAL VARCHARACTER");
    put(TypeKind.TINYTEXT, 0, 0, "TINYTEXT");
    put(TypeKind.TEXT, 1, 0, "TEXT");
    put(TypeKind.MEDIUMTEXT, 0, 0, "MEDIUMTEXT", "LONG", "LONG VARCHAR", "LONG VARCHARACTER");
    put(TypeKind.MEDIUMTEXT, 0, 0, "LONG CHAR VARYING", "LONG CHARACTER VARYING");
    put(TypeKind.LONGTEXT, 0, 0, "LONGTEXT");
    put(TypeKind.BINARY, 1, 1, "BINARY", "CHAR BYTE");
    put(TypeKind.VARBINARY, 1, NONE, "VARBINARY");
    put(TypeKind.TINYBLOB, 0, 0, "TINYBLOB");
    put(TypeKind.BLOB, 1, 0, "BLOB");
    put(TypeKind.MEDIUMBLOB, 0, 0, "MEDIUMBLOB", "LONG VARBINARY");
    put(TypeKind.LONGBLOB, 0, 0, "LONGBLOB");
    put(TypeKind.VECTOR, 1, VectorType.DEFAULT_DIMENSIONS, "VECTOR");
    put(TypeKind.ENUM, 1, 0, "ENUM");
    put(TypeKind.SET, 1, 0, "SET");
    put(
        TypeKind.GEOMETRY,
        0,
        0,
        "GEOMETRY",
        "POINT",
        "LINESTRING",
        "POLYGON",
        "GEOMETRYCOLLECTION");
    put(TypeKind.GEOMETRY, 0, 0, "MULTIPOINT", "MULTILINESTRING", "MULTIPOLYGON", "GEOMCOLLECTION");
  }

  private static void put(TypeKind kind, int sizes, int defaultSize, String... names) {
    for (String name : names) {
      FORMS.put(name, new Form(kind, sizes, defaultSize));
    }
  }

  public static boolean exists(String name) {
    return FORMS.containsKey(name);
  }

  public static int sizes(String name) {
    return FORMS.get(name).sizes();
  }

  public static TypeKind kind(String name) {
    return FORMS.get(name).kind();
  }

  public static boolean isNational(String name) {
    return name.matches("(NCHAR|NVARCHAR|NATIONAL).*");
  }

  private static boolean hasMembers(String name) {
    return name.equals("ENUM") || name.equals("SET");
  }

  /** Whether all required arguments are present. */
  public boolean isComplete() {
    return (size >= 0 || FORMS.get(name).defaultSize() != NONE)
        && hasMembers(name) != members.isEmpty();
  }

  /** The character set of NCHAR and its relatives, else null. */
  public String impliedCharset() {
    return isNational(name) ? "utf8mb3" : null;
  }

  /**
   * The type of a column of that name. TEXT(n) and BLOB(n) keep n until the character set is known.
   */
  public ColumnType column(String column) {
    TypeKind kind = FORMS.get(name).kind();
    return switch (kind) {
      case GEOMETRY -> GeometryType.named(name).columnType();
      case VECTOR -> VectorType.ofColumn(column, length());
      case DECIMAL -> decimal(column);
      case FLOAT, DOUBLE -> approximate(kind, column);
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT -> displayed(kind, MAX_CHAR, column);
      case BIT -> displayed(kind, Long.SIZE, column);
      case TIME, DATETIME, TIMESTAMP -> temporal(kind, column);
      case YEAR -> type(kind, 4);
      case CHAR, BINARY -> limited(kind, MAX_CHAR, column);

      case VARBINARY -> limited(kind, MAX_VARBINARY, column);

      default -> type(kind, length());
    };
  }

  /**
   * Returns the target type of a CAST, or null if the cast does not exist. {@code charset} may be
   * null. A string type without a length gets -1, which means the length of the value.
   */
  public ColumnType cast(String charset) {
    TypeKind kind = FORMS.get(name).kind();
    return switch (kind) {
      case CHAR, VARCHAR -> stringCast(charset == null ? impliedCharset() : charset);
      case BINARY -> type(size > 0 ? TypeKind.BINARY : TypeKind.VARBINARY, size);
      case DATETIME, TIMESTAMP -> temporal(TypeKind.DATETIME, "");
      case DATE, TIME, YEAR, DECIMAL, DOUBLE, FLOAT, JSON -> column("");
      case GEOMETRY -> name.equals("GEOMETRY") ? null : column("");
      default -> null;
    };
  }

  /** Without a character set the result takes the connection's, as the text of a number does. */
  private ColumnType stringCast(String charset) {
    ColumnType type = type(TypeKind.VARCHAR, size);
    return charset == null
        ? type.withCoercibility(Coercibility.NUMERIC)
        : MySqlTypes.collated(type, Collations.ofCharset(charset));
  }

  private int length() {
    return size < 0 ? FORMS.get(name).defaultSize() : size;
  }

  private ColumnType type(TypeKind kind, int length) {
    Collation collation =
        kind == TypeKind.JSON
            ? Collation.UTF8MB4_BIN
            : MySqlTypes.isText(kind) ? Collation.UTF8MB4_0900_AI_CI : Collation.BINARY;
    return new ColumnType(kind, false, length, 0, collation, members);
  }

  private ColumnType limited(TypeKind kind, int max, String column) {
    if (size > max) {
      throw SqlError.TOO_BIG_FIELDLENGTH.with(column, max);
    }
    return type(kind, length());
  }

  private ColumnType displayed(TypeKind kind, int maxWidth, String column) {
    if (size > maxWidth) {
      throw SqlError.TOO_BIG_DISPLAYWIDTH.with(column, maxWidth);
    }
    return type(kind, length());
  }

  private ColumnType approximate(TypeKind kind, String column) {
    if (scale < 0) {
      return ColumnType.of(size > 24 ? TypeKind.DOUBLE : kind);
    }
    if (scale > MySqlTypes.MAX_SCALE) {
      throw SqlError.TOO_BIG_SCALE.with(scale, column, MySqlTypes.MAX_SCALE);
    }
    if (scale > size) {
      throw SqlError.M_BIGGER_THAN_D.with(column);
    }
    return new ColumnType(
        kind,
        false,
        displayed(kind, MAX_CHAR, column).length(),
        scale,
        Collation.BINARY,
        List.of());
  }

  private ColumnType temporal(TypeKind kind, String column) {
    if (size > 6) {
      throw SqlError.TOO_BIG_PRECISION.with(size, column, 6);
    }
    return MySqlTypes.temporal(kind, size);
  }

  private ColumnType decimal(String column) {
    if (size > 65) {
      throw SqlError.TOO_BIG_PRECISION.with(size, column, 65);
    }
    if (scale > 30) {
      throw SqlError.TOO_BIG_SCALE.with(scale, column, 30);
    }
    int digits = size <= 0 ? 10 : size;
    if (scale > digits) {
      throw SqlError.M_BIGGER_THAN_D.with(column);
    }
    return MySqlTypes.decimal(digits, scale);
  }
}
