package io.polarj.sql.value.type;

import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.geometry.GeometryType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.type.SqlTypeName;

/** MySQL's type rules for expressions, and the mapping between Calcite types and column types. */
public final class MySqlTypes {
  /** The column type of a boolean. BOOLEAN is recognized by identity with this instance. */
  public static final ColumnType TRUTH = integer(TypeKind.BIGINT, false, 1);

  public static final ColumnType BIGINT = integer(TypeKind.BIGINT, false, 20);
  public static final ColumnType UNSIGNED_BIGINT = integer(TypeKind.BIGINT, true, 20);
  public static final ColumnType INT = integer(TypeKind.INT, false, 11);
  public static final ColumnType DOUBLE = ColumnType.of(TypeKind.DOUBLE);
  public static final ColumnType DATE = ColumnType.of(TypeKind.DATE);
  public static final ColumnType NULL =
      ColumnType.of(TypeKind.BINARY).withCoercibility(Coercibility.IGNORABLE);

  /** The maximum number of digits after the decimal point. */
  public static final int MAX_SCALE = 30;

  private MySqlTypes() {}

  public static ColumnType integer(TypeKind kind, boolean unsigned, int width) {
    return new ColumnType(kind, unsigned, width, 0, Collation.BINARY, List.of());
  }

  public static ColumnType decimal(int precision, int scale) {
    int s = Math.min(MAX_SCALE, Math.max(0, scale));
    int p = Math.min(65, Math.max(Math.max(1, s), precision));
    return new ColumnType(TypeKind.DECIMAL, false, p, s, Collation.BINARY, List.of());
  }

  public static ColumnType temporal(TypeKind kind, int fractionDigits) {
    return new ColumnType(
        kind, false, 0, Math.min(6, Math.max(0, fractionDigits)), Collation.BINARY, List.of());
  }

  /** VARCHAR, or a TEXT type if the length exceeds VARCHAR's limit. */
  public static ColumnType string(long length, Collation collation) {
    if (collation == Collation.BINARY) {
      return binary(length);
    }
    if (length > 16383) {
      return new ColumnType(TypeKind.LONGTEXT, false, 0, 0, collation, List.of());
    }
    return new ColumnType(
        TypeKind.VARCHAR, false, (int) Math.max(0, length), 0, collation, List.of());
  }

  public static ColumnType binary(long length) {
    if (length > 65535) {
      return ColumnType.of(TypeKind.LONGBLOB);
    }
    return new ColumnType(
        TypeKind.VARBINARY, false, (int) Math.max(0, length), 0, Collation.BINARY, List.of());
  }

  /** Calcite's type for a column type. */
  public static RelDataType of(ColumnType type, boolean nullable) {
    return MySqlType.of(type, nullable);
  }

  /** The MySQL column type of any type that occurs in a bound tree. */
  public static ColumnType columnType(RelDataType type) {
    if (type instanceof MySqlType mine) {
      return mine.columnType();
    }
    return switch (type.getSqlTypeName()) {
      case BOOLEAN -> TRUTH;
      case TINYINT, SMALLINT, INTEGER -> INT;
      case BIGINT -> BIGINT;
      case UTINYINT, USMALLINT, UINTEGER, UBIGINT -> UNSIGNED_BIGINT;
      case DECIMAL -> decimal(type.getPrecision(), type.getScale());
      case FLOAT, REAL, DOUBLE -> DOUBLE;
      case DATE -> DATE;
      case TIME -> temporal(TypeKind.TIME, type.getPrecision());
      case TIMESTAMP -> temporal(TypeKind.DATETIME, type.getPrecision());
      case BINARY, VARBINARY -> binary(Math.max(0, type.getPrecision()));
      case NULL -> NULL;
      // A value of unknown type yields to the collation of any string.
      default -> Derivation.NUMERIC.string(Math.max(255, type.getPrecision()));
    };
  }

  /**
   * The type of a parameter, given its value's class. {@code Void} means NULL, and null means that
   * the type is not known yet.
   */
  public static ColumnType ofClass(Class<?> type) {
    if (type == Long.class) {
      return BIGINT;
    }
    if (type == BigDecimal.class) {
      return decimal(65, 30);
    }
    if (type == Double.class || type == Float.class) {
      return DOUBLE;
    }
    if (type == byte[].class) {
      return binary(65535);
    }
    if (type == LocalDate.class) {
      return DATE;
    }
    if (type == LocalDateTime.class) {
      return temporal(TypeKind.DATETIME, 6);
    }
    if (type == Duration.class) {
      return temporal(TypeKind.TIME, 6);
    }
    return string(255, Collation.UTF8MB4_0900_AI_CI);
  }

  /** The type of a literal's value; a null value has none. */
  public static RelDataType ofConstant(Object value, RelDataTypeFactory types) {
    return switch (value) {
      case null -> types.createSqlType(SqlTypeName.NULL);
      case Boolean bool -> MySqlType.truth(false);
      case Long number -> of(BIGINT, false);
      case BigDecimal number -> of(ofNumber(number), false);
      case Double number -> of(DOUBLE, false);
      case byte[] bytes -> of(binary(bytes.length), false);
      case String text ->
          of(string(text.codePointCount(0, text.length()), Collation.UTF8MB4_0900_AI_CI), false);
      default ->
          throw new IllegalArgumentException("unsupported literal class: " + value.getClass());
    };
  }

  /** Whether the number is an integer that fits BIGINT UNSIGNED but not BIGINT. */
  static boolean isUnsignedLiteral(BigDecimal number) {
    return number.scale() == 0
        && number.signum() > 0
        && number.toBigInteger().bitLength() == Long.SIZE;
  }

  /** A literal can have more digits than a column. */
  private static ColumnType ofNumber(BigDecimal number) {
    return isUnsignedLiteral(number)
        ? UNSIGNED_BIGINT
        : new ColumnType(
            TypeKind.DECIMAL,
            false,
            Math.max(number.precision(), number.scale() + 1),
            number.scale(),
            Collation.BINARY,
            List.of());
  }

  public static boolean hasDate(ColumnType type) {
    return isTemporal(type) && type.kind() != TypeKind.TIME;
  }

  /** The position of an ENUM value from 1, or the bits of a SET value. */
  public static long memberNumber(String value, ColumnType type) {
    if (type.kind() == TypeKind.ENUM) {
      return type.members().indexOf(value) + 1L;
    }
    long bits = 0;
    for (String name : value.isEmpty() ? new String[0] : value.split(",", -1)) {
      bits |= 1L << type.members().indexOf(name);
    }
    return bits;
  }

  public static boolean isString(ColumnType type) {
    return isText(type.kind()) || type.kind() == TypeKind.JSON || isBinary(type);
  }

  /** Whether a column of this kind has a character set. */
  public static boolean isText(TypeKind kind) {
    return switch (kind) {
      case CHAR, VARCHAR, TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT, ENUM, SET -> true;
      default -> false;
    };
  }

  /** Applies a collation to a type that has one. The binary collation turns text into bytes. */
  public static ColumnType collated(ColumnType type, Collation collation) {
    if (!isText(type.kind())) {
      return type;
    }
    TypeKind kind = collation == Collation.BINARY ? bytes(type.kind()) : type.kind();
    return new ColumnType(kind, false, type.length(), 0, collation, type.members());
  }

  private static TypeKind bytes(TypeKind text) {
    return switch (text) {
      case CHAR -> TypeKind.BINARY;
      case VARCHAR -> TypeKind.VARBINARY;
      case TINYTEXT -> TypeKind.TINYBLOB;
      case TEXT -> TypeKind.BLOB;
      case MEDIUMTEXT -> TypeKind.MEDIUMBLOB;
      case LONGTEXT -> TypeKind.LONGBLOB;
      default -> text;
    };
  }

  public static boolean isBinary(ColumnType type) {
    return switch (type.kind()) {
      case BINARY, VARBINARY, TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB, GEOMETRY, VECTOR -> true;
      default -> false;
    };
  }

  public static boolean isInteger(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, BIT, YEAR -> true;
      default -> false;
    };
  }

  public static boolean isNumeric(ColumnType type) {
    return isInteger(type)
        || type.kind() == TypeKind.DECIMAL
        || type.kind() == TypeKind.FLOAT
        || type.kind() == TypeKind.DOUBLE;
  }

  public static boolean isTemporal(ColumnType type) {
    return switch (type.kind()) {
      case DATE, TIME, DATETIME, TIMESTAMP -> true;
      default -> false;
    };
  }

  /** Whether a column holds all 64 bits of a Long as an unsigned number. */
  public static boolean isUnsigned64(ColumnType type) {
    return type.kind() == TypeKind.BIT || (type.kind() == TypeKind.BIGINT && type.unsigned());
  }

  /** Whether there is no type: the NULL literal, or a parameter of unknown type. */
  public static boolean isNull(RelDataType type) {
    return type.getSqlTypeName() == SqlTypeName.NULL || type.getSqlTypeName() == SqlTypeName.ANY;
  }

  /** The maximum length of a value as a string, in characters, or in bytes for binary types. */
  public static int length(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT -> 4;
      case SMALLINT -> 6;
      case MEDIUMINT -> 9;
      case INT -> 11;
      case BIGINT, BIT -> 20;
      case YEAR -> 4;
      case FLOAT -> 12;
      case DOUBLE -> 22;
      case DECIMAL -> type.length() + 2;
      case DATE -> 10;
      case TIME -> type.scale() == 0 ? 10 : 11 + type.scale();
      case DATETIME, TIMESTAMP -> type.scale() == 0 ? 19 : 20 + type.scale();
      case CHAR, VARCHAR, BINARY, VARBINARY, VECTOR -> type.length();
      case TINYTEXT, TINYBLOB -> 255;
      case TEXT, BLOB -> 65535;
      case MEDIUMTEXT, MEDIUMBLOB -> 16777215;
      case LONGTEXT, LONGBLOB, JSON, GEOMETRY -> Integer.MAX_VALUE;
      case ENUM -> type.members().stream().mapToInt(String::length).max().orElse(0);
      case SET -> type.members().stream().mapToInt(m -> m.length() + 1).sum();
    };
  }

  /** The common supertype, for UNION, CASE, IF and COALESCE. */
  public static RelDataType union(List<RelDataType> types) {
    ColumnType result = null;
    boolean nullable = false;
    for (RelDataType type : types) {
      nullable |= type.isNullable();
      if (isNull(type)) {
        nullable = true;
      } else {
        result = result == null ? columnType(type) : union(result, columnType(type));
      }
    }
    return of(result == null ? NULL : result, nullable);
  }

  public static ColumnType union(ColumnType a, ColumnType b) {
    if (a.equals(b)) {
      return a == TRUTH ? b : a;
    }
    if (a.kind() == TypeKind.GEOMETRY && b.kind() == TypeKind.GEOMETRY) {
      return GeometryType.GEOMETRY.columnType();
    }
    if (a.kind() == TypeKind.VECTOR && b.kind() == TypeKind.VECTOR) {
      return a.length() < b.length() ? b : a;
    }
    if (isNumeric(a) && isNumeric(b)) {
      return numericUnion(a, b);
    }
    if (isTemporal(a) && isTemporal(b)) {
      int scale = Math.max(a.scale(), b.scale());
      return a.kind() == b.kind() ? temporal(a.kind(), scale) : temporal(TypeKind.DATETIME, scale);
    }
    Derivation derivation = Derivation.combine(List.of(a, b), "UNION");
    return derivation.string(Math.max(derivation.lengthOf(a), derivation.lengthOf(b)));
  }

  /** The type of a set operation's column. An input that is always NULL does not affect it. */
  public static RelDataType ofSetOperation(List<RelDataType> inputs) {
    RelDataType common = union(inputs);
    ColumnType type = columnType(common);
    return (type.members().isEmpty() && !type.zerofill())
            || inputs.stream().filter(input -> !isNull(input)).count() < 2
        ? common
        : of(plain(type), common.isNullable());
  }

  /** The type without ZEROFILL, and as text if it is an ENUM or SET. */
  public static ColumnType plain(ColumnType type) {
    return type.members().isEmpty()
        ? NumericTypes.withoutZerofill(type)
        : string(length(type), type.collation());
  }

  private static ColumnType numericUnion(ColumnType a, ColumnType b) {
    boolean approximate =
        a.kind() == TypeKind.DOUBLE
            || b.kind() == TypeKind.DOUBLE
            || a.kind() == TypeKind.FLOAT
            || b.kind() == TypeKind.FLOAT;
    if (approximate) {
      boolean single =
          Stream.of(a, b)
                  .map(ColumnType::kind)
                  .noneMatch(
                      Set.of(TypeKind.DOUBLE, TypeKind.DECIMAL, TypeKind.INT, TypeKind.BIT)
                          ::contains)
              && a.kind() != TypeKind.BIGINT;
      return NumericTypes.approximate(
          single ? TypeKind.FLOAT : TypeKind.DOUBLE,
          Math.max(NumericTypes.scale(a), NumericTypes.scale(b)));
    }
    if (a.kind() == TypeKind.DECIMAL || b.kind() == TypeKind.DECIMAL) {
      int scale = Math.max(scale(a), scale(b));
      return decimal(Math.max(digits(a) - scale(a), digits(b) - scale(b)) + scale, scale);
    }
    boolean unsigned = a.unsigned() && b.unsigned();
    if (!unsigned && (isUnsigned64(a) || isUnsigned64(b))) {
      return decimal(20, 0);
    }
    boolean mixed = a.unsigned() != b.unsigned();
    TypeKind kind = a.kind().ordinal() > b.kind().ordinal() ? a.kind() : b.kind();
    if (mixed || kind == TypeKind.BIT || kind == TypeKind.YEAR) {
      kind = TypeKind.BIGINT;
    }
    return integer(kind, unsigned, Math.max(a.length(), b.length()));
  }

  /** The total number of digits before and after the decimal point. */
  public static int digits(ColumnType type) {
    return switch (type.kind()) {
      case DECIMAL -> type.length();
      case TINYINT -> 3;
      case SMALLINT -> 5;
      case MEDIUMINT -> 8;
      case INT -> 10;
      case YEAR -> 4;
      case BIT -> type.length() * 3 / 10 + 1;
      case BIGINT -> type == TRUTH ? 1 : type.unsigned() ? 20 : 19;
      default -> 20;
    };
  }

  public static int scale(ColumnType type) {
    return type.kind() == TypeKind.DECIMAL ? type.scale() : 0;
  }

  /** The collation in which two strings compare. */
  public static Collation collation(ColumnType a, ColumnType b) {
    return Derivation.forComparison(List.of(a, b), "=");
  }

  /** Whether MySQL keeps the values outside the row. Such a column has no literal default there. */
  public static boolean isLarge(ColumnType type) {
    return switch (type.kind()) {
      case TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT, JSON -> true;
      case TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB, GEOMETRY, VECTOR -> true;
      default -> false;
    };
  }
}
