package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.algorithm.LineIntersector;
import org.locationtech.jts.algorithm.RobustLineIntersector;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineSegment;
import org.locationtech.jts.geom.Polygonal;

/**
 * Admits operations to JTS, which KILL cannot interrupt and whose time and memory are quadratic for
 * some shapes. An interruptible pass first counts the pairs of edges that JTS will compare and the
 * crossings that it will store. It reserves their memory, and refuses more than seconds of work.
 */
@NullMarked
final class PlanarWork {
  private static final int SMALL = 128;

  private static final Cost MAX = new Cost(30_000_000, 500_000);

  /** About a tenth of a second. */
  private static final Cost BRIEF = new Cost(200_000, 5_000);

  private static final long BYTES_PER_CROSSING = 1000;

  /** JTS scans envelopes and vertices in tight loops. So many of them count as one comparison. */
  private static final int SCANS_PER_COMPARISON = 32;

  record Cost(long comparisons, long crossings) {
    Cost plus(Cost other) {
      return new Cost(comparisons + other.comparisons, crossings + other.crossings);
    }

    boolean exceeds(Cost limit) {
      return comparisons > limit.comparisons || crossings > limit.crossings;
    }
  }

  private final LineIntersector intersector = new RobustLineIntersector();
  private long comparisons;
  private long crossings;

  /** Shapes with so few vertices in all are admitted without counting. */
  static boolean isSmall(int vertices) {
    return vertices <= SMALL;
  }

  /** Whether JTS intersects the shape with itself quickly enough to need no interruption. */
  static boolean isBrief(PlanarIndex shape, Budget budget) {
    return isSmall(shape.size()) || new PlanarWork().compareEdges(shape, shape, BRIEF, budget);
  }

  static void admit(PlanarIndex shape, Budget budget) {
    if (!isSmall(shape.size())) {
      admit(shape.ownCost(budget), budget);
    }
  }

  /** If JTS indexes only the first shape, it scans the second once for each path of the first. */
  static void admit(PlanarIndex first, PlanarIndex second, boolean indexesBoth, Budget budget) {
    budget.step();
    if (isSmall(first.size() + second.size())
        || (second.size() == 1 && first.parts().size() == 1)) {
      return;
    }
    PlanarWork work = new PlanarWork();
    boolean firstIsLarger = first.size() >= second.size();
    work.requireEdges(firstIsLarger ? first : second, firstIsLarger ? second : first, budget);
    work.locate(second, first, budget);
    if (indexesBoth) {
      work.locate(first, second, budget);
      // An overlay tries the envelope of each shell for each hole.
      long parts = (long) first.parts().size() + second.parts().size();
      work.count((first.paths() + second.paths() - parts) * parts / SCANS_PER_COMPARISON);
    } else {
      work.count(scans(first, second) / SCANS_PER_COMPARISON);
    }
    admit(work.cost().plus(first.ownCost(budget)).plus(second.ownCost(budget)), budget);
  }

  static long scans(PlanarIndex indexed, PlanarIndex scanned) {
    return (long) indexed.paths() * scanned.size();
  }

  private static void admit(Cost cost, Budget budget) {
    require(cost);
    budget.reserve(cost.crossings * BYTES_PER_CROSSING);
  }

  private static void require(Cost cost) {
    if (cost.exceeds(MAX)) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "geometries with so many entangled parts or edges; simplify or split them");
    }
  }

  /** The cost of intersecting a shape with itself. */
  static Cost measure(PlanarIndex shape, Budget budget) {
    PlanarWork work = new PlanarWork();
    work.requireEdges(shape, shape, budget);
    if (Geometries.type(shape.geometry(budget)) == GeometryType.GEOMCOLLECTION) {
      work.locate(shape, shape, budget);
    }
    return new Cost(work.comparisons, work.crossings / 2);
  }

  /** Whether two single parts can have a point in common. */
  boolean meet(PlanarIndex a, PlanarIndex b, Budget budget) {
    if (a.size() < b.size()) {
      return meet(b, a, budget);
    }
    if (b.size() == 1 || a.covers(firstVertex(b), budget) || b.covers(firstVertex(a), budget)) {
      return true;
    }
    for (LineSegment edge : b.edges()) {
      count(1);
      if (a.tree(budget).anyMatch(PlanarIndex.box(edge), budget, other -> intersect(edge, other))) {
        return true;
      }
    }
    return false;
  }

  private static Coordinate firstVertex(PlanarIndex part) {
    return part.parts().getFirst().getCoordinate();
  }

  void count(long moreComparisons) {
    comparisons += moreComparisons;
    require(cost());
  }

  private Cost cost() {
    return new Cost(comparisons, crossings);
  }

  private void requireEdges(PlanarIndex a, PlanarIndex b, Budget budget) {
    compareEdges(a, b, MAX, budget);
    require(cost());
  }

  /** Returns false as soon as the cost exceeds the limit. */
  private boolean compareEdges(PlanarIndex a, PlanarIndex b, Cost limit, Budget budget) {
    BoxTree<LineSegment> tree = a.tree(budget);
    for (LineSegment edge : b.edges()) {
      tree.search(PlanarIndex.box(edge), budget, other -> compare(edge, other));
      if (cost().exceeds(limit)) {
        return false;
      }
    }
    return true;
  }

  private void compare(LineSegment edge, LineSegment other) {
    if (edge.p0 == other.p0 || edge.p0 == other.p1 || edge.p1 == other.p0) {
      comparisons++; // The same edge, or the next one of its path.
    } else if (intersect(edge, other)) {
      crossings++;
    }
  }

  private boolean intersect(LineSegment edge, LineSegment other) {
    comparisons++;
    intersector.computeIntersection(edge.p0, edge.p1, other.p0, other.p1);
    return intersector.hasIntersection();
  }

  /**
   * JTS locates a vertex of each path by a horizontal ray. It tries the polygons of a collection
   * one after another, and in another shape also the lines.
   */
  private void locate(PlanarIndex shape, PlanarIndex in, Budget budget) {
    Geometry geometry = in.geometry(budget);
    if (geometry.getDimension() == 0) {
      return;
    }
    long members =
        geometry instanceof Polygonal
            ? 1
            : Geometries.members(geometry).stream()
                .filter(member -> member.getDimension() >= (shape == in ? 2 : 1))
                .count();
    BoxTree<LineSegment> tree = in.tree(budget);
    for (Geometry part : shape.parts()) {
      for (Coordinate[] path : Geometries.paths(part)) {
        Box ray = new Box(-Double.MAX_VALUE, path[0].y, 0, Double.MAX_VALUE, path[0].y, 0);
        tree.search(ray, budget, _ -> comparisons++);
        count(members / SCANS_PER_COMPARISON);
      }
    }
  }
}
