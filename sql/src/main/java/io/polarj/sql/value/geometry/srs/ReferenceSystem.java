package io.polarj.sql.value.geometry.srs;

import io.polarj.sql.error.SpatialError;
import io.polarj.sql.error.SqlException;
import java.util.function.BiFunction;
import net.sf.geographiclib.Geodesic;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;

/**
 * What computations need to know about a spatial reference system. Geographic values are stored
 * with the longitude as x, whatever order their WKT and WKB have. Immutable.
 */
@NullMarked
public sealed interface ReferenceSystem {
  int srid();

  /** The plane of SRID 0, which has no unit. */
  record Unitless() implements ReferenceSystem {
    @Override
    public int srid() {
      return 0;
    }
  }

  record Projected(int srid, double metresPerUnit) implements ReferenceSystem {}

  /** {@code halfCircle} is 180 if coordinates are in degrees, and 200 if they are in grads. */
  record Geographic(int srid, boolean latitudeFirst, double halfCircle, Geodesic ellipsoid)
      implements ReferenceSystem {
    public double toDegrees(double angle) {
      return halfCircle == 180 ? angle : angle * 180 / halfCircle;
    }

    public double fromDegrees(double degrees) {
      return halfCircle == 180 ? degrees : degrees * halfCircle / 180;
    }

    /** Checks coordinates that a client has written. */
    public void checkInput(Geometry geometry, String function) {
      check(geometry, (isLongitude, value) -> outOfRange(isLongitude, value, function));
    }

    /** Like {@link #checkInput}, for the functions in which MySQL also refuses longitude -180. */
    public void checkHalfOpen(Geometry geometry, String function) {
      checkInput(geometry, function);
      geometry.apply((Coordinate point) -> {
        if (point.x == -halfCircle) {
          throw outOfRange(true, point.x, function);
        }
      });
    }

    /** Checks a value that is passed to a function. MySQL has other errors for that. */
    public void checkArgument(Geometry geometry, String function) {
      check(
          geometry,
          (isLongitude, value) ->
              isLongitude
                  ? SpatialError.PARAMETER_LONGITUDE.with(function, value, -halfCircle, halfCircle)
                  : SpatialError.PARAMETER_LATITUDE.with(
                      function, value, -halfCircle / 2, halfCircle / 2));
    }

    private SqlException outOfRange(boolean isLongitude, double value, String function) {
      return isLongitude
          ? SpatialError.LONGITUDE_OUT_OF_RANGE.with(value, function, -halfCircle, halfCircle)
          : SpatialError.LATITUDE_OUT_OF_RANGE.with(
              value, function, -halfCircle / 2, halfCircle / 2);
    }

    private void check(Geometry geometry, BiFunction<Boolean, Double, SqlException> error) {
      geometry.apply((Coordinate point) -> {
        if (Math.abs(point.x) > halfCircle) {
          throw error.apply(true, point.x);
        }
        if (Math.abs(point.y) > halfCircle / 2) {
          throw error.apply(false, point.y);
        }
      });
    }
  }
}
