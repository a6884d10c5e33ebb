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
  /** The types of the protocol. Numbers and strings are in ascending order of size. */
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
    /** ENUM or SET, which the protocol calls CHAR. */
    ENUM,
    VARCHAR,
    BLOB,
    MEDIUM_BLOB,
    LONG_BLOB,
    JSON,
    GEOMETRY,
    NULL
  }

  public static final long MAX_LENGTH = 0xffffffffL;
  public static final int MAX_PRECISION = 65;

  /** A temporary table of MySQL holds a computed string of more characters as a BLOB. */
  public static final int MAX_BUFFERED_VARCHAR = 512;

  /** A temporary table of MySQL holds a computed integer of up to this width as an INT. */
  private static final int MAX_BUFFERED_INT = 9;

  /** As text, a DOUBLE can take this many characters whatever its declared width. */
  private static final int DOUBLE_WIDTH = 22;

  private static final long MAX_BLOB_BYTES = 0xffff;
  private static final long MAX_MEDIUM_BLOB_BYTES = 0xffffff;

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

  /** A computed FLOAT or DOUBLE. */
  public static ReportedType approximate(Code code, int decimals) {
    return number(
        code, decimals == NumericTypes.FLOATING_SCALE ? 23 : 17 + decimals, decimals, false);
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
      case VARCHAR, VARBINARY, VECTOR -> stored(Code.VARCHAR, bytes(type.length(), type), type);
      case ENUM ->
          stored(
              Code.ENUM,
              bytes(type.members().stream().mapToLong(ReportedType::count).max().orElse(0), type),
              type);
      case SET ->
          stored(
              Code.ENUM,
              bytes(type.members().stream().mapToLong(m -> count(m) + 1).sum() - 1, type),
              type);
      case TINYTEXT, TINYBLOB, TEXT, BLOB, MEDIUMTEXT, MEDIUMBLOB ->
          stored(Code.BLOB, MySqlTypes.length(type), type);
      case LONGTEXT, LONGBLOB -> stored(Code.BLOB, MAX_LENGTH, type);
      case JSON -> number(Code.JSON, MAX_LENGTH, 0, false);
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
      case GEOMETRY -> column;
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
    if (code == Code.JSON) {
      return string(MAX_LENGTH, Collation.UTF8MB4_BIN).with(Code.JSON);
    }
    if (code == Code.GEOMETRY) {
      return number(code, length, NumericTypes.FLOATING_SCALE, false);
    }
    if (!isString()) {
      return this;
    }
    long bytes = isLarge() ? length / minBytes() * collation.characterSet().maxBytes() : length;
    return new ReportedType(code, bytes, NumericTypes.FLOATING_SCALE, false, collation);
  }

  /** This type of a column that is read through a view or a variable, which make JSON text. */
  public ReportedType indirect() {
    return code == Code.JSON
        ? new ReportedType(code, length, decimals, false, Collation.UTF8MB4_BIN)
        : this;
  }

  /** This type of an expression after its values have passed through a temporary table. */
  public ReportedType buffered() {
    return switch (code) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, YEAR, BIT ->
          with(length <= MAX_BUFFERED_INT ? Code.INT : Code.BIGINT);
      case DECIMAL -> decimal(digits(), decimals, unsigned);
      case FLOAT, DOUBLE -> withSign(false);
      default -> isString() ? with(Code.VARCHAR).asStored() : asStored();
    };
  }

  /** This type as a column of a temporary table. A set operation changes no other types. */
  public ReportedType asStored() {
    if (code == Code.NULL) {
      return number(Code.VARCHAR, 0, 0, false);
    }
    if (isNumber() || isTemporal()) {
      return this;
    }
    if (!isString()) {
      return number(code, length, 0, false);
    }
    boolean large = isLarge() || (code == Code.VARCHAR && characters() > MAX_BUFFERED_VARCHAR);
    return new ReportedType(large ? Code.BLOB : code, length, 0, false, collation);
  }

  /** This type if clients can receive the values in it, and otherwise the values' own type. */
  public ReportedType carrying(ColumnType values) {
    ReportedType own = ofValues(values);
    boolean fits =
        switch (code) {
          case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, YEAR, BIT ->
              MySqlTypes.isInteger(values) || (own.code == Code.DECIMAL && own.decimals == 0);
          case DECIMAL -> MySqlTypes.isInteger(values) || own.code == Code.DECIMAL;
          case FLOAT, DOUBLE -> NumericTypes.isApproximate(values);
          case DATETIME, TIMESTAMP -> own.code == Code.DATETIME || own.code == Code.TIMESTAMP;
          case DATE, TIME, JSON, GEOMETRY, NULL -> own.code == code;
          case CHAR, ENUM, VARCHAR, BLOB, MEDIUM_BLOB, LONG_BLOB ->
              !MySqlTypes.isString(values) || collation == values.collation();
        };
    return fits ? this : own;
  }

  public ReportedType withSign(boolean isUnsigned) {
    return new ReportedType(code, length, decimals, isUnsigned, collation);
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
    return code == Code.DOUBLE
        ? Math.max(length, DOUBLE_WIDTH)
        : length / collation.characterSet().maxBytes();
  }

  /** The characters of a value that is converted to a collation, or its bytes if that is binary. */
  public long lengthAs(Collation target) {
    return target == Collation.BINARY ? length : characters();
  }

  /** The digits of a value that is read as a number. */
  public int digits() {
    long digits =
        switch (code) {
          case DATE -> 8;
          case TIME -> 7 + decimals;
          case DATETIME, TIMESTAMP -> 14 + decimals;
          case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, DECIMAL ->
              Math.max(1, length - (decimals > 0 ? 1 : 0) - (unsigned ? 0 : 1));
          default -> characters();
        };
    return (int) Math.min(digits, MAX_PRECISION);
  }

  public int wholeDigits() {
    return decimals == NumericTypes.FLOATING_SCALE ? digits() : digits() - decimals;
  }

  /** From TINYINT to DOUBLE. */
  public boolean isNumber() {
    return code.compareTo(Code.DOUBLE) <= 0;
  }

  /** From DATE to TIMESTAMP. */
  public boolean isTemporal() {
    return !isNumber() && code.compareTo(Code.TIMESTAMP) <= 0;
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
    return code == Code.CHAR || code == Code.ENUM || code == Code.VARCHAR || isLarge();
  }

  public boolean isLarge() {
    return code == Code.BLOB || code == Code.MEDIUM_BLOB || code == Code.LONG_BLOB;
  }
}
