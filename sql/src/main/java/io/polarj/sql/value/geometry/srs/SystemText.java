package io.polarj.sql.value.geometry.srs;

import io.polarj.sql.value.geometry.srs.EpsgTables.Row;
import io.polarj.sql.value.geometry.srs.EpsgTables.Table;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Writes the definition of a reference system in MySQL's dialect of well-known text. */
@NullMarked
final class SystemText {
  private static final MathContext PARAMETER_DIGITS = new MathContext(15);

  private SystemText() {}

  static String of(EpsgSystem system) {
    List<String> parts = new ArrayList<>();
    if (system.isGeographic()) {
      parts.add(datum(system));
      double longitude = angle(Units.standard(system.meridian(), "longitude"), system);
      parts.add(clause("PRIMEM", system.meridian(), rounded(longitude)));
    } else {
      parts.add(system.base().definition());
      parts.add(clause("PROJECTION", system.method()));
      system.parameters().forEach(value -> parts.add(parameter(value, system)));
    }
    Row unit = system.unit();
    String unitName = unit.code("code") == Units.DEGREE ? "degree" : unit.text("name");
    parts.add(clause("UNIT", unitName, unit.code("code"), List.of(number(Units.factor(unit)))));
    system.axes().forEach(axis -> parts.add(axis(axis)));
    return clause(system.isGeographic() ? "GEOGCS" : "PROJCS", system.name(), system.srid(), parts);
  }

  private static String datum(EpsgSystem system) {
    String spheroid =
        clause(
            "SPHEROID",
            system.ellipsoid(),
            number(system.semiMajorAxis()),
            number(system.inverseFlattening()));
    DatumShifts.Shift shift = DatumShifts.of(system);
    if (shift == null || DatumShifts.isWgs84(system)) {
      return clause("DATUM", system.datum(), spheroid);
    }
    String values =
        shift.values().stream()
            .map(SystemText::number)
            .collect(Collectors.joining(",", "TOWGS84[", "]"));
    return clause("DATUM", system.datum(), spheroid, values);
  }

  /** Angles have the unit of the base system, and lengths that of the projected one. */
  private static String parameter(Row row, EpsgSystem system) {
    double standard = Units.standard(row, "value");
    double value =
        switch (row.get("unit", Table.UNIT).text("type")) {
          case "angle" -> angle(standard, system.base());
          case "length" -> standard / Units.factor(system.unit());
          default -> standard;
        };
    return clause("PARAMETER", row.get("parameter", Table.PARAMETER), rounded(value));
  }

  private static double angle(double degrees, EpsgSystem system) {
    return system.unit().code("code") == Units.GRAD ? degrees / 0.9 : degrees;
  }

  private static String axis(Row axis) {
    String direction = axis.text("direction").split(" ", -1)[0].toUpperCase(Locale.ROOT);
    return "AXIS[\""
        + axis.text("name")
        + "\","
        + (direction.contains("-") ? "OTHER" : direction)
        + "]";
  }

  private static String clause(String keyword, Row row, String... parts) {
    return clause(keyword, row.text("name"), row.code("code"), List.of(parts));
  }

  private static String clause(String keyword, String name, int code, List<String> parts) {
    StringBuilder text = new StringBuilder(keyword).append("[\"").append(name).append("\",");
    parts.forEach(part -> text.append(part).append(','));
    return text.append("AUTHORITY[\"EPSG\",\"").append(code).append("\"]]").toString();
  }

  private static String number(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  private static String rounded(double value) {
    return BigDecimal.valueOf(value).round(PARAMETER_DIGITS).stripTrailingZeros().toPlainString();
  }
}
