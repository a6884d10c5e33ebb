package io.polarj.sql.expr.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.primitives.Longs;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.PartialDates;
import io.polarj.engine.schema.SetValues;
import io.polarj.engine.schema.TypeKind;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.context.EvalSettings;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.VectorValues;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.json.JsonText;
import io.polarj.sql.value.temporal.DateFields;
import io.polarj.sql.value.temporal.OddDelimiter;
import io.polarj.sql.value.temporal.TemporalParser;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import io.polarj.sql.value.type.VectorType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Converts values to what a column stores, with MySQL's errors and warnings. Stateless. */
public final class StoreConversion {
  private static final Pattern TIME_FIELDS = Pattern.compile("-?(\\d++ )?[\\d:]++(\\.\\d*+)?");

  private final ColumnDef column;
  private final ColumnType type;
  private final EvalSettings session;
  private final Supplier<QueryContext> effects;
  private final int rowNumber;
  private final boolean strict;

  /** The character set of the value, for error messages. */
  private CharacterSet source = CharacterSet.UTF8MB4;

  private StoreConversion(
      ColumnDef column,
      EvalSettings session,
      Supplier<QueryContext> effects,
      int rowNumber,
      boolean strict) {
    this.column = column;
    this.type = column.type();
    this.session = session;
    this.effects = effects;
    this.rowNumber = rowNumber;
    this.strict = strict;
  }

  /**
   * Converts a value to the column's stored form. {@code value} has the Java class that {@code
   * TypeKind} lists for {@code sourceType}. A value that does not fit is an error in strict mode.
   * Otherwise, or with {@code ignore} (INSERT IGNORE), the nearest valid value is stored with a
   * warning. NULL for a NOT NULL column is error 1048, or the type's zero value with {@code
   * ignore}.
   */
  public static Object toColumn(
      Object value,
      ColumnType sourceType,
      ColumnDef column,
      QueryContext session,
      int rowNumber,
      boolean ignore) {
    if (value instanceof LocalDateTime && column.type().equals(sourceType)) {
      return value;
    }
    Object operand = fromColumn(value, sourceType);
    return new StoreConversion(
            column, session, () -> session, rowNumber, session.strictMode() && !ignore)
        .convert(operand, ignore);
  }

  /** Converts a value of an expression, and fails in any sql_mode if it does not fit. */
  public static Object exactly(Object value, ColumnDef column, EvalContext context) {
    return new StoreConversion(column, context.settings(), context::session, 1, true)
        .convert(value, false);
  }

  /** Whether NULL stands for the current time, because explicit_defaults_for_timestamp is off. */
  public static boolean storesNowForNull(ColumnDef column, EvalSettings settings) {
    return column.type().kind() == TypeKind.TIMESTAMP
        && !column.nullable()
        && !column.generated()
        && !settings.variable(Variables.EXPLICIT_DEFAULTS_FOR_TIMESTAMP);
  }

  /** Prepares a value from a row for the {@code toColumn} that takes no source type. */
  public static Object fromColumn(Object value, ColumnType type) {
    Object operand =
        switch (value) {
          case Long bits when MySqlTypes.isUnsigned64(type) -> Values.unsigned(bits);
          case LocalDateTime utc when type.kind() == TypeKind.TIMESTAMP -> Temporals.instant(utc);
          case null, default -> value;
        };
    return operand != null && TypedValue.isNeeded(type)
        ? new TypedValue(operand, type, false)
        : operand;
  }

  /**
   * Converts a value that needs no source type: an unsigned number above the BIGINT range must be a
   * BigDecimal, and a timestamp must be an Instant or in the session's time zone.
   */
  public static Object toColumn(
      Object value, ColumnDef column, QueryContext session, int rowNumber, boolean ignore) {
    return toColumn(value, MySqlTypes.BIGINT, column, session, rowNumber, ignore);
  }

  /** Converts a result value, whose text may still be encoded as bytes, for a user variable. */
  public static Object toVariable(Object value, ColumnType type) {
    return switch (value) {
      case byte[] text when !MySqlTypes.isBinary(type) -> new String(text, StandardCharsets.UTF_8);
      case Long bits when MySqlTypes.isUnsigned64(type) -> Values.unsigned(bits);
      case Float number -> number.doubleValue();
      case String members when type.kind() == TypeKind.SET -> SetValues.text(members);
      case LocalDate _, LocalDateTime _, Duration _ -> ValueText.of(value, type);
      case null, default -> value;
    };
  }

  private Object convert(Object value, boolean ignore) {
    if (value instanceof TypedValue typed) {
      source = typed.type().collation().characterSet();
      return convert(typed.toward(type, session), ignore);
    }
    if (value instanceof Instant instant) {
      LocalDateTime local = LocalDateTime.ofInstant(instant, session.timeZone());
      return type.kind() == TypeKind.TIMESTAMP
          ? timestamp(LocalDateTime.ofInstant(instant, ZoneOffset.UTC), local)
          : convert(local, ignore);
    }
    if (value == null) {
      if (column.nullable()) {
        return null;
      }
      if (storesNowForNull(column, session)) {
        return Temporals.truncated(
            LocalDateTime.ofInstant(session.statementTime(), ZoneOffset.UTC), type.scale());
      }
      if (!ignore) {
        throw SqlError.BAD_NULL.with(column.name());
      }
      effects.get().warnings().warn(SqlError.BAD_NULL, column.name());
      return zero();
    }
    return switch (type.kind()) {
      case TINYINT -> integer(value, 8);
      case SMALLINT -> integer(value, 16);
      case MEDIUMINT -> integer(value, 24);
      case INT -> integer(value, 32);
      case BIGINT -> integer(value, 64);
      case YEAR -> year(value);
      case BIT -> bit(value);
      case DECIMAL -> decimal(value);
      case FLOAT -> real(value, Float.MAX_VALUE);
      case DOUBLE -> real(value, Double.MAX_VALUE);
      case CHAR, VARCHAR, TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT -> text(value);
      case JSON -> json(value);
      case GEOMETRY -> Geometries.forColumn(Values.toBytes(value), column);
      case VECTOR -> vector(value);
      case ENUM, SET -> members(value);
      case BINARY, VARBINARY, TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB -> bytes(value);
      case DATE, DATETIME, TIMESTAMP -> temporal(value);
      case TIME -> time(value);
    };
  }

  private Object zero() {
    if (type.kind() == TypeKind.GEOMETRY) {
      throw SqlError.BAD_NULL.with(column.name());
    }
    return ImplicitDefault.ofNull(type);
  }

  private Object failed(SqlError error, Object nearest, Object... arguments) {
    if (strict) {
      throw error.with(arguments);
    }
    effects.get().warnings().warn(error, arguments);
    return nearest;
  }

  private Object outOfRange(Object nearest) {
    return failed(SqlError.WARN_DATA_OUT_OF_RANGE, nearest, column.name(), rowNumber);
  }

  /** Checks numeric text. Non-numeric text is error 1366, and trailing characters are 1265. */
  private void checkNumber(Object value, String what) {
    String text = Values.isString(value) ? Values.toText(value) : null;
    if (text == null || Values.isNumber(text)) {
      return;
    }
    int from = Values.skipBlanks(text);
    if (!NumericTypes.isApproximate(type)
        && (Values.numberPrefix(text, from) == from
            || (strict && type.kind() == TypeKind.DECIMAL))) {
      failed(SqlError.TRUNCATED_WRONG_VALUE_FOR_FIELD, null, what, text, column.name(), rowNumber);
    } else {
      failed(SqlError.WARN_DATA_TRUNCATED, null, column.name(), rowNumber);
    }
  }

  private Object integer(Object value, int bits) {
    if (value instanceof Long number && fits(number, bits)) {
      return number;
    }
    if (value instanceof String || value instanceof byte[]) {
      Long parsed = Longs.tryParse(Values.toText(value));
      if (parsed != null && fits(parsed, bits)) {
        return parsed;
      }
    }
    BigInteger whole = whole(TemporalConversion.rounded(value, 0, session));
    BigInteger min =
        type.unsigned() ? BigInteger.ZERO : BigInteger.ONE.shiftLeft(bits - 1).negate();
    BigInteger max =
        BigInteger.ONE.shiftLeft(type.unsigned() ? bits : bits - 1).subtract(BigInteger.ONE);
    if (whole.compareTo(min) < 0
        || (type.unsigned() && value instanceof BigDecimal exact && exact.signum() < 0)) {
      return outOfRange(min.longValue());
    }
    if (whole.compareTo(max) > 0) {
      return outOfRange(max.longValue());
    }
    checkNumber(value, "integer");
    return whole.longValue();
  }

  private boolean fits(long number, int bits) {
    if (type.unsigned()) {
      return number >= 0 && (bits >= 63 || number >>> bits == 0);
    }
    return bits == 64 || (number >= -(1L << (bits - 1)) && number < 1L << (bits - 1));
  }

  private static BigInteger whole(Object value) {

    if (value instanceof Double real) {
      double limited = Math.max(-1e20, Math.min(1e20, Math.rint(real)));
      return new BigDecimal(limited).toBigInteger();
    }
    return Values.toDecimal(value).setScale(0, RoundingMode.HALF_UP).toBigInteger();
  }

  private Object year(Object value) {
    long year =
        TemporalConversion.year(
            Comparison.isTemporal(value)
                ? (Object) (long) TemporalConversion.parseDate(value, session).fields().year()
                : value);
    if (year < 0) {
      return outOfRange(0L);
    }
    checkNumber(value, "integer");
    return Values.numberPrefix(Values.toText(value).strip(), 0) == 0 ? 0 : year;
  }

  private Object bit(Object value) {
    BigInteger bits =
        value instanceof Double real
            ? BigInteger.valueOf(real.longValue())
            : value instanceof Number ? whole(value) : new BigInteger(1, Values.toBytes(value));
    boolean fits =
        bits.bitLength() <= type.length() && (bits.signum() >= 0 || type.length() == Long.SIZE);
    return fits
        ? bits.longValue()
        : failed(
            session.strictMode() ? SqlError.DATA_TOO_LONG : SqlError.WARN_DATA_OUT_OF_RANGE,
            -1L >>> (Long.SIZE - type.length()),
            column.name(),
            rowNumber);
  }

  private Object decimal(Object value) {
    checkNumber(value, "decimal");
    BigDecimal given = Values.toDecimal(value);
    BigDecimal number = given.setScale(type.scale(), RoundingMode.HALF_UP);
    if (given.scale() > type.scale() && given.compareTo(number) != 0) {
      effects.get().warnings().note(SqlError.WARN_DATA_TRUNCATED, column.name(), rowNumber);
    }
    if (type.unsigned() && given.signum() < 0) {
      return outOfRange(BigDecimal.ZERO.setScale(type.scale()));
    }
    if (number.precision() > type.length()) {
      BigDecimal max =
          new BigDecimal(BigInteger.TEN.pow(type.length()).subtract(BigInteger.ONE), type.scale());
      return outOfRange(number.signum() < 0 ? max.negate() : max);
    }
    return number;
  }

  /** The number that a DOUBLE(M,D) with this many decimals stores, if it is in range. */
  public static double rounded(double number, int decimals) {
    double unit = Math.pow(10, decimals);
    return Math.floor(number) + Math.rint((number - Math.floor(number)) * unit) / unit;
  }

  private Object real(Object value, double largest) {
    checkNumber(value, "double");
    double number = Values.toDouble(value);
    double max = largest;
    if (type.length() > 0) {
      double unit = Math.pow(10, type.scale());
      max = Math.min(largest, Math.pow(10, type.length() - type.scale()) - 1 / unit);
      number = rounded(number, type.scale());
    }
    boolean isFloat = type.kind() == TypeKind.FLOAT;
    double limited = Math.max(type.unsigned() ? 0 : -max, Math.min(max, number));
    Object stored = isFloat ? (Object) (float) limited : (Object) limited;
    return limited == number ? stored : outOfRange(stored);
  }

  private Object text(Object value) {
    String text =
        validText(
            value instanceof Double number
                ? ValueText.floating(number, MySqlTypes.length(type))
                : value);
    if (type.kind() == TypeKind.CHAR || type.kind() == TypeKind.VARCHAR) {
      return limited(text);
    }
    int limit = MySqlTypes.length(type);
    String cut = TextCodec.of(type.collation()).truncate(text, limit);
    return cut.length() < text.length() ? tooLong(cut) : text;
  }

  /** Bytes are read in the column's character set. */
  private String decoded(Object value) {
    return value instanceof byte[] bytes
        ? TextCodec.of(type.collation()).reinterpret(bytes)
        : Values.toText(value);
  }

  /** Error 1366. As a warning, invalid bytes end the text and a missing character becomes "?". */
  private String validText(Object value) {
    TextCodec codec = TextCodec.of(type.collation());
    String text = decoded(value);
    TextCodec from = value instanceof byte[] ? codec : TextCodec.of(source);
    if (from == codec && codec.hasPlaceholder(text)) {
      effects.get().requireFormat(FormatLevel.V0_6, "storing a character that Unicode lacks");
    }
    int invalid = codec.firstLost(text, from);
    if (invalid < 0) {
      return from == codec ? text : from.toUnicode(text);
    }
    failed(
        SqlError.TRUNCATED_WRONG_VALUE_FOR_FIELD,
        null,
        "string",
        from.describe(text.substring(invalid)),
        column.name(),
        rowNumber);
    return from == codec ? text.substring(0, invalid) : codec.convert(text, from);
  }

  /** Strips trailing spaces from a CHAR, and allows those beyond a VARCHAR's length to be cut. */
  private Object limited(String value) {
    String text = type.kind() == TypeKind.CHAR ? trailing(value) : value;
    int limit = type.length();
    if (text.length() <= limit || text.codePointCount(0, text.length()) <= limit) {
      return text;
    }
    int end = text.offsetByCodePoints(0, limit);
    String cut = text.substring(0, end);
    if (text.substring(end).chars().allMatch(c -> c == ' ' || (c >= '\t' && c <= '\r'))) {
      effects.get().warnings().note(SqlError.WARN_DATA_TRUNCATED, column.name(), rowNumber);
      return cut;
    }
    return tooLong(cut);
  }

  private Object tooLong(Object cut) {
    return strict
        ? failed(SqlError.DATA_TOO_LONG, cut, column.name(), rowNumber)
        : failed(SqlError.WARN_DATA_TRUNCATED, cut, column.name(), rowNumber);
  }

  static String trailing(String text) {
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == ' ') {
      end--;
    }
    return text.substring(0, end);
  }

  /** Normalizes a JSON document as MySQL does. */
  private Object json(Object value) {
    if (value instanceof JsonNode document) {
      return JsonText.print(document);
    }
    if (value instanceof byte[]) {
      throw SqlError.INVALID_JSON_CHARSET.with();
    }
    if (!(value instanceof String text)) {
      throw SqlError.INVALID_JSON_TEXT.with("not a JSON text, may need CAST", 0, column.name());
    }
    try (Allocation _ = session.memory().allocate(JsonText.treeBytes(text))) {
      return JsonText.print(JsonText.parse(validText(text)));
    } catch (JsonText.Invalid e) {
      throw SqlError.INVALID_JSON_TEXT.with(e.getMessage(), e.position(), column.name());
    }
  }

  private Object bytes(Object value) {
    byte[] bytes = Values.toBytes(value);
    int limit = MySqlTypes.length(type);
    if (bytes.length > limit) {
      return tooLong(Arrays.copyOf(bytes, limit));
    }
    return type.kind() == TypeKind.BINARY ? Arrays.copyOf(bytes, limit) : bytes;
  }

  /** A part of a vector is meaningless, so one that is too long fails in any mode. */
  private Object vector(Object value) {
    byte[] vector = VectorValues.forColumn(value, type);
    if (vector.length > type.length()) {
      throw new SqlException(
          SqlError.DATA_TOO_LONG,
          "%s: %d dimensions do not fit VECTOR(%d)"
              .formatted(
                  SqlError.DATA_TOO_LONG.message(column.name(), rowNumber),
                  vector.length / Float.BYTES,
                  VectorType.dimensions(type)));
    }
    return vector;
  }

  private Object members(Object value) {
    MemberMatch match = MemberMatch.of(value instanceof Number ? value : decoded(value), type);
    return match.exact()
        ? match.value()
        : failed(SqlError.WARN_DATA_TRUNCATED, match.value(), column.name(), rowNumber);
  }

  /** An invalid date or time is an error, or becomes {@code nearest} with the warning. */
  private Object invalidTemporal(SqlError warning, Object value, Object nearest) {
    if (strict) {
      throw incorrectTemporal(value);
    }
    return failed(warning, nearest, column.name(), rowNumber);
  }

  private SqlException incorrectTemporal(Object value) {
    String what =
        type.kind() == TypeKind.DATE ? "date" : type.kind() == TypeKind.TIME ? "time" : "datetime";
    return new SqlException(
        SqlError.WRONG_VALUE,
        "Incorrect %s value: '%.128s' for column '%s' at row %s"
            .formatted(what, Values.toText(value), column.name(), rowNumber));
  }

  /** Reports the time of day that a DATE drops, or the date that a TIME drops. */
  private void noteDroppedPart(Object value) {
    if (!strict) {
      effects.get().warnings().note(SqlError.WARN_DATA_TRUNCATED, column.name(), rowNumber);
    } else {
      effects.get().warnings().note(incorrectTemporal(value));
    }
  }

  private void checkDelimiters(Object value, boolean hasDate) {
    OddDelimiter delimiter = TemporalConversion.oddDelimiter(value, hasDate);
    if (delimiter != null) {
      effects.get().warnings().warn(delimiter.warning(), delimiter.arguments(rowNumber));
    }
  }

  /** A malformed date counts as truncated, and one that sql_mode forbids as out of range. */
  private SqlError warningForInvalidDate(Object value) {
    boolean wellFormed =
        Values.isString(value)
            ? TemporalParser.date(Values.toText(value)) != null
            : TemporalConversion.parseDate(value, session) != null;
    return wellFormed ? SqlError.WARN_DATA_OUT_OF_RANGE : SqlError.WARN_DATA_TRUNCATED;
  }

  private Object temporal(Object value) {
    TemporalParser.ParsedDate parsed = TemporalConversion.parseDate(value, session);
    if (parsed == null
        || !TemporalConversion.isAllowed(parsed.fields(), session)
        || !TemporalConversion.hasAllowedDay(parsed.fields(), session)
        || (type.kind() == TypeKind.TIMESTAMP
            && !parsed.fields().isCalendarDate()
            && !parsed.fields().equals(DateFields.ZERO))) {
      return invalidTemporal(warningForInvalidDate(value), value, zero());
    }
    checkDelimiters(value, true);
    if (parsed.truncated()) {
      invalidTemporal(SqlError.WARN_DATA_TRUNCATED, value, null);
    }
    LocalDateTime given = parsed.fields().toValue();
    if (type.kind() == TypeKind.TIMESTAMP && !given.equals(Temporals.ZERO)) {
      if (session.timeZone().getRules().getValidOffsets(given).isEmpty()) {
        invalidTemporal(SqlError.WARN_DATA_TRUNCATED, value, null);
      }
      return timestamp(
          Temporals.utc(given, parsed.offset() == null ? session.timeZone() : parsed.offset()),
          value);
    }
    LocalDateTime time = (LocalDateTime) TemporalConversion.rounded(given, type.scale(), session);
    if (time.getYear() > 9999 || (time.equals(Temporals.ZERO) && !parsed.fields().isZeroDate())) {
      return invalidTemporal(SqlError.WARN_DATA_OUT_OF_RANGE, value, zero());
    }
    if (PartialDates.isPartial(time.toLocalDate())) {
      requireFormat(parsed.fields(), effects.get());
    }
    if (type.kind() != TypeKind.DATE) {
      return time;
    }
    if (!parsed.truncated() && !time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
      noteDroppedPart(value);
    }
    return time.toLocalDate();
  }

  /** Throws unless the database's format level can store this date, which the calendar lacks. */
  public static void requireFormat(DateFields date, QueryContext session) {
    if (date.isPastEndOfMonth()) {
      session.requireFormat(FormatLevel.V0_5, "storing a day that its month lacks");
    } else {
      session.requireFormat(FormatLevel.V0_3, "storing a date with a zero month or day");
    }
  }

  private Object timestamp(LocalDateTime utc, Object value) {
    LocalDateTime scaled = (LocalDateTime) TemporalConversion.rounded(utc, type.scale(), session);
    long second = scaled.toEpochSecond(ZoneOffset.UTC);
    return second < 1 || second > 0x7fffffffL
        ? invalidTemporal(SqlError.WARN_DATA_OUT_OF_RANGE, value, Temporals.ZERO)
        : scaled;
  }

  private Object time(Object value) {
    TemporalParser.ParsedTime parsed = TemporalConversion.parseTime(value, session);
    if (parsed == null) {
      boolean wellFormed =
          value instanceof Number || TIME_FIELDS.matcher(Values.toText(value)).matches();
      return invalidTemporal(
          wellFormed ? SqlError.WARN_DATA_OUT_OF_RANGE : SqlError.WARN_DATA_TRUNCATED,
          value,
          Duration.ZERO);
    }
    Object time =
        TemporalConversion.rounded(Temporals.clamp(parsed.value()), type.scale(), session);
    if (!Temporals.inRange(parsed.value())) {
      return invalidTemporal(SqlError.WARN_DATA_OUT_OF_RANGE, value, time);
    }
    if (parsed.date() != null || !parsed.truncated()) {
      checkDelimiters(value, parsed.date() != null);
    }
    if (parsed.truncated()) {
      return invalidTemporal(SqlError.WARN_DATA_TRUNCATED, value, time);
    }
    if (parsed.date() != null && Values.isString(value)) {
      noteDroppedPart(value);
    }
    return time;
  }
}
