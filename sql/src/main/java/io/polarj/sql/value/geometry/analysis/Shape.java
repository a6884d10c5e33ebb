package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Geometry;

/**
 * A geometry whose coordinates are within the range of its reference system. It keeps the indexes
 * that computations build for it, so a constant argument is prepared once. Not thread-safe.
 */
@NullMarked
public final class Shape {
  private final Geometry geometry;
  private final ReferenceSystem system;
  private final List<Geometry> parts;
  private final int dimension;
  private @Nullable Mbr mbr;
  private @Nullable PlanarIndex planar;
  private @Nullable GeodesicIndex geodesic;

  public Shape(Geometry geometry, ReferenceSystem system) {
    this.geometry = geometry;
    this.system = system;
    parts = Geometries.parts(geometry);
    int highest = -1;
    for (Geometry part : parts) {
      highest = Math.max(highest, part.getDimension());
    }
    dimension = highest;
  }

  public Geometry geometry() {
    return geometry;
  }

  public ReferenceSystem system() {
    return system;
  }

  /** The points, lines and polygons, without the collections around them. */
  public List<Geometry> parts() {
    return parts;
  }

  public boolean isEmpty() {
    return parts.isEmpty();
  }

  /** The highest dimension of a part. */
  public int dimension() {
    return dimension;
  }

  /** The minimum bounding rectangle of a shape that is not empty. */
  public Mbr mbr(Budget budget) {
    if (mbr == null) {
      mbr =
          system instanceof ReferenceSystem.Geographic geographic
              ? GeodesicBounds.of(this, geographic, budget)
              : Mbr.of(geometry.getEnvelopeInternal());
    }
    return mbr;
  }

  boolean isPoint() {
    return dimension == 0 && parts.size() == 1;
  }

  /** Whether the parts of a valid shape can overlap, or differ in dimension. */
  boolean isMixed() {
    return parts.size() > 1 && Geometries.type(geometry) == GeometryType.GEOMCOLLECTION;
  }

  /** A shape of the same kind with some of the parts. */
  Shape withParts(List<Geometry> some) {
    return new Shape(
        isMixed()
            ? Geometries.collection(GeometryType.GEOMCOLLECTION, some)
            : Geometries.FACTORY.buildGeometry(some),
        system);
  }

  PlanarIndex planar() {
    if (planar == null) {
      planar = new PlanarIndex(parts, isMixed());
    }
    return planar;
  }

  GeodesicIndex geodesic(Budget budget) {
    if (geodesic == null) {
      geodesic = new GeodesicIndex(parts, (ReferenceSystem.Geographic) system, budget);
    }
    return geodesic;
  }
}
