package io.polarj.sql.catalog.system;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.convert.ImplicitDefault;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A row of a system table, given by column names. A column that is left out is NULL or, if it is
 * declared NOT NULL, has its type's zero value, as for a disabled instrument of MySQL.
 *
 * <p>A value may also be any {@link Number}, a {@link Boolean}, an {@link Instant} or a {@link
 * Duration}. The column's type decides its form.
 */
final class Row {
  private static final List<String> TIME_UNITS = List.of("ns", "us", "ms", "s", "min", "h", "d");
  private static final List<String> SIZE_UNITS = List.of("KiB", "MiB", "GiB", "TiB");
  private static final double[] NANOS_PER_UNIT = {1, 1e3, 1e6, 1e9, 60e9, 3600e9, 86400e9};

  private final Map<String, Object> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  /** A size, which a text column shows as FORMAT_BYTES does. */
  record Bytes(long count) {}

  static Row of(String column, Object value) {
    return new Row().and(column, value);
  }

  /** A row that starts with TABLE_SCHEMA and TABLE_NAME. */
  static Row of(TableDef table) {
    return of("TABLE_SCHEMA", table.schema()).and("TABLE_NAME", table.name());
  }

  /** The inverse of {@link #in}. */
  static Row read(TableDef table, Object[] values) {
    Row row = new Row();
    for (int i = 0; i < values.length; i++) {
      row.and(table.columns().get(i).name(), values[i]);
    }
    return row;
  }

  String text(String column) {
    return (String) values.get(column);
  }

  Object value(String column) {
    return values.get(column);
  }

  long number(String column) {
    return (Long) values.get(column);
  }

  boolean flag(String column) {
    return "Y".equals(values.get(column));
  }

  Row and(String column, Object value) {
    values.put(column, value);
    return this;
  }

  /** The values in the order of the table's columns. */
  Object[] in(TableDef table) {
    Object[] row = new Object[table.columns().size()];
    for (int i = 0; i < row.length; i++) {
      ColumnDef column = table.columns().get(i);
      row[i] = column.nullable() ? null : ImplicitDefault.of(column.type());
    }
    values.forEach((name, value) -> {
      int ordinal = table.column(name);
      if (ordinal < 0) {
        throw new IllegalStateException(table.name() + " has no column " + name);
      }
      row[ordinal] = converted(value, table.columns().get(ordinal).type());
    });
    return row;
  }

  private static Object converted(Object value, ColumnType type) {
    boolean text = MySqlTypes.isText(type.kind());
    return switch (value) {
      case Boolean flag when type.members().contains("Y") -> flag ? "Y" : "N";
      case Boolean flag when text -> flag ? "YES" : "NO";
      case Boolean flag -> flag ? 1L : 0L;
      case Bytes bytes -> text ? formatted(bytes) : converted(bytes.count(), type);
      case Instant instant -> time(instant, type);
      case Duration time when text -> formatted(time);
      case Duration time when type.kind() != TypeKind.TIME -> picoseconds(time, type);
      case Number number when text -> number.toString();
      case Number number when type.kind() == TypeKind.DECIMAL ->
          new BigDecimal(number.toString()).setScale(type.scale(), RoundingMode.HALF_UP);
      case Number number when type.kind() == TypeKind.FLOAT -> number.floatValue();
      case Number number when type.kind() == TypeKind.DOUBLE -> number.doubleValue();
      case Number number -> number.longValue();
      case null, default -> value;
    };
  }

  /** Rows hold a TIMESTAMP in UTC. A DATETIME is in the server's time zone. */
  @SuppressWarnings("JavaInstantGetSecondsGetNano") // Only the fraction is truncated.
  private static LocalDateTime time(Instant instant, ColumnType type) {
    ZoneId zone = type.kind() == TypeKind.TIMESTAMP ? ZoneOffset.UTC : ZoneId.systemDefault();
    int step = (int) Math.pow(10, 9 - type.scale());
    LocalDateTime time = LocalDateTime.ofInstant(instant, zone);
    return time.minusNanos(time.get(ChronoField.NANO_OF_SECOND) % step);
  }

  /** As in MySQL, an unsigned BIGINT of picoseconds wraps around after 213 days. */
  private static Object picoseconds(Duration time, ColumnType type) {
    return converted(BigDecimal.valueOf(time.toNanos()).movePointRight(3), type);
  }

  /** The form of MySQL's FORMAT_PICO_TIME. */
  private static String formatted(Duration time) {
    if (time.isZero()) {
      return "  0 ps";
    }
    int unit = TIME_UNITS.size() - 1;
    while (unit > 0 && time.toNanos() < NANOS_PER_UNIT[unit]) {
      unit--;
    }
    return String.format(
        Locale.ROOT, "%.2f %s", time.toNanos() / NANOS_PER_UNIT[unit], TIME_UNITS.get(unit));
  }

  private static String formatted(Bytes bytes) {
    if (bytes.count() < 1024) {
      return String.format(Locale.ROOT, "%4d bytes", bytes.count());
    }
    int power = (63 - Long.numberOfLeadingZeros(bytes.count())) / 10;
    return String.format(
        Locale.ROOT, "%.2f %s", bytes.count() / Math.pow(1024, power), SIZE_UNITS.get(power - 1));
  }
}
