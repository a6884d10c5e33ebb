package io.polarj.sql.value.geometry;

import io.polarj.sql.error.SqlError;
import java.util.Locale;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;

/**
 * The spatial reference systems whose axes are known. WGS 84 values are stored with the longitude
 * first, but their WKT and WKB have the latitude first.
 */
public final class ReferenceSystems {
  private static final int WGS_84 = 4326;
  private static final int WEB_MERCATOR = 3857;

  private ReferenceSystems() {}

  public static boolean isKnown(int srid) {
    return srid == 0 || srid == WEB_MERCATOR || srid == WGS_84;
  }

  public static boolean isGeographic(int srid) {
    if (!isKnown(srid)) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "coordinates in SRID " + Integer.toUnsignedString(srid));
    }
    return srid == WGS_84;
  }

  /** Converts in place between the stored axis order and the one that the options ask for. */
  public static Geometry reorder(Geometry geometry, String options, String function) {
    boolean latitudeFirst =
        switch (options.toLowerCase(Locale.ROOT).replace(" ", "")) {
          case "", "axis-order=srid-defined", "axis-order=lat-long" -> true;
          case "axis-order=long-lat" -> false;
          default -> throw SqlError.WRONG_ARGUMENTS.with(function);
        };
    if (isGeographic(geometry.getSRID()) && latitudeFirst) {
      geometry.apply((Coordinate point) -> {
        double x = point.x;
        point.x = point.y;
        point.y = x;
      });
    }
    return geometry;
  }

  /** Checks the coordinates of a geometry that has the stored axis order. */
  public static Geometry checked(Geometry geometry, String function) {
    if (isGeographic(geometry.getSRID())) {
      for (Coordinate point : geometry.getCoordinates()) {
        if (Math.abs(point.x) > 180) {
          throw SqlError.LONGITUDE_OUT_OF_RANGE.with(point.x, function);
        }
        if (Math.abs(point.y) > 90) {
          throw SqlError.LATITUDE_OUT_OF_RANGE.with(point.y, function);
        }
      }
    }
    return geometry;
  }
}
