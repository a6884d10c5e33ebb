package io.polarj.sql.value.geometry.analysis;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;

/** Locates points relative to one ring on the ellipsoid. Not thread-safe. */
@NullMarked
final class RingLocator {
  private final GeodesicPath path;
  private @Nullable BoxTree<Arc> byLongitude;

  RingLocator(GeodesicPath path) {
    this.path = path;
  }

  GeodesicPath path() {
    return path;
  }

  /** The longitudes and latitudes of every point that the ring can enclose. */
  Box extent() {
    double west = 180;
    double east = -180;
    double south = path.enclosesPole(-90) ? -90 : 90;
    double north = path.enclosesPole(90) ? 90 : -90;
    for (Arc arc : path.arcs()) {
      Mbr.Range longitudes = arc.longitudes();
      Mbr.Range latitudes = arc.latitudes();
      west = Math.min(west, longitudes.min());
      east = Math.max(east, longitudes.max());
      south = Math.min(south, arc.pole() < 0 ? -90 : latitudes.min());
      north = Math.max(north, arc.pole() > 0 ? 90 : latitudes.max());
    }
    boolean wraps = west == -180 || east >= 180 || south == -90 || north == 90;
    return new Box(wraps ? -180 : west, south, 0, wraps ? 180 : east, north, 0);
  }

  /** Counts crossings on the way to the north pole. It is arbitrary for a point on the ring. */
  boolean encloses(Coordinate point, Budget budget) {
    if (byLongitude == null) {
      byLongitude = BoxTree.of(path.arcs(), RingLocator::longitudes, budget);
    }
    boolean[] inside = {path.enclosesPole(90)};
    // An arc spans at most 180 degrees, so only one of the two searches can find it.
    double longitude = point.x == 180 ? -180 : point.x;
    for (double x : new double[] {longitude, longitude + 360}) {
      byLongitude.search(Box.of(x, 0, 0), budget, arc -> inside[0] ^= arc.passesNorthOf(point));
    }
    return inside[0];
  }

  private static Box longitudes(Arc arc) {
    Mbr.Range range = arc.longitudes();
    return new Box(range.min(), 0, 0, range.max(), 0, 0);
  }
}
