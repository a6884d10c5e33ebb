package io.polarj.sql.value.geometry.analysis;

import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Dimension;
import org.locationtech.jts.geom.IntersectionMatrix;
import org.locationtech.jts.geom.Location;

/** The topological relations of the OpenGIS standard. Disjoint is the negation of INTERSECTS. */
@NullMarked
public enum Relation {
  INTERSECTS,
  CONTAINS,
  WITHIN,
  EQUALS,
  TOUCHES,
  CROSSES,
  OVERLAPS;

  /** Whether the standard defines the relation for these dimensions. If not, MySQL returns NULL. */
  public boolean isDefined(int first, int second) {
    return switch (this) {
      case INTERSECTS, CONTAINS, WITHIN, EQUALS -> true;
      case TOUCHES -> first > 0 || second > 0;
      case CROSSES -> first < 2 && second > 0;
      case OVERLAPS -> first == second;
    };
  }

  /** Whether no further intersection can change the result of {@link #holds}. */
  boolean isDecidedBy(IntersectionMatrix matrix) {
    boolean firstProtrudes = matrix.get(Location.INTERIOR, Location.EXTERIOR) != Dimension.FALSE;
    boolean secondProtrudes = matrix.get(Location.EXTERIOR, Location.INTERIOR) != Dimension.FALSE;
    return switch (this) {
      case INTERSECTS -> matrix.isIntersects();
      case CONTAINS -> secondProtrudes;
      case WITHIN -> firstProtrudes;
      case EQUALS -> firstProtrudes || secondProtrudes;
      case TOUCHES -> matrix.get(Location.INTERIOR, Location.INTERIOR) != Dimension.FALSE;
      case CROSSES, OVERLAPS -> false;
    };
  }

  boolean holds(IntersectionMatrix matrix, int first, int second) {
    return switch (this) {
      case INTERSECTS -> matrix.isIntersects();
      case CONTAINS -> matrix.isContains();
      case WITHIN -> matrix.isWithin();
      case EQUALS -> matrix.isEquals(first, second);
      case TOUCHES -> matrix.isTouches(first, second);
      case CROSSES -> matrix.isCrosses(first, second);
      case OVERLAPS -> matrix.matches(overlap(first));
    };
  }

  /** JTS's own pattern also accepts two areas of which only a collection's line or point meets. */
  private static String overlap(int dimension) {
    return dimension + "*T***T**";
  }
}
