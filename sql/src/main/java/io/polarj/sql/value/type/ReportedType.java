package io.polarj.sql.value.type;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import org.jspecify.annotations.NullMarked;

/**
 * The type of a result column as clients see it. Drivers choose a value's class by these fields, so
 * they follow MySQL, whose lengths are estimates. No plan and no stored definition depends on them:
 * values are computed by their {@link ColumnType}, whose sizes are upper bounds.
 *
 * @param length bytes in the collation's character set for a string, bits for BIT, and otherwise
 *     characters, including a sign and a decimal point
 * @param decimals digits after the point, or {@link NumericTypes#FLOATING_SCALE} if they vary
 */
@NullMarked
public record ReportedType(
    Code code, long length, int decimals, boolean unsigned, Collation collation) {
  /** The types of the protocol. The integers are in ascending order of size. */
  public enum Code {
    TINYINT,
    SMALLINT,
    MEDIUMINT,
    INT,
    BIGINT,
    YEAR,
    BIT,
    DECIMAL,
    FLOAT,
    DOUBLE,
    DATE,
    TIME,
    DATETIME,
    TIMESTAMP,
    CHAR,
    VARCHAR,
    BLOB,
    MEDIUM_BLOB,
    LONG_BLOB,
    JSON,
    GEOMETRY,
    NULL
  }

  public static final long MAX_LENGTH = 0xffffffffL;
  public static final long MAX_BLOB_BYTES = 0xffff;
  public static final long MAX_MEDIUM_BLOB_BYTES = 0xffffff;

  public static final ReportedType NULL =
      new ReportedType(Code.NULL, 0, 0, false, Collation.BINARY);

  public ReportedType {
    length = Math.clamp(length, 0, MAX_LENGTH);
  }

  public static ReportedType number(Code code, long length, int decimals, boolean unsigned) {
    return new ReportedType(code, length, decimals, unsigned, Collation.BINARY);
  }

  public static ReportedType decimal(int precision, int scale, boolean unsigned) {
    return number(
        Code.DECIMAL, precision + (scale > 0 ? 1 : 0) + (unsigned ? 0 : 1), scale, unsigned);
  }

  public static ReportedType temporal(Code code, int decimals) {
    int whole = code == Code.DATE || code == Code.TIME ? 10 : 19;
    return code == Code.DATE || decimals == 0
        ? number(code, whole, 0, false)
        : number(code, whole + 1 + decimals, decimals, false);
  }

  /** A computed string, of the smallest type that holds its bytes. */
  public static ReportedType string(long characters, Collation collation) {
    long bytes = Math.min(characters, MAX_LENGTH) * collation.characterSet().maxBytes();
    Code code =
        bytes <= MAX_BLOB_BYTES
            ? Code.VARCHAR
            : bytes <= MAX_MEDIUM_BLOB_BYTES ? Code.MEDIUM_BLOB : Code.LONG_BLOB;
    return new ReportedType(code, bytes, NumericTypes.FLOATING_SCALE, false, collation);
  }

  /** A column of a table, or a variable of a stored program. */
  public static ReportedType ofColumn(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT ->
          number(Code.valueOf(type.kind().name()), displayWidth(type), 0, type.unsigned());
      case DECIMAL -> decimal(type.length(), type.scale(), type.unsigned());
      case FLOAT, DOUBLE ->
          number(
              type.kind() == TypeKind.FLOAT ? Code.FLOAT : Code.DOUBLE,
              type.length() > 0 ? type.length() : MySqlTypes.length(type),
              NumericTypes.scale(type),
              type.unsigned());
      case BIT -> number(Code.BIT, type.length(), 0, true);
      case YEAR -> number(Code.YEAR, 4, 0, true);
      case DATE, TIME, DATETIME, TIMESTAMP ->
          temporal(Code.valueOf(type.kind().name()), type.scale());
      case CHAR, BINARY -> stored(Code.CHAR, bytes(type.length(), type), type);
      case VARCHAR, VARBINARY -> stored(Code.VARCHAR, bytes(type.length(), type), type);
      case ENUM ->
          stored(
              Code.CHAR,
              bytes(type.members().stream().mapToLong(ReportedType::count).max().orElse(0), type),
              type);
      case SET ->
          stored(
              Code.CHAR,
              bytes(type.members().stream().mapToLong(m -> count(m) + 1).sum() - 1, type),
              type);
      case TINYTEXT, TINYBLOB, TEXT, BLOB, MEDIUMTEXT, MEDIUMBLOB ->
          stored(Code.BLOB, MySqlTypes.length(type), type);
      case LONGTEXT, LONGBLOB -> stored(Code.BLOB, MAX_LENGTH, type);
      case JSON -> stored(Code.JSON, MAX_LENGTH, type);
      case GEOMETRY -> stored(Code.GEOMETRY, MAX_LENGTH, type);
    };
  }

  /** An expression about which nothing is known but the type of its values. */
  public static ReportedType ofValues(ColumnType type) {
    if (type == MySqlTypes.NULL) {
      return NULL;
    }
    ReportedType column = ofColumn(type);
    return switch (type.kind()) {
      case MEDIUMTEXT, MEDIUMBLOB -> column.asOperand().with(Code.MEDIUM_BLOB);
      case LONGTEXT, LONGBLOB -> column.asOperand().with(Code.LONG_BLOB);
      default -> type == MySqlTypes.TRUTH ? column : column.asOperand();
    };
  }

  private static ReportedType stored(Code code, long bytes, ColumnType type) {
    return new ReportedType(code, bytes, 0, false, type.collation());
  }

  private static long bytes(long characters, ColumnType type) {
    return characters * type.collation().characterSet().maxBytes();
  }

  private static long count(String text) {
    return text.codePointCount(0, text.length());
  }

  /** The declared width, or by default that of the longest value. */
  private static int displayWidth(ColumnType type) {
    int signed = MySqlTypes.length(type);
    boolean declared = type.length() > 0 && (type.length() != signed || type.zerofill());
    return declared ? type.length() : fullWidth(Code.valueOf(type.kind().name()), type.unsigned());
  }

  private static int fullWidth(Code integer, boolean unsigned) {
    int sign = unsigned ? 0 : 1;
    return switch (integer) {
      case TINYINT -> 3 + sign;
      case SMALLINT -> 5 + sign;
      case MEDIUMINT -> 8 + sign;
      case INT -> 10 + sign;
      default -> 20;
    };
  }

  /**
   * This type of a table's column as an expression sees it. A display width does not limit values,
   * and drivers would read TINYINT(1) as a boolean. A BLOB can have a character in every byte.
   */
  public ReportedType asOperand() {
    if (isInteger()) {
      return withLength(Math.max(length, fullWidth(code, unsigned)));
    }
    if (!isString() && code != Code.JSON) {
      return this;
    }
    long bytes = isLarge() ? length / minBytes() * collation.characterSet().maxBytes() : length;
    return new ReportedType(code, bytes, NumericTypes.FLOATING_SCALE, false, collation);
  }

  public ReportedType with(Code other) {
    return new ReportedType(other, length, decimals, unsigned, collation);
  }

  public ReportedType withLength(long other) {
    return new ReportedType(code, other, decimals, unsigned, collation);
  }

  /** The length that a client sees if it receives strings in another character set. */
  public long lengthIn(Collation results) {
    long characters = isLarge() ? length / minBytes() : characters();
    return Math.min(MAX_LENGTH, characters * results.characterSet().maxBytes());
  }

  public long characters() {
    return length / collation.characterSet().maxBytes();
  }

  private int minBytes() {
    return collation.characterSet().minBytes();
  }

  /** From TINYINT to BIGINT. */
  public boolean isInteger() {
    return code.compareTo(Code.BIGINT) <= 0;
  }

  /** From CHAR to LONG_BLOB. */
  public boolean isString() {
    return code == Code.CHAR || code == Code.VARCHAR || isLarge();
  }

  public boolean isLarge() {
    return code == Code.BLOB || code == Code.MEDIUM_BLOB || code == Code.LONG_BLOB;
  }
}
