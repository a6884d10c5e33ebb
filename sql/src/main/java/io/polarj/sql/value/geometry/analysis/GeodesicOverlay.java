package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Location;

/**
 * Set operations on the ellipsoid. A piece of an edge bounds the result if the result covers one of
 * its sides, and is a line of the result if it covers the piece but neither side. Single use.
 */
@NullMarked
final class GeodesicOverlay {
  private static final int BYTES_PER_PIECE = 1000;

  private final SetOperation operation;
  private final ReferenceSystem.Geographic system;
  private final ReferenceSystem.Geographic inDegrees;
  private final Budget budget;
  private final GeodesicIndex first;
  private final GeodesicIndex second;
  private final GeodesicNodes nodes;
  private final GeodesicRings boundary;
  private final Set<Set<Coordinate>> seen = new HashSet<>();
  private final List<Geometry> lines = new ArrayList<>();
  private final Set<Coordinate> candidatePoints = new LinkedHashSet<>();

  private GeodesicOverlay(SetOperation operation, Shape a, Shape b, Budget budget) {
    this.operation = operation;
    this.budget = budget;
    system = (ReferenceSystem.Geographic) a.system();
    inDegrees = new ReferenceSystem.Geographic(system.srid(), true, 180, system.ellipsoid());
    List<GeodesicIndex> snapped =
        GeodesicSnapping.apply(
            List.of(a.geodesic(budget).unambiguous(), b.geodesic(budget).unambiguous()), budget);
    first = snapped.getFirst();
    second = snapped.getLast();
    nodes = new GeodesicNodes(system.ellipsoid(), budget);
    boundary = new GeodesicRings(inDegrees, budget);
  }

  static List<Geometry> apply(SetOperation operation, Shape a, Shape b, Budget budget) {
    GeodesicOverlay overlay = new GeodesicOverlay(operation, a, b, budget);
    overlay.follow(overlay.first);
    overlay.follow(overlay.second);
    return overlay.result();
  }

  private void follow(GeodesicIndex shape) {
    GeodesicNoding noding = new GeodesicNoding(system.ellipsoid(), List.of(first, second), budget);
    for (GeodesicIndex.Edge edge : shape.edges()) {
      if (edge.arc().length() == 0) {
        candidatePoints.add(nodes.intern(edge.arc().from()));
      }
      noding.pieces(edge.arc()).forEach(this::add);
    }
  }

  private void add(GeodesicNoding.Piece piece) {
    budget.reserve(BYTES_PER_PIECE);
    Coordinate from = nodes.intern(piece.from());
    Coordinate to = nodes.intern(piece.to());
    if (from == to || !seen.add(Set.of(from, to))) {
      return;
    }
    Neighbourhood a = first.around(piece.middle(), budget);
    Neighbourhood b = second.around(piece.middle(), budget);
    boolean left = coversTowards(a, b, piece.azimuth() - 90);
    boolean right = coversTowards(a, b, piece.azimuth() + 90);
    if (left != right) {
      boundary.add(left ? from : to, left ? to : from);
    } else if (!left && covers(a, b)) {
      lines.add(Geometries.FACTORY.createLineString(new Coordinate[] {from, to}));
    } else if (!left && operation == SetOperation.INTERSECTION) {
      candidatePoints.addAll(List.of(from, to));
    }
  }

  private boolean covers(Neighbourhood a, Neighbourhood b) {
    return operation.includes(a.location() != Location.EXTERIOR, b.location() != Location.EXTERIOR);
  }

  private boolean coversTowards(Neighbourhood a, Neighbourhood b, double azimuth) {
    return operation.includes(a.hasAreaTowards(azimuth), b.hasAreaTowards(azimuth));
  }

  private List<Geometry> result() {
    List<Geometry> parts = new ArrayList<>(boundary.polygons());
    parts.addAll(lines);
    GeodesicIndex covered = parts.isEmpty() ? null : new GeodesicIndex(parts, inDegrees, budget);
    for (Coordinate point : candidatePoints) {
      if (covers(first.around(point, budget), second.around(point, budget))
          && (covered == null || covered.around(point, budget).location() == Location.EXTERIOR)) {
        parts.add(Geometries.FACTORY.createPoint(point));
      }
    }
    return parts.stream().map(this::inOwnUnit).toList();
  }

  private Geometry inOwnUnit(Geometry part) {
    Geometry copy = part.copy();
    copy.apply((Coordinate point) -> point.setCoordinate(Arc.fromDegrees(point, system)));
    return copy;
  }
}
