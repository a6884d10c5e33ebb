package io.polarj.sql.expr.spatial;

import io.polarj.sql.error.SpatialError;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The order of geographic coordinates in WKT and WKB, which an options argument selects. */
@NullMarked
enum AxisOrder {
  SRID_DEFINED,
  LAT_LONG,
  LONG_LAT;

  private static final String KEY = "axis-order";

  static AxisOrder of(SpatialCall call, int index) {
    String options = call.has(index) ? call.text(index).strip().toLowerCase(Locale.ROOT) : "";
    if (options.isEmpty()) {
      return SRID_DEFINED;
    }
    String function = call.function();
    if (options.startsWith(",") || options.startsWith("=")) {
      throw SpatialError.OPTIONS_START.with(function, options.charAt(0));
    }
    if (options.endsWith(",") || options.endsWith("=")) {
      throw SpatialError.OPTIONS_END.with(function, options.charAt(options.length() - 1));
    }
    AxisOrder order = null;
    for (String option : options.split(",", 3)) {
      String[] pair = option.split("=", 3);
      if (pair.length != 2) {
        throw SpatialError.OPTION_PAIR.with(option, function);
      }
      if (!pair[0].strip().equals(KEY)) {
        throw SpatialError.OPTION_KEY.with(pair[0].strip(), function);
      }
      if (order != null) {
        throw SpatialError.OPTION_DUPLICATE.with(KEY, function);
      }
      order =
          switch (pair[1].strip()) {
            case "srid-defined" -> SRID_DEFINED;
            case "lat-long" -> LAT_LONG;
            case "long-lat" -> LONG_LAT;
            default -> throw SpatialError.OPTION_VALUE.with(pair[1].strip(), KEY, function);
          };
    }
    return Objects.requireNonNull(order);
  }

  /** Whether this order differs from the stored one, which has the longitude first. */
  boolean swaps(@Nullable ReferenceSystem system) {
    return system instanceof ReferenceSystem.Geographic geographic
        && (this == LAT_LONG || (this == SRID_DEFINED && geographic.latitudeFirst()));
  }
}
