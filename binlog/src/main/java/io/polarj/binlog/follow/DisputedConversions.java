package io.polarj.binlog.follow;

import com.google.common.base.Utf8;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.value.type.MySqlTypes;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values that a source may convert differently when ALTER TABLE changes a column's type. */
final class DisputedConversions {
  private static final Pattern INTEGER = Pattern.compile("(-?\\d+)?");
  private static final Pattern NUMBER = Pattern.compile("(-?\\d+(\\.\\d+)?)?");
  private static final Pattern DATE =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d( \\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,6})?)?)?)?");
  private static final Pattern DATE_NUMBER = Pattern.compile("\\d{1,2}|\\d{8}|\\d{14}");
  private static final Pattern TIME_NUMBER = Pattern.compile("-?\\d{1,6}");
  private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,6})?)?");

  private DisputedConversions() {}

  /** Tests the values that are not NULL. Empty if no value is disputed. */
  static Optional<Predicate<Object>> of(ColumnType from, ColumnType to, boolean mariadb) {
    if (mariadb && from.kind() == TypeKind.TIME && MySqlTypes.hasDate(to)) {
      return Optional.of(_ -> true); // the date depends on old_mode, which the log omits
    }
    Predicate<Object> byMariadb =
        mariadb && !productsAlwaysAgree(from, to) ? value -> !productsAgree(value, to) : null;
    return Stream.of(byMysql(from, to), byMariadb).filter(Objects::nonNull).reduce(Predicate::or);
  }

  /** PolarJ converts these as an assignment does, and MySQL by other routes. Null for none. */
  private static Predicate<Object> byMysql(ColumnType from, ColumnType to) {
    boolean json = from.kind() == TypeKind.JSON;
    if ((json || isNumber(from)) && MySqlTypes.isTemporal(to)) {
      return unless(to.kind() == TypeKind.TIME ? TIME_NUMBER : DATE_NUMBER, from);
    }
    if (json) {
      return MySqlTypes.isString(to) ? null : unless(INTEGER, from);
    }
    if (MySqlTypes.isTemporal(from)) {
      return to.kind() == TypeKind.YEAR ? _ -> true : null;
    }
    if (from.kind() != TypeKind.FLOAT && from.kind() != TypeKind.DOUBLE) {
      return to.kind() == TypeKind.TIME ? value -> ValueText.of(value, from).contains("T") : null;
    }
    return switch (to.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT ->
          value -> Math.abs(((Number) value).doubleValue()) >= 0x1p63;
      case BIT -> unless(INTEGER, from);
      case CHAR, VARCHAR, BINARY, VARBINARY ->
          value -> ValueText.of(value, from).length() > to.length();
      default -> null;
    };
  }

  private static Predicate<Object> unless(Pattern agreed, ColumnType from) {
    return value -> !agreed.matcher(ValueText.of(value, from)).matches();
  }

  private static boolean productsAlwaysAgree(ColumnType from, ColumnType to) {
    return from.kind() == to.kind()
        || !from.members().isEmpty()
        || MySqlTypes.isBinary(to)
        || (isPlainText(to) && !MySqlTypes.isBinary(from))
        || (MySqlTypes.isTemporal(from) && MySqlTypes.isTemporal(to))
        || (isNumber(from)
            && isNumber(to)
            && (to.kind() != TypeKind.BIT || MySqlTypes.isInteger(from)));
  }

  private static boolean productsAgree(Object value, ColumnType to) {
    return switch (value) {
      case byte[] bytes ->
          Utf8.isWellFormed(bytes) && productsAgree(new String(bytes, StandardCharsets.UTF_8), to);

      case Long _ -> to.kind() == TypeKind.YEAR || MySqlTypes.isTemporal(to);
      case String text ->
          switch (to.kind()) {
            case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, YEAR, BIT ->
                INTEGER.matcher(text).matches();
            case DECIMAL, FLOAT, DOUBLE -> NUMBER.matcher(text).matches();
            case DATE, DATETIME, TIMESTAMP -> DATE.matcher(text).matches();
            case TIME -> TIME.matcher(text).matches();
            case SET ->
                text.isEmpty()
                    || to.members().contains(text)
                    || !INTEGER.matcher(text.strip()).matches();
            default -> true;
          };
      default -> false;
    };
  }

  private static boolean isPlainText(ColumnType type) {
    return MySqlTypes.isText(type.kind()) && type.members().isEmpty();
  }

  private static boolean isNumber(ColumnType type) {
    return type.kind() == TypeKind.BIT
        || (MySqlTypes.isNumeric(type) && type.kind() != TypeKind.YEAR);
  }
}
