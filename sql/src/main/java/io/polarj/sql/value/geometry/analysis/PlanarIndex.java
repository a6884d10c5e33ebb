package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.algorithm.RayCrossingCounter;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineSegment;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.operation.relateng.RelateNG;

/** What is built on demand to search a Cartesian shape that is not empty. Not thread-safe. */
@NullMarked
final class PlanarIndex {
  private final List<Geometry> parts;
  private final boolean mixed;
  private final int size;
  private final int paths;
  private @Nullable Geometry geometry;
  private @Nullable RelateNG prepared;
  private @Nullable List<LineSegment> edges;
  private @Nullable BoxTree<LineSegment> tree;
  private @Nullable List<PlanarIndex> members;
  private @Nullable BoxTree<Integer> partTree;
  private PlanarWork.@Nullable Cost ownCost;

  /** The parts of a {@code mixed} shape can overlap, or differ in dimension. */
  PlanarIndex(List<Geometry> parts, boolean mixed) {
    this.parts = parts;
    this.mixed = mixed && parts.size() > 1;
    int vertices = 0;
    int holes = 0;
    for (Geometry part : parts) {
      vertices += part.getNumPoints();
      holes += part instanceof Polygon polygon ? polygon.getNumInteriorRing() : 0;
    }
    size = vertices;
    paths = parts.size() + holes;
  }

  /** The shape without nested and empty collections. */
  Geometry geometry(Budget budget) {
    if (geometry == null) {
      geometry = mixed ? collection(budget) : Geometries.FACTORY.buildGeometry(parts);
    }
    return geometry;
  }

  /** JTS searches the polygons of a collection one by one, but indexes those of a multipolygon. */
  private Geometry collection(Budget budget) {
    List<Geometry> areas = parts.stream().filter(Polygon.class::isInstance).toList();
    List<Geometry> result = new ArrayList<>(parts);
    if (!PlanarWork.isSmall(size)
        && !areas.isEmpty()
        && Clusters.of(areas, budget).size() == areas.size()) {
      result.removeIf(Polygon.class::isInstance);
      result.add(Geometries.FACTORY.buildGeometry(areas));
    } else if (!areas.isEmpty()) {
      return Geometries.collection(GeometryType.GEOMCOLLECTION, result);
    }
    return Geometries.FACTORY.buildGeometry(result);
  }

  List<Geometry> parts() {
    return parts;
  }

  boolean isMixed() {
    return mixed;
  }

  /** The number of vertices. */
  int size() {
    return size;
  }

  /** The number of points, lines and rings. */
  int paths() {
    return paths;
  }

  RelateNG prepared(Budget budget) {
    if (prepared == null) {
      prepared = RelateNG.prepare(geometry(budget));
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

  /** The index of one part. */
  PlanarIndex part(int number) {
    if (members == null) {
      members =
          parts.size() == 1
              ? List.of(this)
              : parts.stream().map(part -> new PlanarIndex(List.of(part), false)).toList();
    }
    return members.get(number);
  }

  /** The index of some distinct parts. That of one part, or of all, is kept. */
  PlanarIndex subset(List<Integer> numbers) {
    if (numbers.size() == parts.size()) {
      return this;
    }
    return numbers.size() == 1
        ? part(numbers.getFirst())
        : new PlanarIndex(numbers.stream().map(parts::get).toList(), mixed);
  }

  /** The numbers of the parts, by their envelopes. */
  BoxTree<Integer> partTree(Budget budget) {
    if (partTree == null) {
      partTree =
          BoxTree.of(
              IntStream.range(0, parts.size()).boxed().toList(),
              i -> Box.of(parts.get(i).getEnvelopeInternal()),
              budget);
    }
    return partTree;
  }

  /** Whether a point lies in or on one of the parts. */
  boolean covers(Coordinate point, Budget budget) {
    return partTree(budget).anyMatch(Box.of(point), budget, i -> part(i).partCovers(point, budget));
  }

  /** The numbers of the parts that a point lies in or on. */
  List<Integer> covering(Coordinate point, Budget budget) {
    List<Integer> numbers = new ArrayList<>();
    partTree(budget).search(Box.of(point), budget, numbers::add);
    numbers.removeIf(i -> !part(i).partCovers(point, budget));
    return numbers;
  }

  private boolean partCovers(Coordinate point, Budget budget) {
    boolean isArea = parts.getFirst() instanceof Polygon;
    Box ray = Box.of(point).union(Box.of(isArea ? Double.MAX_VALUE : point.x, point.y, 0));
    RayCrossingCounter counter = new RayCrossingCounter(point);
    tree(budget).search(ray, budget, edge -> counter.countSegment(edge.p0, edge.p1));
    return isArea
        ? counter.isPointInPolygon()
        : counter.isOnSegment() || point.equals2D(parts.getFirst().getCoordinate());
  }

  /** The cost of intersecting the shape with itself. */
  PlanarWork.Cost ownCost(Budget budget) {
    if (ownCost == null) {
      ownCost = PlanarWork.measure(this, budget);
    }
    return ownCost;
  }
}
