package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineSegment;
import org.locationtech.jts.operation.relateng.RelateNG;

/** What is built on demand to search a Cartesian shape that is not empty. Not thread-safe. */
@NullMarked
final class PlanarIndex {
  private final List<Geometry> parts;
  private final Geometry geometry;
  private final int size;
  private @Nullable RelateNG prepared;
  private @Nullable List<LineSegment> edges;
  private @Nullable BoxTree<LineSegment> tree;
  private PlanarWork.@Nullable Cost ownCost;

  PlanarIndex(List<Geometry> parts, boolean mixed) {
    this.parts = parts;
    geometry =
        mixed
            ? Geometries.FACTORY.createGeometryCollection(parts.toArray(Geometry[]::new))
            : parts.size() == 1 ? parts.getFirst() : Geometries.FACTORY.buildGeometry(parts);
    size = geometry.getNumPoints();
  }

  /** The shape without nested and empty collections. */
  Geometry geometry() {
    return geometry;
  }

  List<Geometry> parts() {
    return parts;
  }

  /** The number of vertices. */
  int size() {
    return size;
  }

  RelateNG prepared() {
    if (prepared == null) {
      prepared = RelateNG.prepare(geometry);
    }
    return prepared;
  }

  /** A point is an edge without length. */
  List<LineSegment> edges() {
    if (edges == null) {
      edges = new ArrayList<>(size);
      for (Geometry part : parts) {
        for (Coordinate[] path : Geometries.paths(part)) {
          for (int i = Math.min(1, path.length - 1); i < path.length; i++) {
            edges.add(new LineSegment(path[Math.max(0, i - 1)], path[i]));
          }
        }
      }
    }
    return edges;
  }

  BoxTree<LineSegment> tree(Budget budget) {
    if (tree == null) {
      tree = BoxTree.of(edges(), PlanarIndex::box, budget);
    }
    return tree;
  }

  static Box box(LineSegment edge) {
    return Box.of(edge.p0).union(Box.of(edge.p1));
  }

  /** The cost of intersecting the shape with itself. */
  PlanarWork.Cost ownCost(Budget budget) {
    if (ownCost == null) {
      ownCost = PlanarWork.measure(this, this, budget);
    }
    return ownCost;
  }
}
