package io.polarj.sql.value.geometry.srs;

import com.google.common.base.Suppliers;
import io.polarj.sql.error.SpatialError;
import io.polarj.sql.value.geometry.srs.EpsgTables.Row;
import io.polarj.sql.value.geometry.srs.EpsgTables.Table;
import java.math.BigDecimal;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Units of measure. */
@NullMarked
public final class Units {
  static final int DEGREE = 9122;
  static final int GRAD = 9105;
  private static final int PLAIN_DEGREE = 9102;
  private static final int SEXAGESIMAL = 9110;

  /** A unit that ST_Distance and ST_Length accept. */
  public record Length(String name, double metres) {}

  private static final Supplier<SortedMap<String, Length>> LENGTHS =
      Suppliers.memoize(Units::loadLengths);

  private Units() {}

  private static SortedMap<String, Length> loadLengths() {
    SortedMap<String, Length> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    EpsgTables.rows(Table.UNIT)
        .filter(unit -> unit.text("type").equals("length"))
        .map(unit -> new Length(unit.text("name"), factor(unit)))
        .filter(unit -> !unit.name.contains(" per ") && !unit.name.startsWith("Bin width"))
        .forEach(unit -> byName.put(unit.name, unit));
    return byName;
  }

  public static List<Length> lengths() {
    return List.copyOf(LENGTHS.get().values());
  }

  public static double metres(String name) {
    if (name.equals("metre")) {
      return 1;
    }
    Length unit = LENGTHS.get().get(name);
    if (unit == null) {
      throw SpatialError.UNIT_NOT_FOUND.with(name);
    }
    return unit.metres;
  }

  /** The size of a unit in metres or radians, or as a ratio. */
  static double factor(Row unit) {
    return unit.number("numerator") / unit.number("denominator");
  }

  /** Converts a column of a row that names its unit to metres, degrees or a ratio. */
  static double standard(Row row, String column) {
    Row unit = row.get("unit", Table.UNIT);
    return switch (unit.code("code")) {
      case DEGREE, PLAIN_DEGREE -> row.number(column);
      case GRAD -> row.number(column) * 0.9;
      case SEXAGESIMAL -> sexagesimal(new BigDecimal(row.text(column)));
      default -> {
        double value = row.number(column) * factor(unit);
        yield unit.text("type").equals("angle") ? Math.toDegrees(value) : value;
      }
    };
  }

  /** The digits are DDD.MMSSsss. */
  private static double sexagesimal(BigDecimal value) {
    BigDecimal minutes = value.remainder(BigDecimal.ONE).movePointRight(2);
    BigDecimal seconds = minutes.remainder(BigDecimal.ONE).movePointRight(2);
    return value.intValue() + minutes.intValue() / 60.0 + seconds.doubleValue() / 3600;
  }
}
