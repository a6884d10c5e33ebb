package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.operation.linemerge.LineMerger;

/** Gives computed parts the form of MySQL's results. */
@NullMarked
public record Assembly(Space space) {
  /** The simplest type that holds the parts: polygons, then lines, then points. */
  Geometry of(List<Geometry> parts) {
    List<Geometry> ordered = new ArrayList<>();
    LineMerger lines = new LineMerger();
    for (Geometry part : parts) {
      if (part instanceof Polygon polygon) {
        ordered.add(oriented(polygon));
      } else if (part instanceof LineString) {
        lines.add(part);
      }
    }
    for (Object line : lines.getMergedLineStrings()) {
      ordered.add((Geometry) line);
    }
    parts.stream().filter(Point.class::isInstance).forEach(ordered::add);
    return Geometries.FACTORY.buildGeometry(ordered);
  }

  /** The shell runs counter-clockwise, and the holes clockwise. */
  public Polygon oriented(Polygon polygon) {
    List<Coordinate[]> rings = Geometries.paths(polygon);
    for (int i = 0; i < rings.size(); i++) {
      if (space.isCounterClockwise(rings.get(i)) != (i == 0)) {
        rings.set(i, List.of(rings.get(i)).reversed().toArray(Coordinate[]::new));
      }
    }
    return Geometries.polygon(rings);
  }
}
