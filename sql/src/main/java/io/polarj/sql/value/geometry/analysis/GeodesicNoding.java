package io.polarj.sql.value.geometry.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.sf.geographiclib.Geodesic;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/**
 * Cuts arcs where other shapes meet them. Each piece between two nodes then lies entirely in the
 * interior, on the boundary or in the exterior of those shapes, so its midpoint stands for it.
 */
@NullMarked
record GeodesicNoding(Geodesic ellipsoid, List<GeodesicIndex> cutters, Budget budget) {
  /** A piece's midpoint, and its direction there. */
  record Piece(Coordinate from, Coordinate to, Coordinate middle, double azimuth) {}

  /** The points of {@code arc} where {@code other} crosses it, or where one of its ends lies. */
  static List<Coordinate> cuts(Arc arc, Arc other) {
    List<Coordinate> cuts = Stream.of(other.from(), other.to()).filter(arc::contains).toList();
    Coordinate crossing = cuts.isEmpty() ? arc.crossing(other) : null;
    return crossing == null ? cuts : List.of(crossing);
  }

  /** The pieces of an arc in their order. An arc without length has none. */
  List<Piece> pieces(Arc arc) {
    SortedMap<Double, Coordinate> nodes = new TreeMap<>();
    Box box = arc.box();
    for (GeodesicIndex cutter : cutters) {
      cutter.search(
          box,
          budget,
          edge -> {
            for (Coordinate cut : cuts(arc, edge.arc())) {
              nodes.put(Arc.distance(ellipsoid, arc.from(), cut), cut);
            }
          });
    }
    nodes.tailMap(arc.length() - 2 * Arc.TOLERANCE).clear();
    nodes.put(arc.length(), arc.to());
    List<Piece> pieces = new ArrayList<>();
    Coordinate from = arc.from();
    double start = 0;
    for (Map.Entry<Double, Coordinate> node : nodes.entrySet()) {
      budget.step();
      if (node.getKey() - start > 2 * Arc.TOLERANCE) {
        Coordinate middle = arc.at((start + node.getKey()) / 2);
        double azimuth = new Arc(ellipsoid, middle, arc.to()).azimuth();
        pieces.add(new Piece(from, node.getValue(), middle, azimuth));
        from = node.getValue();
        start = node.getKey();
      }
    }
    return pieces;
  }

  /** Whether an edge of a cutter comes near the arc. */
  boolean isNear(Arc arc) {
    boolean[] found = {false};
    Box box = arc.box();
    cutters.forEach(cutter -> cutter.search(box, budget, _ -> found[0] = true));
    return found[0];
  }
}
