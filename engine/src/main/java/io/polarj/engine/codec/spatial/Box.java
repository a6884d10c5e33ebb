package io.polarj.engine.codec.spatial;

import org.jspecify.annotations.NullMarked;

/** A closed rectangle. On the globe, x is the longitude and y the latitude, both in degrees. */
@NullMarked
record Box(double minX, double minY, double maxX, double maxY) {
  Box grown(double dx, double dy) {
    return new Box(minX - dx, minY - dy, maxX + dx, maxY + dy);
  }

  /** The largest absolute value of a coordinate. */
  double magnitude() {
    return Math.max(Math.max(-minX, maxX), Math.max(-minY, maxY));
  }
}
