package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.analysis.GeodesicIndex.Edge;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import net.sf.geographiclib.Geodesic;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/**
 * Bends edges through the vertices that almost lie on them. Afterwards, two edges coincide or are
 * clearly apart. Otherwise a sliver about as wide as {@link Arc#TOLERANCE} could count as an edge
 * from one side and as an area from the other. Such slivers arise between short edges along one
 * parallel. Single use.
 */
@NullMarked
final class GeodesicSnapping {
  private static final double DISTANCE = 20 * Arc.TOLERANCE;

  private final List<GeodesicIndex> shapes;
  private final Geodesic ellipsoid;
  private final GeodesicNodes nodes;
  private final Budget budget;
  private boolean changed;

  private GeodesicSnapping(List<GeodesicIndex> shapes, Budget budget) {
    this.shapes = shapes;
    this.budget = budget;
    ellipsoid = shapes.getFirst().ellipsoid();
    nodes = new GeodesicNodes(ellipsoid, DISTANCE, budget);
  }

  /** Returns its argument if no edge moves noticeably. Points stay where they are. */
  static List<GeodesicIndex> apply(List<GeodesicIndex> shapes, Budget budget) {
    GeodesicSnapping snapping = new GeodesicSnapping(shapes, budget);
    List<List<List<Coordinate>>> vertices =
        shapes.stream()
            .map(shape -> shape.paths().stream().map(snapping::snapped).toList())
            .toList();
    if (!snapping.changed) {
      return shapes;
    }
    List<GeodesicIndex> result = new ArrayList<>();
    for (int i = 0; i < shapes.size(); i++) {
      result.add(shapes.get(i).withVertices(vertices.get(i), budget));
    }
    return result;
  }

  private List<Coordinate> snapped(GeodesicPath path) {
    Coordinate start = path.arcs().getFirst().from();
    if (path.role() == GeodesicPath.Role.POINT) {
      return List.of(start);
    }
    List<Coordinate> vertices = new ArrayList<>(List.of(node(start)));
    for (Arc arc : path.arcs()) {
      budget.reserve(Buffers.BYTES_PER_VERTEX);
      SortedMap<Double, Coordinate> between = new TreeMap<>();
      for (GeodesicIndex shape : shapes) {
        shape.search(arc.box().grown(DISTANCE), budget, edge -> addEnds(edge, arc, between));
      }
      between.values().forEach(vertex -> vertices.add(node(vertex)));
      vertices.add(node(arc.to()));
    }
    return vertices;
  }

  private void addEnds(Edge edge, Arc arc, SortedMap<Double, Coordinate> between) {
    for (Coordinate end : List.of(edge.arc().from(), edge.arc().to())) {
      if (edge.path().role() != GeodesicPath.Role.POINT
          && !end.equals2D(arc.from())
          && !end.equals2D(arc.to())
          && arc.isWithin(DISTANCE, end)) {
        changed |= !arc.isWithin(Arc.TOLERANCE / 2, end);
        between.put(Arc.distance(ellipsoid, arc.from(), end), end);
      }
    }
  }

  private Coordinate node(Coordinate vertex) {
    Coordinate node = nodes.intern(vertex);
    changed |= !node.equals2D(vertex) && Arc.distance(ellipsoid, node, vertex) > Arc.TOLERANCE / 2;
    return node;
  }
}
