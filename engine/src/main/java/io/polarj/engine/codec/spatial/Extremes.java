package io.polarj.engine.codec.spatial;

import org.jspecify.annotations.NullMarked;

/** Collects the least and greatest coordinates of some points. Not thread-safe. */
@NullMarked
final class Extremes {
  private double minX = Double.POSITIVE_INFINITY;
  private double minY = Double.POSITIVE_INFINITY;
  private double maxX = Double.NEGATIVE_INFINITY;
  private double maxY = Double.NEGATIVE_INFINITY;

  void add(double x, double y) {
    minX = Math.min(minX, x);
    minY = Math.min(minY, y);
    maxX = Math.max(maxX, x);
    maxY = Math.max(maxY, y);
  }

  boolean isEmpty() {
    return minX > maxX;
  }

  Box box() {
    return new Box(minX, minY, maxX, maxY);
  }
}
