package io.polarj.sql.value.geometry.srs;

import io.polarj.sql.error.SpatialError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.geometry.srs.EpsgTables.Row;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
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
import org.locationtech.proj4j.proj.Projection;

/**
 * Converts stored coordinates from one reference system to another, through Proj4J. It refuses a
 * change of datum unless the EPSG dataset defines exactly one shift for it. Not thread-safe.
 */
@NullMarked
public final class Transformation {
  private static final int PSEUDO_MERCATOR = 1024;
  private static final int LAMBERT_ONE_PARALLEL = 9801;
  private static final int POLAR_BY_SCALE = 9810;
  private static final int POLAR_BY_PARALLEL = 9829;

  /** A rounded easting of the map's edge stays on its side of the antimeridian. */
  private static final double EDGE_TOLERANCE = 1e-9;

  /** Proj4J's projections, by EPSG's codes of methods. */
  private static final Map<Integer, String> METHODS =
      Map.of(
          PSEUDO_MERCATOR,
          "merc",
          LAMBERT_ONE_PARALLEL,
          "lcc",
          9802,
          "lcc",
          9804,
          "merc",
          9807,
          "etmerc",
          9809,
          "sterea",
          POLAR_BY_SCALE,
          "stere",
          9820,
          "laea",
          9822,
          "aea",
          POLAR_BY_PARALLEL,
          "stere");

  /** One end of the transformation. A geographic one has no projection. */
  private record Side(ReferenceSystem system, @Nullable Projection projection) {}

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
    source = new Side(from.system(), from.isGeographic() ? null : projection(from));
    target = new Side(to.system(), to.isGeographic() ? null : projection(to));
  }

  public boolean converts(int sourceSrid, int targetSrid) {
    return source.system.srid() == sourceSrid && target.system.srid() == targetSrid;
  }

  /**
   * Converts in place. Returns false for a pole on a Mercator map, which has none. Throws
   * IllegalArgumentException outside the domain of a projection.
   */
  public boolean apply(Coordinate point) {
    try {
      ProjCoordinate degrees = toDegrees(point);
      if (shift != null) {
        degrees = shift.transform(degrees, new ProjCoordinate());
      }
      if (Math.abs(degrees.y) == 90
          && target.projection != null
          && target.projection.isRectilinear()) {
        return false;
      }
      point.setCoordinate(fromDegrees(degrees));
      return true;
    } catch (Proj4jException e) {
      throw new IllegalArgumentException("cannot transform " + point, e);
    }
  }

  private ProjCoordinate toDegrees(Coordinate point) {
    if (source.system instanceof ReferenceSystem.Geographic system) {
      return new ProjCoordinate(system.toDegrees(point.x), system.toDegrees(point.y));
    }
    double unit = ((ReferenceSystem.Projected) source.system).metresPerUnit();
    Projection projection = Objects.requireNonNull(source.projection);
    double easting =
        projection.isRectilinear() ? wrapped(point.x * unit, projection) : point.x * unit;
    return projection.inverseProject(
        new ProjCoordinate(easting, point.y * unit), new ProjCoordinate());
  }

  /** A Mercator map repeats itself beyond the antimeridian, where Proj4J would clamp it. */
  private static double wrapped(double easting, Projection mercator) {
    double halfWidth = Math.PI * mercator.getEquatorRadius() * mercator.getScaleFactor();
    double fromCentre = easting - mercator.getFalseEasting();
    return Math.abs(fromCentre) <= halfWidth * (1 + EDGE_TOLERANCE)
        ? easting
        : mercator.getFalseEasting() + Math.IEEEremainder(fromCentre, 2 * halfWidth);
  }

  private Coordinate fromDegrees(ProjCoordinate degrees) {
    if (target.system instanceof ReferenceSystem.Geographic system) {
      return new Coordinate(system.fromDegrees(degrees.x), system.fromDegrees(degrees.y));
    }
    Projection projection = Objects.requireNonNull(target.projection);
    ProjCoordinate metres = projection.project(degrees, new ProjCoordinate());
    double unit = ((ReferenceSystem.Projected) target.system).metresPerUnit();
    return new Coordinate(metres.x / unit, metres.y / unit);
  }

  /** Null if latitude and longitude stay the same. */
  private static @Nullable CoordinateTransform shift(EpsgSystem from, EpsgSystem to) {
    if (from.datum() == to.datum()) {
      return null;
    }
    DatumShifts.Shift first = onlyShift(from, SpatialError.TRANSFORM_SOURCE_SHIFT);
    DatumShifts.Shift second = onlyShift(to, SpatialError.TRANSFORM_TARGET_SHIFT);
    return first.equals(second) && from.semiMajorAxis() == to.semiMajorAxis()
        ? null
        : new BasicCoordinateTransform(geographic(from, first), geographic(to, second));
  }

  private static DatumShifts.Shift onlyShift(EpsgSystem system, SpatialError ifMissing) {
    Set<DatumShifts.Shift> shifts = DatumShifts.of(system);
    if (shifts.isEmpty()) {
      throw ifMissing.with(system.srid());
    }
    if (shifts.size() > 1) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "ST_Transform between "
              + system.datum().text("name")
              + " and another datum, for which EPSG defines several regional shifts");
    }
    return shifts.iterator().next();
  }

  private static CoordinateReferenceSystem geographic(EpsgSystem system, DatumShifts.Shift shift) {
    String values = shift.values().stream().map(String::valueOf).collect(Collectors.joining(","));
    return create("+proj=longlat " + ellipsoid(system) + " +towgs84=" + values);
  }

  private static Projection projection(EpsgSystem system) {
    int method = system.method().code("code");
    boolean reversed =
        system.axes().stream().anyMatch(axis -> axis.text("direction").matches("west|south"));
    if (!METHODS.containsKey(method) || reversed) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "ST_Transform with the projection " + system.method().text("name"));
    }
    Map<String, Double> values = new TreeMap<>();
    for (Row parameter : system.parameters()) {
      values.put(parameterName(parameter.code("parameter")), Units.standard(parameter, "value"));
    }
    if (method == LAMBERT_ONE_PARALLEL) {
      values.put("lat_1", values.getOrDefault("lat_0", 0.0));
    } else if (method == POLAR_BY_SCALE) {
      values.put("lat_ts", values.getOrDefault("lat_0", 0.0));
    } else if (method == POLAR_BY_PARALLEL) {
      values.put("lat_0", Math.copySign(90, values.getOrDefault("lat_ts", 0.0)));
    }
    StringBuilder text = new StringBuilder("+proj=" + METHODS.get(method) + " ");
    text.append(method == PSEUDO_MERCATOR ? sphere(system) : ellipsoid(system));
    values.forEach((name, value) ->
        text.append(" +" + name + "=" + BigDecimal.valueOf(value).toPlainString()));
    return create(text.toString()).getProjection();
  }

  private static String parameterName(int code) {
    return switch (code) {
      case 8801, 8821 -> "lat_0";
      case 8802, 8822, 8833 -> "lon_0";
      case 8805 -> "k_0";
      case 8806, 8826 -> "x_0";
      case 8807, 8827 -> "y_0";
      case 8823 -> "lat_1";
      case 8824 -> "lat_2";
      case 8832 -> "lat_ts";
      default -> throw new IllegalStateException("unexpected EPSG parameter " + code);
    };
  }

  private static String ellipsoid(EpsgSystem system) {
    double major = system.semiMajorAxis();
    double inverse = system.inverseFlattening();
    return inverse == 0 ? sphere(system) : "+a=" + major + " +b=" + (major - major / inverse);
  }

  private static String sphere(EpsgSystem system) {
    return "+a=" + system.semiMajorAxis() + " +b=" + system.semiMajorAxis();
  }

  private static CoordinateReferenceSystem create(String parameters) {
    return new CRSFactory().createFromParameters(null, parameters);
  }
}
