package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LinearRing;
import org.locationtech.jts.geom.TopologyException;

/** Joins directed edges that have an area on their left into polygons. Single use. */
@NullMarked
final class GeodesicRings {
  private final ReferenceSystem.Geographic system;
  private final Budget budget;
  private final Map<Coordinate, List<Arc>> leaving = new LinkedHashMap<>();
  private final Set<Arc> used = new HashSet<>();
  private final List<LinearRing> shells = new ArrayList<>();
  private final List<LinearRing> holes = new ArrayList<>();

  /** The system must be in degrees. */
  GeodesicRings(ReferenceSystem.Geographic system, Budget budget) {
    this.system = system;
    this.budget = budget;
  }

  void add(Coordinate from, Coordinate to) {
    leaving.computeIfAbsent(from, _ -> new ArrayList<>(1)).add(arc(from, to));
  }

  private Arc arc(Coordinate from, Coordinate to) {
    return new Arc(system.ellipsoid(), from, to);
  }

  List<Geometry> polygons() {
    leaving.values().forEach(arcs -> arcs.forEach(this::trace));
    List<List<LinearRing>> holesByShell = new ArrayList<>();
    shells.forEach(_ -> holesByShell.add(new ArrayList<>()));
    List<Geometry> filled =
        shells.stream().<Geometry>map(Geometries.FACTORY::createPolygon).toList();
    GeodesicIndex index = new GeodesicIndex(filled, system, budget);
    for (LinearRing hole : holes) {
      Arc side = arc(hole.getCoordinateN(0), hole.getCoordinateN(1));
      Set<GeodesicPath> around =
          shells.isEmpty() ? Set.of() : index.ringsAround(side.at(side.length() / 2), budget);
      GeodesicPath shell =
          around.stream()
              .min(Comparator.comparingDouble(GeodesicPath::area))
              .orElseThrow(
                  () -> SqlError.NOT_SUPPORTED_YET.with("a polygon larger than a hemisphere"));
      holesByShell.get(shell.part()).add(hole);
    }
    return IntStream.range(0, shells.size())
        .<Geometry>mapToObj(i ->
            Geometries.FACTORY.createPolygon(
                shells.get(i), holesByShell.get(i).toArray(LinearRing[]::new)))
        .toList();
  }

  /** Walks around one area. Each time the walk returns to a vertex, that loop is a ring. */
  private void trace(Arc start) {
    List<Coordinate> walk = new ArrayList<>(List.of(start.from()));
    Map<Coordinate, Integer> positions = new HashMap<>(Map.of(start.from(), 0));
    for (Arc arc = start; used.add(arc); arc = next(arc)) {
      Integer earlier = positions.putIfAbsent(arc.to(), walk.size());
      walk.add(arc.to());
      if (earlier != null) {
        addRing(List.copyOf(walk.subList(earlier, walk.size())));
        walk.subList(earlier + 1, walk.size() - 1).forEach(positions::remove);
        walk.subList(earlier + 1, walk.size()).clear();
      }
    }
    if (walk.size() > 1) {
      throw new TopologyException("the boundary is not closed", walk.getLast());
    }
  }

  /** The sharpest turn to the left. */
  private Arc next(Arc arriving) {
    List<Arc> choices = leaving.getOrDefault(arriving.to(), List.of());
    budget.steps(choices.size());
    double back = arc(arriving.to(), arriving.from()).azimuth();
    return choices.stream()
        .min(Comparator.comparingDouble(arc -> (arc.azimuth() - back + 720) % 360))
        .orElse(arriving);
  }

  private void addRing(List<Coordinate> vertices) {
    GeodesicPath ring =
        new GeodesicPath(GeodesicPath.Role.SHELL, 0, vertices, system.ellipsoid(), budget);
    (ring.enclosesLeft() ? shells : holes)
        .add(Geometries.FACTORY.createLinearRing(vertices.toArray(Coordinate[]::new)));
  }
}
