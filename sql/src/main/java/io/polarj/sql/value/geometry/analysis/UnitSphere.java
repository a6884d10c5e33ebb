package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/** Measures on a sphere. The distance of two points is the haversine of their angle. */
@NullMarked
public final class UnitSphere extends Metric {
  /** Exceeds the rounding error of a position. */
  private static final double MARGIN = 1e-14;

  private final double radians;

  public UnitSphere(ReferenceSystem.Geographic system) {
    radians = Math.PI / system.halfCircle();
  }

  /** The smallest angle between a point of each array, in radians. */
  public double angle(Coordinate[] a, Coordinate[] b, Budget budget) {
    VertexIndex index = new VertexIndex(b, this, budget);
    double nearest = 1;
    for (Coordinate from : a) {
      nearest = index.distance(from, nearest);
    }
    return 2 * Math.asin(Math.sqrt(nearest));
  }

  @Override
  public double distance(Coordinate a, Coordinate b) {
    double north = Math.sin((b.y * radians - a.y * radians) / 2);
    double east = Math.sin((b.x * radians - a.x * radians) / 2);
    return north * north + Math.cos(a.y * radians) * Math.cos(b.y * radians) * (east * east);
  }

  @Override
  Box position(Coordinate point) {
    double radius = Math.cos(point.y * radians);
    return Box.of(
        radius * Math.cos(point.x * radians),
        radius * Math.sin(point.x * radians),
        Math.sin(point.y * radians));
  }

  @Override
  double lowerBound(double chord) {
    double half = Math.max(0, chord - MARGIN) / 2;
    return half * half;
  }
}
