package io.polarj.sql.value.geometry.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import net.sf.geographiclib.Geodesic;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/** Gives points that coincide on the ellipsoid one identity. Not thread-safe. */
@NullMarked
final class GeodesicNodes {
  private final Geodesic ellipsoid;
  private final double snap;
  private final Budget budget;

  /** By their position along an oblique axis, which few points share. */
  private final TreeMap<Double, List<Coordinate>> nodes = new TreeMap<>();

  GeodesicNodes(Geodesic ellipsoid, Budget budget) {
    this(ellipsoid, 4 * Arc.TOLERANCE, budget);
  }

  /** Points coincide if they are at most {@code snap} metres apart. */
  GeodesicNodes(Geodesic ellipsoid, double snap, Budget budget) {
    this.snap = snap;
    this.ellipsoid = ellipsoid;
    this.budget = budget;
  }

  /** Returns the first point that was passed at this position. */
  Coordinate intern(Coordinate point) {
    Box position = Arc.position(ellipsoid, point);
    double key = 0.37 * position.minX() + 0.59 * position.minY() + 0.71 * position.minZ();
    for (List<Coordinate> candidates : nodes.subMap(key - snap, key + snap).values()) {
      for (Coordinate node : candidates) {
        budget.step();
        if (node.equals2D(point) || Arc.distance(ellipsoid, node, point) <= snap) {
          return node;
        }
      }
    }
    nodes.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(point);
    return point;
  }
}
