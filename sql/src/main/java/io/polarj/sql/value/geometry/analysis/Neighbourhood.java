package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.analysis.GeodesicIndex.Edge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.sf.geographiclib.Geodesic;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Location;

/** What a geographic shape covers at a point and immediately around it. */
@NullMarked
final class Neighbourhood {
  /** The directions of two edges differ if they are this many degrees apart. */
  private static final double MIN_ANGLE = 1e-4;

  /** A piece of a polygon's boundary that leaves the point. */
  private record Ray(int part, double azimuth, boolean hasInteriorOnRight) {}

  private final List<Ray> rays = new ArrayList<>();
  private final Set<Integer> bounding = new HashSet<>();
  private final boolean insidePolygon;
  private final Budget budget;
  private boolean onPath;
  private int lineEnds;

  Neighbourhood(
      Geodesic ellipsoid,
      Coordinate point,
      List<Edge> through,
      Set<GeodesicPath> ringsAround,
      Budget budget) {
    this.budget = budget;
    for (Edge edge : through) {
      budget.step();
      GeodesicPath path = edge.path();
      Arc back = new Arc(ellipsoid, point, edge.arc().from());
      Arc ahead = new Arc(ellipsoid, point, edge.arc().to());
      if (path.isRing()) {
        bounding.add(path.part());
        addRay(path, back, path.hasInteriorOnLeft());
        addRay(path, ahead, !path.hasInteriorOnLeft());
      } else {
        onPath = true;
        lineEnds += edge.index() == 0 && isShort(back) ? 1 : 0;
        lineEnds += edge.index() == path.arcs().size() - 1 && isShort(ahead) ? 1 : 0;
      }
    }
    insidePolygon = !bounding.containsAll(polygons(ringsAround));
  }

  /** The parts whose shell is among the rings, and none of whose holes is. */
  static Set<Integer> polygons(Set<GeodesicPath> rings) {
    Set<Integer> parts = new HashSet<>();
    rings.forEach(ring -> parts.add(ring.part()));
    for (GeodesicPath ring : rings) {
      if (ring.role() == GeodesicPath.Role.HOLE) {
        parts.remove(ring.part());
      }
    }
    return parts;
  }

  private static boolean isShort(Arc arc) {
    return arc.length() <= Arc.TOLERANCE;
  }

  private void addRay(GeodesicPath ring, Arc arc, boolean hasInteriorOnRight) {
    if (!isShort(arc)) {
      rays.add(new Ray(ring.part(), arc.azimuth(), hasInteriorOnRight));
    }
  }

  /** The {@link Location} of the point in the union of the shape's parts. */
  int location() {
    if (insidePolygon || (bounding.size() > 1 && isSurrounded())) {
      return Location.INTERIOR;
    }
    if (!bounding.isEmpty() || lineEnds % 2 == 1) {
      return Location.BOUNDARY;
    }
    return onPath ? Location.INTERIOR : Location.EXTERIOR;
  }

  private boolean isSurrounded() {
    return !rays.isEmpty()
        && rays.stream().allMatch(ray -> hasAreaTowards(ray.azimuth + MIN_ANGLE));
  }

  /** Whether a polygon covers the points next to this one in a direction. */
  boolean hasAreaTowards(double azimuth) {
    budget.steps(rays.size());
    Comparator<Ray> counterClockwise =
        Comparator.comparingDouble(ray -> (azimuth - ray.azimuth + 720) % 360);
    Map<Integer, Ray> nearest = new HashMap<>();
    for (Ray ray : rays) {
      nearest.merge(ray.part, ray, (a, b) -> counterClockwise.compare(a, b) <= 0 ? a : b);
    }
    return insidePolygon || nearest.values().stream().anyMatch(Ray::hasInteriorOnRight);
  }
}
