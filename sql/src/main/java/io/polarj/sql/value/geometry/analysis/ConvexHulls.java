package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.algorithm.Orientation;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.CoordinateArrays;
import org.locationtech.jts.geom.Geometry;

/** Andrew's monotone chain, which KILL can interrupt. */
@NullMarked
public record ConvexHulls(Budget budget) {
  /** As in MySQL, a polygon runs counter-clockwise from the lowest of the leftmost vertices. */
  public Geometry of(Shape shape) {
    Coordinate[] vertices = shape.geometry().getCoordinates().clone();
    Arrays.sort(
        vertices,
        (a, b) -> {
          budget.step();
          return a.compareTo(b);
        });
    List<Coordinate> sorted = List.of(CoordinateArrays.removeRepeatedPoints(vertices));
    if (sorted.size() == 1) {
      return Geometries.FACTORY.createPoint(sorted.getFirst());
    }
    List<Coordinate> ring = chain(sorted);
    ring.removeLast();
    ring.addAll(chain(sorted.reversed()));
    return ring.size() == 3
        ? Geometries.FACTORY.createLineString(ring.subList(0, 2).toArray(Coordinate[]::new))
        : Geometries.FACTORY.createPolygon(ring.toArray(Coordinate[]::new));
  }

  /** The path from the first vertex to the last that has all others on its left. */
  private List<Coordinate> chain(List<Coordinate> sorted) {
    List<Coordinate> chain = new ArrayList<>();
    for (Coordinate vertex : sorted) {
      budget.step();
      while (chain.size() >= 2
          && Orientation.index(chain.get(chain.size() - 2), chain.getLast(), vertex)
              != Orientation.LEFT) {
        chain.removeLast();
      }
      chain.add(vertex);
    }
    return chain;
  }
}
