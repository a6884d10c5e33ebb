package io.polarj.sql.follow;

import com.google.common.base.Utf8;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.type.MySqlTypes;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The changes of a column's type in which MariaDB converts a value as MySQL does. */
final class MariadbConversions {
  private static final Pattern INTEGER = Pattern.compile("(-?\\d+)?");
  private static final Pattern NUMBER = Pattern.compile("(-?\\d+(\\.\\d+)?)?");
  private static final Pattern DATE =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d( \\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,6})?)?)?)?");
  private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,6})?)?");

  private MariadbConversions() {}

  /** Tests the values that are not NULL. Empty if the two products agree on all of them. */
  static Optional<Predicate<Object>> disputed(ColumnType from, ColumnType to) {
    if (alwaysAgree(from, to)) {
      return Optional.empty();
    }
    return Optional.of(value -> !agree(value, to));
  }

  private static boolean alwaysAgree(ColumnType from, ColumnType to) {
    return from.kind() == to.kind()
        || !from.members().isEmpty()
        || MySqlTypes.isBinary(to)
        || (isPlainText(to) && !MySqlTypes.isBinary(from))
        || (MySqlTypes.isTemporal(from) && MySqlTypes.isTemporal(to))
        || (isNumber(from)
            && isNumber(to)
            && from.kind() != TypeKind.FLOAT
            && (to.kind() != TypeKind.BIT || MySqlTypes.isInteger(from)));
  }

  private static boolean agree(Object value, ColumnType to) {
    return switch (value) {
      case byte[] bytes ->
          Utf8.isWellFormed(bytes) && agree(new String(bytes, StandardCharsets.UTF_8), to);
      case Float number ->
          isNumber(to)
              && to.kind() != TypeKind.BIT
              && (!MySqlTypes.isInteger(to) || Math.abs(number) < 0x1p63);
      case Long _ -> to.kind() == TypeKind.YEAR;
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
