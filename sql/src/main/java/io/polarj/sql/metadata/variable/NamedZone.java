package io.polarj.sql.metadata.variable;

import io.polarj.sql.error.SqlError;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** A value of {@code @@time_zone}: the zone and the name under which it is reported. */
public record NamedZone(String name, ZoneId zone) {
  static final NamedZone SYSTEM = of("SYSTEM");
  static final VariableType<NamedZone> TYPE =
      (variable, given, onClamp) -> of(VariableTypes.toText(variable, given));

  public static NamedZone of(String name) {
    ZoneId zone = TimeZones.find(name);
    if (zone == null) {
      throw SqlError.UNKNOWN_TIME_ZONE.with(name);
    }
    if (name.startsWith("+") || name.startsWith("-")) {
      return new NamedZone(zone.equals(ZoneOffset.UTC) ? "+00:00" : zone.getId(), zone);
    }
    return new NamedZone(name.equalsIgnoreCase("SYSTEM") ? "SYSTEM" : name, zone);
  }

  @Override
  public String toString() {
    return name;
  }
}
