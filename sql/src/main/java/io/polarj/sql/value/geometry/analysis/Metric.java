package io.polarj.sql.value.geometry.analysis;

import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/** A distance between points that grows with their straight distance in space. */
@NullMarked
abstract class Metric {
  public abstract double distance(Coordinate a, Coordinate b);

  abstract Box position(Coordinate point);

  /** At most the distance of two points whose positions are that far apart. */
  abstract double lowerBound(double chord);
}
