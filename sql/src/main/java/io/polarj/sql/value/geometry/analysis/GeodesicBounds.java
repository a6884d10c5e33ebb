package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/**
 * Computes the MBR of a geographic shape. It includes the latitudes that edges reach between their
 * vertices and the poles that polygons enclose, and spans as few longitudes as possible.
 */
@NullMarked
final class GeodesicBounds {
  private final List<Mbr.Range> longitudes = new ArrayList<>();
  private double south = 90;
  private double north = -90;

  private GeodesicBounds() {}

  static Mbr of(Shape shape, ReferenceSystem.Geographic system, Budget budget) {
    if (shape.isPoint()) {
      Coordinate point = Arc.inDegrees(shape.parts().getFirst().getCoordinate(), system);
      return new Mbr(new Mbr.Range(point.x, point.x), new Mbr.Range(point.y, point.y), true);
    }
    GeodesicBounds bounds = new GeodesicBounds();
    for (GeodesicPath path : shape.geodesic(budget).paths()) {
      if (path.role() != GeodesicPath.Role.HOLE) {
        bounds.add(path);
      }
    }
    return new Mbr(bounds.longitudes(), new Mbr.Range(bounds.south, bounds.north), true);
  }

  private void add(GeodesicPath path) {
    for (Arc arc : path.arcs()) {
      longitudes.add(arc.longitudes());
      Mbr.Range latitudes = arc.latitudes();
      south = Math.min(south, latitudes.min());
      north = Math.max(north, latitudes.max());
    }
    for (int pole : new int[] {-90, 90}) {
      if (path.enclosesPole(pole) && path.arcs().stream().noneMatch(arc -> arc.pole() == pole)) {
        longitudes.add(Mbr.Range.ALL_LONGITUDES);
        south = Math.min(south, pole);
        north = Math.max(north, pole);
      }
    }
  }

  /** Leaves out the widest gap between the ranges. */
  private Mbr.Range longitudes() {
    longitudes.sort(Comparator.comparingDouble(Mbr.Range::min));
    double last = longitudes.stream().mapToDouble(Mbr.Range::max).max().orElseThrow();
    double first = longitudes.getFirst().min();
    Mbr.Range best = new Mbr.Range(first, last);
    double widest = first + 360 - last;
    double reached = first;
    for (Mbr.Range range : longitudes) {
      double gap = range.min() - Math.max(reached, last - 360);
      if (gap > widest) {
        widest = gap;
        best = new Mbr.Range(range.min(), Math.max(reached + 360, last));
      }
      reached = Math.max(reached, range.max());
    }
    return widest > 0 ? best : Mbr.Range.ALL_LONGITUDES;
  }
}
