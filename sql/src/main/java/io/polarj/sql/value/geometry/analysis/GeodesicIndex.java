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

/** The edges of a geographic shape, indexed by position and by longitude. Not thread-safe. */
@NullMarked
final class GeodesicIndex {
  /** The arc with that index in a path. */
  record Edge(GeodesicPath path, int index) {
    Arc arc() {
      return path.arcs().get(index);
    }
  }

  private final Geodesic ellipsoid;
  private final List<GeodesicPath> paths = new ArrayList<>();
  private final List<Edge> edges = new ArrayList<>();
  private final List<GeodesicPath> aroundNorthPole;
  private final boolean ambiguous;
  private @Nullable BoxTree<Edge> byPosition;
  private @Nullable BoxTree<Edge> byLongitude;

  GeodesicIndex(List<Geometry> parts, ReferenceSystem.Geographic system, Budget budget) {
    ellipsoid = system.ellipsoid();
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
        GeodesicPath path = new GeodesicPath(role, part, degrees, ellipsoid, budget);
        paths.add(path);
        IntStream.range(0, path.arcs().size()).forEach(i -> edges.add(new Edge(path, i)));
        role = GeodesicPath.Role.HOLE;
      }
    }
    aroundNorthPole = paths.stream().filter(path -> path.enclosesPole(90)).toList();
    ambiguous = edges.stream().anyMatch(edge -> edge.arc().isAmbiguous());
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
    // A geodesic is no shorter than the arc over its chord on the flattest osculating sphere.
    double diameter = 2 * ellipsoid.EquatorialRadius() / (1 - ellipsoid.Flattening());
    return byPosition(budget)
        .nearest(
            box -> diameter * Math.asin(box.distance(position) / diameter),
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

  /** Counts crossings on the way to the north pole. It is arbitrary for rings through the point. */
  Set<GeodesicPath> ringsAround(Coordinate point, Budget budget) {
    if (byLongitude == null) {
      byLongitude = BoxTree.of(edges, GeodesicIndex::longitudes, budget);
    }
    budget.steps(aroundNorthPole.size());
    Set<GeodesicPath> rings = new HashSet<>(aroundNorthPole);
    Consumer<Edge> count =
        edge -> {
          if (edge.path.isRing() && edge.arc().passesNorthOf(point) && !rings.remove(edge.path)) {
            rings.add(edge.path);
          }
        };
    // An arc spans at most 180 degrees, so only one of the two searches can find it.
    double longitude = point.x == 180 ? -180 : point.x;
    byLongitude.search(Box.of(longitude, 0, 0), budget, count);
    byLongitude.search(Box.of(longitude + 360, 0, 0), budget, count);
    return rings;
  }

  private static Box longitudes(Edge edge) {
    Mbr.Range range = edge.arc().longitudes();
    return new Box(range.min(), 0, 0, range.max(), 0, 0);
  }
}
