package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/**
 * The Douglas-Peucker algorithm in the plane. The one of JTS recurses once per vertex in the worst
 * case, cannot be interrupted, and starts a ring at another vertex than MySQL.
 */
@NullMarked
public record Simplification(double tolerance, Budget budget) {
  /** Lines and rings that collapse are left out. Returns null if nothing remains. */
  public @Nullable Geometry apply(Geometry geometry) {
    return switch (geometry) {
      case Point point -> point;
      case LineString line -> {
        Coordinate[] kept = simplify(line.getCoordinates());
        yield kept.length == 2 && line.isClosed()
            ? null
            : Geometries.FACTORY.createLineString(kept);
      }
      case Polygon polygon -> polygon(polygon);
      default -> {
        List<Geometry> members = new ArrayList<>();
        for (Geometry member : Geometries.members(geometry)) {
          Optional.ofNullable(apply(member)).ifPresent(members::add);
        }
        yield members.isEmpty() ? null : Geometries.collection(Geometries.type(geometry), members);
      }
    };
  }

  private @Nullable Polygon polygon(Polygon polygon) {
    List<Coordinate[]> rings = new ArrayList<>();
    for (Coordinate[] ring : Geometries.paths(new Assembly(new Plane(budget)).oriented(polygon))) {
      Coordinate[] kept = simplify(fromFarthest(ring));
      if (kept.length >= 4) {
        rings.add(kept);
      } else if (rings.isEmpty()) {
        return null;
      }
    }
    return Geometries.polygon(rings);
  }

  /** The start is always kept. The vertex farthest from any other one is a corner of the hull. */
  private static Coordinate[] fromFarthest(Coordinate[] ring) {
    int start = 0;
    for (int i = 1; i < ring.length; i++) {
      start = ring[i].distance(ring[0]) > ring[start].distance(ring[0]) ? i : start;
    }
    Coordinate[] rotated = new Coordinate[ring.length];
    for (int i = 0; i < ring.length; i++) {
      rotated[i] = ring[(start + i) % (ring.length - 1)];
    }
    return rotated;
  }

  private Coordinate[] simplify(Coordinate[] path) {
    BitSet kept = new BitSet();
    kept.set(0);
    kept.set(path.length - 1);
    int from = 0;
    while (from < path.length - 1) {
      int to = kept.nextSetBit(from + 1);
      budget.steps(to - from);

      int farthest = from;
      double largest = tolerance * tolerance;
      for (int i = from + 1; i < to; i++) {
        double distance = squaredDistance(path[i], nearest(path[i], path[from], path[to]));
        if (distance > largest) {
          largest = distance;
          farthest = i;
        }
      }
      kept.set(farthest);
      from = farthest == from ? to : from;
    }
    return kept.stream().mapToObj(i -> path[i]).toArray(Coordinate[]::new);
  }

  private static double squaredDistance(Coordinate a, Coordinate b) {
    return (a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y);
  }

  /** Rounding decides between equally distant vertices. With this formula, it does as in MySQL. */
  private static Coordinate nearest(Coordinate point, Coordinate from, Coordinate to) {
    double x = to.x - from.x;
    double y = to.y - from.y;
    double along = (point.x - from.x) * x + (point.y - from.y) * y;
    double whole = x * x + y * y;
    if (along <= 0 || along >= whole) {
      return along <= 0 ? from : to;
    }
    return new Coordinate(from.x + along / whole * x, from.y + along / whole * y);
  }
}
