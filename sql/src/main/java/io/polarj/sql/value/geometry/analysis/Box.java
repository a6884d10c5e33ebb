package io.polarj.sql.value.geometry.analysis;

import java.util.Comparator;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;

/** An axis-parallel box in space. Boxes in the plane have z = 0. */
@NullMarked
record Box(double minX, double minY, double minZ, double maxX, double maxY, double maxZ) {
  static Box of(double x, double y, double z) {
    return new Box(x, y, z, x, y, z);
  }

  static Box of(Coordinate point) {
    return of(point.x, point.y, 0);
  }

  static Box of(Envelope envelope) {
    return new Box(
        envelope.getMinX(), envelope.getMinY(), 0, envelope.getMaxX(), envelope.getMaxY(), 0);
  }

  Box union(Box other) {
    return new Box(
        Math.min(minX, other.minX),
        Math.min(minY, other.minY),
        Math.min(minZ, other.minZ),
        Math.max(maxX, other.maxX),
        Math.max(maxY, other.maxY),
        Math.max(maxZ, other.maxZ));
  }

  Box grown(double by) {
    return new Box(minX - by, minY - by, minZ - by, maxX + by, maxY + by, maxZ + by);
  }

  boolean intersects(Box other) {
    return minX <= other.maxX
        && other.minX <= maxX
        && minY <= other.maxY
        && other.minY <= maxY
        && minZ <= other.maxZ
        && other.minZ <= maxZ;
  }

  double distance(Box other) {
    double x = Math.max(0, Math.max(minX - other.maxX, other.minX - maxX));
    double y = Math.max(0, Math.max(minY - other.maxY, other.minY - maxY));
    double z = Math.max(0, Math.max(minZ - other.maxZ, other.minZ - maxZ));
    return Math.sqrt(x * x + y * y + z * z);
  }

  /** The order of boxes along the longest side of this one. */
  Comparator<Box> longestAxis() {
    double x = maxX - minX;
    double y = maxY - minY;
    double z = maxZ - minZ;
    if (x >= y && x >= z) {
      return Comparator.comparingDouble(box -> box.minX + box.maxX);
    }
    return Comparator.comparingDouble(box -> y >= z ? box.minY + box.maxY : box.minZ + box.maxZ);
  }
}
