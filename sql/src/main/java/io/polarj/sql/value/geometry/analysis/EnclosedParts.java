package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.algorithm.RectangleLineIntersector;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineSegment;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.geom.TopologyException;

/**
 * The parts of a cluster that lie inside the other operand of a set operation, away from all other
 * edges, such as the islands in a sea. JTS takes quadratic time for many of them, although their
 * share of the result needs no computation.
 */
@NullMarked
final class EnclosedParts {
  /** Relative to a coordinate, more than an overlay moves an edge. */
  private static final double MARGIN = 1e-10;

  private record Edge(int part, LineSegment segment) {}

  private final Predicate<Geometry> isOfFirst;
  private final Budget budget;
  private final List<Geometry> enclosed = new ArrayList<>();
  private final List<Geometry> rest = new ArrayList<>();

  EnclosedParts(List<Geometry> cluster, Predicate<Geometry> isOfFirst, Budget budget) {
    this.isOfFirst = isOfFirst;
    this.budget = budget;
    PlanarIndex index = new PlanarIndex(cluster, true);
    if (cluster.size() <= 2 || PlanarWork.isSmall(index.size())) {
      rest.addAll(cluster);
      return;
    }
    BoxTree<Edge> edges =
        BoxTree.of(
            IntStream.range(0, cluster.size())
                .boxed()
                .flatMap(i -> index.part(i).edges().stream().map(edge -> new Edge(i, edge)))
                .toList(),
            edge -> PlanarIndex.box(edge.segment),
            budget);
    for (int i = 0; i < cluster.size(); i++) {
      (isClear(index, i, edges) && isOnlyInOtherOperand(index, i) ? enclosed : rest)
          .add(cluster.get(i));
    }
  }

  /** Whether no edge of another part enters the envelope. */
  private boolean isClear(PlanarIndex cluster, int part, BoxTree<Edge> edges) {
    Envelope envelope = cluster.parts().get(part).getEnvelopeInternal();
    envelope.expandBy(MARGIN * PlanarOverlay.magnitude(cluster.parts().get(part)));
    RectangleLineIntersector rectangle = new RectangleLineIntersector(envelope);
    return !edges.anyMatch(
        Box.of(envelope),
        budget,
        edge -> edge.part != part && rectangle.intersects(edge.segment.p0, edge.segment.p1));
  }

  /** One vertex stands for a clear part. */
  private boolean isOnlyInOtherOperand(PlanarIndex cluster, int part) {
    Geometry own = cluster.parts().get(part);
    List<Integer> around = cluster.covering(own.getCoordinate(), budget);
    around.remove(Integer.valueOf(part));
    return !around.isEmpty()
        && around.stream()
            .allMatch(i -> isOfFirst.test(cluster.parts().get(i)) != isOfFirst.test(own));
  }

  /** The other parts of the cluster. There is at least one. */
  List<Geometry> rest() {
    return rest;
  }

  /** Returns the result for the whole cluster, given that for the {@link #rest}. */
  List<Geometry> complete(SetOperation operation, List<Geometry> ofRest) {
    List<Geometry> result = new ArrayList<>();
    List<Geometry> cutOut = new ArrayList<>();
    for (Geometry part : enclosed) {
      boolean inside = operation.includes(true, true);
      boolean around = operation.includes(!isOfFirst.test(part), isOfFirst.test(part));
      if (inside && !around) {
        result.add(part);
      } else if (!inside && around && part instanceof Polygon) {
        cutOut.add(part);
      }
    }
    result.addAll(cutOut.isEmpty() ? ofRest : without(ofRest, cutOut));
    return result;
  }

  /** The shell of a polygon that is cut out becomes a hole, and its holes become polygons. */
  private List<Geometry> without(List<Geometry> parts, List<Geometry> polygons) {
    List<Geometry> result = new ArrayList<>(parts);
    PlanarIndex index = new PlanarIndex(parts, true);
    Map<Integer, List<Coordinate[]>> ringsByPart = new HashMap<>();
    for (Geometry polygon : polygons) {
      List<Integer> around =
          parts.isEmpty() ? List.of() : index.covering(polygon.getCoordinate(), budget);
      if (around.isEmpty()) {
        throw new TopologyException("no area is around a hole", polygon.getCoordinate());
      }
      List<Coordinate[]> rings = Geometries.paths(polygon);
      ringsByPart
          .computeIfAbsent(around.getFirst(), i -> new ArrayList<>(Geometries.paths(parts.get(i))))
          .add(rings.getFirst());
      rings.stream().skip(1).map(Geometries.FACTORY::createPolygon).forEach(result::add);
    }
    ringsByPart.forEach((part, rings) -> result.set(part, Geometries.polygon(rings)));
    return result;
  }
}
