package io.polarj.sql.value.geometry.srs;

import org.jspecify.annotations.NullMarked;
import org.locationtech.proj4j.ProjCoordinate;
import org.locationtech.proj4j.proj.Projection;

/**
 * The grid of a Colombian city (EPSG method 1052), which Proj4J lacks. It is a plane at the city's
 * height above the ellipsoid. Lengths are fractions of the equator's radius.
 */
@NullMarked
final class UrbanProjection extends Projection {
  private static final long serialVersionUID = 1;

  private final double height;

  /** How far the parallels bend away from the easting axis. */
  private final double bend;

  /** Takes the ellipsoid and the origin from another projection. */
  UrbanProjection(Projection origin, double heightMetres) {
    setEllipsoid(origin.getEllipsoid());
    projectionLatitude = origin.getProjectionLatitude();
    projectionLongitude = origin.getProjectionLongitude();
    falseEasting = origin.getFalseEasting();
    falseNorthing = origin.getFalseNorthing();
    initialize();
    height = heightMetres / a;
    bend =
        Math.tan(projectionLatitude)
            / (2 * meridianRadius(projectionLatitude) * normalRadius(projectionLatitude));
  }

  @Override
  protected ProjCoordinate project(double longitude, double latitude, ProjCoordinate out) {
    double alongParallel = longitude * normalRadius(latitude) * Math.cos(latitude);
    double northScale = 1 + height / meridianRadius((latitude + projectionLatitude) / 2);
    out.x = alongParallel * (1 + height / normalRadius(projectionLatitude));
    out.y =
        northScale
            * meridianRadius(projectionLatitude)
            * (latitude - projectionLatitude + bend * alongParallel * alongParallel);
    return out;
  }

  @Override
  protected ProjCoordinate projectInverse(double x, double y, ProjCoordinate out) {
    double alongParallel = x / (1 + height);
    double alongMeridian = y / (1 + height / one_es);
    out.y =
        projectionLatitude
            + alongMeridian / meridianRadius(projectionLatitude)
            - bend * alongParallel * alongParallel;
    out.x = alongParallel / (normalRadius(out.y) * Math.cos(out.y));
    return out;
  }

  private double normalRadius(double latitude) {
    return 1 / Math.sqrt(1 - es * Math.pow(Math.sin(latitude), 2));
  }

  private double meridianRadius(double latitude) {
    return one_es * Math.pow(normalRadius(latitude), 3);
  }
}
