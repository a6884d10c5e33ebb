package io.polarj.sql.value.geometry.analysis;

import java.util.ArrayList;
import java.util.List;
import net.sf.geographiclib.Geodesic;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/**
 * A point, line or ring on the ellipsoid. A ring encloses the smaller of its two sides, whatever
 * its direction. Repeated vertices are left out, and a point is one arc without length.
 */
@NullMarked
final class GeodesicPath {
  enum Role {
    POINT,
    LINE,
    SHELL,
    HOLE
  }

  /** Below so many square metres, rounding can change the sign of a ring's area. */
  private static final double MIN_SIGNED_AREA = 1;

  private final Role role;
  private final int part;
  private final List<Arc> arcs = new ArrayList<>();
  private boolean enclosesLeft;
  private boolean enclosesNorthPole;
  private boolean enclosesSouthPole;
  private double area;

  /** The vertices are in degrees. The rings of a polygon have the same {@code part}. */
  GeodesicPath(Role role, int part, List<Coordinate> vertices, Geodesic ellipsoid, Budget budget) {
    this.role = role;
    this.part = part;
    List<Coordinate> distinct = withoutRepeats(vertices);
    for (int i = 1; i < distinct.size(); i++) {
      budget.step();
      arcs.add(new Arc(ellipsoid, distinct.get(i - 1), distinct.get(i)));
    }
    if (arcs.isEmpty()) {
      arcs.add(new Arc(ellipsoid, vertices.getFirst(), vertices.getFirst()));
    }
    if (isRing()) {
      findEnclosedSide(ellipsoid.EllipsoidArea() / 2, budget);
    }
  }

  /** A pole is one point at any longitude. The ends stay as they are, so a ring stays closed. */
  private static List<Coordinate> withoutRepeats(List<Coordinate> vertices) {
    List<Coordinate> distinct = new ArrayList<>(List.of(vertices.getFirst()));
    for (Coordinate vertex : vertices) {
      Coordinate previous = distinct.getLast();
      if (vertex.y != previous.y || (vertex.x != previous.x && Math.abs(vertex.y) != 90)) {
        distinct.add(vertex);
      } else if (distinct.size() > 1) {
        distinct.set(distinct.size() - 1, vertex);
      }
    }
    return distinct;
  }

  private void findEnclosedSide(double hemisphere, Budget budget) {
    budget.steps(arcs.size());
    double below = arcs.stream().mapToDouble(Arc::areaToEquator).sum();
    long turns = Math.round(arcs.stream().mapToDouble(Arc::eastward).sum() / 360);
    if (turns % 2 == 0) {
      // Both poles are on one side, and the other side has the area of the sum.
      enclosesNorthPole = Math.abs(below) > hemisphere;
      enclosesSouthPole = enclosesNorthPole;
      enclosesLeft = (below < 0) != enclosesNorthPole;
      area = Math.min(Math.abs(below), 2 * hemisphere - Math.abs(below));
      if (Math.abs(below) < MIN_SIGNED_AREA) {
        orientByTurns();
      }
    } else {
      enclosesNorthPole = below == 0 ? turns > 0 : below * turns > 0;
      enclosesSouthPole = !enclosesNorthPole;
      enclosesLeft = (turns > 0) == enclosesNorthPole;
      area = hemisphere - Math.abs(below);
    }
  }

  /** A small ring that does not cross itself turns by a full circle towards its inside. */
  private void orientByTurns() {
    double right = 0;
    for (int i = 0; i < arcs.size(); i++) {
      right += arcs.get(i).turnInto(arcs.get((i + 1) % arcs.size()));
    }
    if (Math.abs(Math.abs(right) - 360) < 1) {
      enclosesLeft = right < 0;
    }
  }

  Role role() {
    return role;
  }

  int part() {
    return part;
  }

  List<Arc> arcs() {
    return arcs;
  }

  boolean isRing() {
    return role == Role.SHELL || role == Role.HOLE;
  }

  /** Whether a ring runs counter-clockwise. */
  boolean enclosesLeft() {
    return enclosesLeft;
  }

  /** Whether the polygon lies to the left of its ring. */
  boolean hasInteriorOnLeft() {
    return enclosesLeft == (role == Role.SHELL);
  }

  boolean enclosesPole(int latitude) {
    return latitude > 0 ? enclosesNorthPole : enclosesSouthPole;
  }

  /** The area that a ring encloses, in square metres. */
  double area() {
    return area;
  }
}
