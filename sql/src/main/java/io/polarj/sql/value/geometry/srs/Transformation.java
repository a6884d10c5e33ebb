package io.polarj.sql.value.geometry.srs;

import io.polarj.sql.error.SpatialError;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.proj4j.BasicCoordinateTransform;
import org.locationtech.proj4j.CRSFactory;
import org.locationtech.proj4j.CoordinateReferenceSystem;
import org.locationtech.proj4j.CoordinateTransform;
import org.locationtech.proj4j.Proj4jException;
import org.locationtech.proj4j.ProjCoordinate;

/** Converts stored coordinates from one reference system to another. Not thread-safe. */
@NullMarked
public final class Transformation {
  /** One end of the transformation. A geographic one has no projection. */
  private record Side(ReferenceSystem system, @Nullable MapProjection projection) {
    Side(EpsgSystem system) {
      this(system.system(), system.isGeographic() ? null : new MapProjection(system));
    }
  }

  private final Side source;
  private final Side target;
  private final @Nullable CoordinateTransform shift;

  public Transformation(int sourceSrid, int targetSrid) {
    EpsgSystem from =
        EpsgSystem.find(sourceSrid)
            .orElseThrow(() -> SpatialError.TRANSFORM_SOURCE.with(sourceSrid));
    EpsgSystem to =
        EpsgSystem.find(targetSrid)
            .orElseThrow(() -> SpatialError.TRANSFORM_TARGET.with(targetSrid));
    shift = shift(from, to);
    source = new Side(from);
    target = new Side(to);
  }

  public boolean converts(int sourceSrid, int targetSrid) {
    return source.system.srid() == sourceSrid && target.system.srid() == targetSrid;
  }

  /** Converts in place. Returns false if the point is not on the map of either system. */
  public boolean apply(Coordinate point) {
    try {
      ProjCoordinate degrees = toDegrees(point);
      if (degrees == null) {
        return false;
      }
      Coordinate result =
          fromDegrees(shift == null ? degrees : shift.transform(degrees, new ProjCoordinate()));
      if (result != null) {
        point.setCoordinate(result);
      }
      return result != null;
    } catch (Proj4jException e) {
      throw new IllegalArgumentException("cannot transform " + point, e);
    }
  }

  private @Nullable ProjCoordinate toDegrees(Coordinate point) {
    return source.system instanceof ReferenceSystem.Geographic system
        ? new ProjCoordinate(system.toDegrees(point.x), system.toDegrees(point.y))
        : Objects.requireNonNull(source.projection).inverse(point);
  }

  private @Nullable Coordinate fromDegrees(ProjCoordinate degrees) {
    return target.system instanceof ReferenceSystem.Geographic system
        ? new Coordinate(system.fromDegrees(degrees.x), system.fromDegrees(degrees.y))
        : Objects.requireNonNull(target.projection).forward(degrees);
  }

  /** Null if latitude and longitude stay the same. */
  private static @Nullable CoordinateTransform shift(EpsgSystem from, EpsgSystem to) {
    if (from.datum() == to.datum()) {
      return null;
    }
    DatumShifts.Shift first = toWgs84(from, SpatialError.TRANSFORM_SOURCE_SHIFT);
    DatumShifts.Shift second = toWgs84(to, SpatialError.TRANSFORM_TARGET_SHIFT);
    return first.equals(second) && from.semiMajorAxis() == to.semiMajorAxis()
        ? null
        : new BasicCoordinateTransform(geographic(from, first), geographic(to, second));
  }

  private static DatumShifts.Shift toWgs84(EpsgSystem system, SpatialError ifMissing) {
    DatumShifts.Shift shift = DatumShifts.of(system);
    if (shift == null) {
      throw ifMissing.with(system.srid());
    }
    return shift;
  }

  private static CoordinateReferenceSystem geographic(EpsgSystem system, DatumShifts.Shift shift) {
    String values = shift.values().stream().map(String::valueOf).collect(Collectors.joining(","));
    String axes = " +a=" + system.semiMajorAxis() + " +b=" + system.semiMinorAxis();
    return new CRSFactory().createFromParameters(null, "+proj=longlat +towgs84=" + values + axes);
  }
}
