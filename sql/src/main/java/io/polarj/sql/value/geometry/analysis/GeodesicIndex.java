package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.sf.geographiclib.Geodesic;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Point;

/**
 * The edges of a geographic shape, indexed by position, and its rings by their extent. Not
 * thread-safe.
 */
@NullMarked
final class GeodesicIndex {
  /** The arc with that index in a path. */
  record Edge(GeodesicPath path, int index) {
    Arc arc() {
      return path.arcs().get(index);
    }
  }

  private final Geodesic ellipsoid;
  private final List<GeodesicPath> paths;
  private final List<Edge> edges = new ArrayList<>();
  private final boolean ambiguous;
  private @Nullable BoxTree<Edge> byPosition;
  private final List<GeodesicPath> rings;
  private @Nullable BoxTree<RingLocator> byExtent;

  GeodesicIndex(List<Geometry> parts, ReferenceSystem.Geographic system, Budget budget) {
    this(paths(parts, system, budget), system.ellipsoid());
  }

  private GeodesicIndex(List<GeodesicPath> paths, Geodesic ellipsoid) {
    this.paths = paths;
    this.ellipsoid = ellipsoid;
    for (GeodesicPath path : paths) {
      IntStream.range(0, path.arcs().size()).forEach(i -> edges.add(new Edge(path, i)));
    }
    rings = paths.stream().filter(GeodesicPath::isRing).toList();
    ambiguous = edges.stream().anyMatch(edge -> edge.arc().isAmbiguous());
  }

  private static List<GeodesicPath> paths(
      List<Geometry> parts, ReferenceSystem.Geographic system, Budget budget) {
    List<GeodesicPath> paths = new ArrayList<>();
    for (int part = 0; part < parts.size(); part++) {
      Geometry geometry = parts.get(part);
      GeodesicPath.Role role =
          switch (geometry) {
            case Point _ -> GeodesicPath.Role.POINT;
            case LineString _ -> GeodesicPath.Role.LINE;
            default -> GeodesicPath.Role.SHELL;
          };
      for (Coordinate[] vertices : Geometries.paths(geometry)) {
        List<Coordinate> degrees = Stream.of(vertices).map(v -> Arc.inDegrees(v, system)).toList();
        paths.add(new GeodesicPath(role, part, degrees, system.ellipsoid(), budget));
        role = GeodesicPath.Role.HOLE;
      }
    }
    return paths;
  }

  /** The same shape with other vertices, in degrees, for each of its paths. */
  GeodesicIndex withVertices(List<List<Coordinate>> vertices, Budget budget) {
    List<GeodesicPath> moved = new ArrayList<>();
    for (int i = 0; i < paths.size(); i++) {
      GeodesicPath path = paths.get(i);
      moved.add(new GeodesicPath(path.role(), path.part(), vertices.get(i), ellipsoid, budget));
    }
    return new GeodesicIndex(moved, ellipsoid);
  }

  Geodesic ellipsoid() {
    return ellipsoid;
  }

  List<GeodesicPath> paths() {
    return paths;
  }

  List<Edge> edges() {
    return edges;
  }

  /** Fails if the course of an edge is not defined, as it is between antipodes. */
  GeodesicIndex unambiguous() {
    if (ambiguous) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "an edge between antipodal points; add a vertex between them, or split the shape");
    }
    return this;
  }

  /** Visits the edges that can intersect a geocentric box. */
  void search(Box box, Budget budget, Consumer<Edge> visitor) {
    byPosition(budget).search(box, budget, visitor);
  }

  private BoxTree<Edge> byPosition(Budget budget) {
    if (byPosition == null) {
      byPosition = BoxTree.of(edges, edge -> edge.arc().box(), budget);
    }
    return byPosition;
  }

  /** The distance from a point to the nearest edge, or {@code limit} if none is nearer. */
  double distance(Coordinate point, double limit, Budget budget) {
    Box position = Arc.position(ellipsoid, point);
    return byPosition(budget)
        .nearest(
            box -> Arc.minLength(ellipsoid, box.distance(position)),
            edge -> edge.arc().distance(point),
            limit,
            budget);
  }

  Neighbourhood around(Coordinate point, Budget budget) {
    List<Edge> through = new ArrayList<>();
    search(
        Arc.position(ellipsoid, point),
        budget,
        edge -> {
          if (edge.arc().contains(point)) {
            through.add(edge);
          }
        });
    return new Neighbourhood(ellipsoid, point, through, ringsAround(point, budget), budget);
  }

  /** The rings that enclose a point. It is arbitrary for rings through the point. */
  Set<GeodesicPath> ringsAround(Coordinate point, Budget budget) {
    Set<GeodesicPath> around = new HashSet<>();
    if (rings.isEmpty()) {
      return around;
    }
    if (byExtent == null) {
      byExtent =
          BoxTree.of(rings.stream().map(RingLocator::new).toList(), RingLocator::extent, budget);
    }
    byExtent.search(
        Box.of(point),
        budget,
        ring -> {
          if (ring.encloses(point, budget)) {
            around.add(ring.path());
          }
        });
    return around;
  }
}
