package io.polarj.sql.value.geometry.srs;

import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.proj4j.ProjCoordinate;
import org.locationtech.proj4j.proj.MercatorProjection;
import org.locationtech.proj4j.proj.Projection;

/**
 * The map of a projected system: converts between degrees on its datum and its own axes and unit,
 * through Proj4J. Not thread-safe.
 */
@NullMarked
final class MapProjection {
  /** A rounded easting of the map's edge stays on its side of the antimeridian. */
  private static final double EDGE_TOLERANCE = 1e-9;

  /** Some projections are series, whose inverse is inexact far from their region. */
  private static final double ROUND_TRIP_METRES = 1000;

  private final Projection projection;
  private final boolean mercator;
  private final double metresPerUnit;
  private final String axes;

  MapProjection(EpsgSystem system) {
    projection = ProjectionMethods.of(system);
    mercator = projection instanceof MercatorProjection;
    metresPerUnit = Units.factor(system.unit());
    axes =
        system.axes().stream().map(axis -> axis.text("direction")).collect(Collectors.joining(" "));
  }

  /** Null for a position that is not on the map, such as a pole on Mercator's. */
  @Nullable Coordinate forward(ProjCoordinate degrees) {
    ProjCoordinate metres = projection.project(degrees, new ProjCoordinate());
    if (!metres.hasValidXandYOrdinates() || (mercator && Math.abs(degrees.y) == 90)) {
      return null;
    }
    return turned(metres.x / metresPerUnit, metres.y / metresPerUnit);
  }

  /**
   * Null for a point that is the image of no position, such as an easting with its zone as a
   * prefix. Proj4J returns an arbitrary position for some, so the result is projected again.
   */
  @Nullable ProjCoordinate inverse(Coordinate point) {
    Coordinate upright = turned(point.x * metresPerUnit, point.y * metresPerUnit);
    ProjCoordinate metres =
        new ProjCoordinate(mercator ? wrapped(upright.x) : upright.x, upright.y);
    ProjCoordinate degrees = projection.inverseProject(metres, new ProjCoordinate(0, 0));
    if (mercator) {
      return degrees;
    }
    if (!degrees.hasValidXandYOrdinates()) {
      return null;
    }
    ProjCoordinate again = projection.project(degrees, new ProjCoordinate());
    return Math.hypot(again.x - metres.x, again.y - metres.y) <= ROUND_TRIP_METRES ? degrees : null;
  }

  /**
   * Converts between easting and northing and the system's axes, in either direction. As in MySQL,
   * the easting comes first unless both axes are reversed.
   */
  private Coordinate turned(double x, double y) {
    return switch (axes) {
      case "west south" -> new Coordinate(-x, -y);
      case "south west" -> new Coordinate(-y, -x);
      default -> new Coordinate(x, y);
    };
  }

  /** A Mercator map repeats itself beyond the antimeridian, where Proj4J would clamp it. */
  private double wrapped(double easting) {
    double halfWidth = Math.PI * projection.getEquatorRadius() * projection.getScaleFactor();
    double fromCentre = easting - projection.getFalseEasting();
    return Math.abs(fromCentre) <= halfWidth * (1 + EDGE_TOLERANCE)
        ? easting
        : projection.getFalseEasting() + Math.IEEEremainder(fromCentre, 2 * halfWidth);
  }
}
