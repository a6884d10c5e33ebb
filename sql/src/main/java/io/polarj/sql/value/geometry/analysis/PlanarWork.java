package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.geometry.Geometries;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.algorithm.LineIntersector;
import org.locationtech.jts.algorithm.RobustLineIntersector;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineSegment;

/**
 * Admits operations to JTS, which KILL cannot interrupt and whose time and memory are quadratic for
 * some shapes. An interruptible pass first counts the pairs of edges that JTS will compare and the
 * crossings that it will store. It reserves their memory, and refuses more than seconds of work.
 */
@NullMarked
final class PlanarWork {
  /** Shapes with fewer vertices in all are admitted without counting. */
  private static final int SMALL = 128;

  private static final long MAX_COMPARISONS = 30_000_000;
  private static final long MAX_CROSSINGS = 500_000;
  private static final long BYTES_PER_CROSSING = 1000;

  /** JTS compares the envelopes of parts in nested loops. So many count as one comparison. */
  private static final int PART_PAIRS_PER_COMPARISON = 16;

  record Cost(long comparisons, long crossings) {
    Cost plus(Cost other) {
      return new Cost(comparisons + other.comparisons, crossings + other.crossings);
    }
  }

  private final LineIntersector intersector = new RobustLineIntersector();
  private long comparisons;
  private long crossings;

  private PlanarWork() {}

  static void admit(PlanarIndex shape, Budget budget) {
    if (shape.size() > SMALL) {
      admit(shape.ownCost(budget), budget);
    }
  }

  static void admit(PlanarIndex larger, PlanarIndex smaller, Budget budget) {
    if (larger.size() + smaller.size() <= SMALL) {
      return;
    }
    if (smaller.size() == 1 && larger.geometry().getNumGeometries() == 1) {
      budget.step();
      return;
    }
    budget.steps(larger.size());
    admit(
        measure(larger, smaller, budget).plus(larger.ownCost(budget)).plus(smaller.ownCost(budget)),
        budget);
  }

  private static void admit(Cost cost, Budget budget) {
    require(cost.comparisons, cost.crossings);
    budget.reserve(cost.crossings * BYTES_PER_CROSSING);
  }

  static void require(long comparisons, long crossings) {
    if (comparisons > MAX_COMPARISONS || crossings > MAX_CROSSINGS) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "geometries with so many parts or entangled edges; simplify or split them");
    }
  }

  static Cost measure(PlanarIndex a, PlanarIndex b, Budget budget) {
    PlanarWork work = new PlanarWork();
    BoxTree<LineSegment> tree = a.tree(budget);
    for (LineSegment edge : b.edges()) {
      tree.search(PlanarIndex.box(edge), budget, other -> work.compare(edge, other));
      require(work.comparisons, work.crossings);
    }
    work.locate(a, b, budget);
    if (a != b) {
      work.locate(b, a, budget);
    }
    return new Cost(work.comparisons, a == b ? work.crossings / 2 : work.crossings);
  }

  private void compare(LineSegment edge, LineSegment other) {
    comparisons++;
    if (edge.p0 == other.p0 || edge.p0 == other.p1 || edge.p1 == other.p0) {
      return; // The same edge, or the next one of its path.
    }
    intersector.computeIntersection(edge.p0, edge.p1, other.p0, other.p1);
    crossings += intersector.hasIntersection() ? 1 : 0;
  }

  /** JTS locates a vertex of each path by a horizontal ray, and tries one part after another. */
  private void locate(PlanarIndex shape, PlanarIndex in, Budget budget) {
    if (in.geometry().getDimension() == 0) {
      return;
    }
    BoxTree<LineSegment> tree = in.tree(budget);
    for (Geometry part : shape.parts()) {
      for (Coordinate[] path : Geometries.paths(part)) {
        Box ray = new Box(-Double.MAX_VALUE, path[0].y, 0, Double.MAX_VALUE, path[0].y, 0);
        tree.search(ray, budget, _ -> comparisons++);
        comparisons += in.parts().size() / PART_PAIRS_PER_COMPARISON;
        require(comparisons, crossings);
      }
    }
  }
}
