package io.polarj.sql.value.geometry.analysis;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Dimension;
import org.locationtech.jts.geom.IntersectionMatrix;
import org.locationtech.jts.geom.Location;

/** Computes the DE-9IM matrix of two geographic shapes, by locating the pieces of their edges. */
@NullMarked
final class GeodesicRelate {
  private final IntersectionMatrix matrix = new IntersectionMatrix();
  private final GeodesicIndex first;
  private final GeodesicIndex second;
  private final boolean stopsAtContact;
  private final Budget budget;

  private GeodesicRelate(Shape a, Shape b, boolean stopsAtContact, Budget budget) {
    first = a.geodesic(budget).unambiguous();
    second = b.geodesic(budget).unambiguous();
    this.stopsAtContact = stopsAtContact;
    this.budget = budget;
  }

  /** The matrix is only as complete as the relation needs. */
  static boolean holds(Relation relation, Shape a, Shape b, Budget budget) {
    GeodesicRelate relate = new GeodesicRelate(a, b, relation == Relation.INTERSECTS, budget);
    IntersectionMatrix matrix = relate.matrix;
    // Points cannot cover a line or a polygon, so there is no need to follow its edges.
    if (b.dimension() == 0 && a.dimension() > 0) {
      matrix.set(Location.INTERIOR, Location.EXTERIOR, a.dimension());
    } else {
      relate.follow(relate.first, relate.second, a.isMixed());
    }
    if (a.dimension() == 0 && b.dimension() > 0) {
      matrix.set(Location.EXTERIOR, Location.INTERIOR, b.dimension());
    } else {
      relate.follow(relate.second, relate.first, b.isMixed());
    }
    return relation.holds(matrix, a.dimension(), b.dimension());
  }

  private void follow(GeodesicIndex shape, GeodesicIndex other, boolean mixed) {
    GeodesicNoding noding =
        new GeodesicNoding(
            shape.ellipsoid(), mixed ? List.of(shape, other) : List.of(other), budget);
    boolean wasClear = false;
    for (GeodesicIndex.Edge edge : shape.edges()) {
      budget.step();
      if (stopsAtContact && matrix.isIntersects()) {
        return;
      }
      Arc arc = edge.arc();
      if (edge.path().role() == GeodesicPath.Role.POINT && !mixed) {
        add(shape, Location.INTERIOR, other.around(arc.from(), budget).location());
        continue;
      }
      // Away from the other shape, an arc lies where its predecessor does.
      boolean isInner = edge.index() > 0 && edge.index() < edge.path().arcs().size() - 1;
      boolean isClear = !noding.isNear(arc);
      if (!(isInner && isClear && wasClear)) {
        addNode(arc.from());
        noding.pieces(arc).forEach(this::addPiece);
      }
      wasClear = isClear;
    }
  }

  private void add(GeodesicIndex shape, int own, int other) {
    matrix.setAtLeast(shape == first ? own : other, shape == first ? other : own, Dimension.P);
  }

  private void addNode(Coordinate node) {
    matrix.setAtLeast(
        first.around(node, budget).location(), second.around(node, budget).location(), Dimension.P);
  }

  private void addPiece(GeodesicNoding.Piece piece) {
    addNode(piece.to());
    Neighbourhood a = first.around(piece.middle(), budget);
    Neighbourhood b = second.around(piece.middle(), budget);
    matrix.setAtLeast(a.location(), b.location(), Dimension.L);
    for (double side : new double[] {piece.azimuth() - 90, piece.azimuth() + 90}) {
      matrix.setAtLeast(areaLocation(a, side), areaLocation(b, side), Dimension.A);
    }
  }

  private static int areaLocation(Neighbourhood neighbourhood, double azimuth) {
    return neighbourhood.hasAreaTowards(azimuth) ? Location.INTERIOR : Location.EXTERIOR;
  }
}
