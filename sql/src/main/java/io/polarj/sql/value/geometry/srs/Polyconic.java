package io.polarj.sql.value.geometry.srs;

import org.jspecify.annotations.NullMarked;
import org.locationtech.proj4j.ProjCoordinate;
import org.locationtech.proj4j.proj.Projection;
import org.locationtech.proj4j.util.ProjectionMath;

/**
 * The American Polyconic projection (EPSG method 9818), which Proj4J has only for a sphere. Lengths
 * are fractions of the equator's radius.
 */
@NullMarked
final class Polyconic extends Projection {
  private static final long serialVersionUID = 1;

  /** Enough for a millimetre within 30 degrees of the central meridian. */
  private static final int ITERATIONS = 20;

  private final double[] meridianSeries;

  /** Takes the ellipsoid and the origin from another projection. */
  Polyconic(Projection origin) {
    setEllipsoid(origin.getEllipsoid());
    projectionLatitude = origin.getProjectionLatitude();
    projectionLongitude = origin.getProjectionLongitude();
    falseEasting = origin.getFalseEasting();
    falseNorthing = origin.getFalseNorthing();
    initialize();
    meridianSeries = ProjectionMath.enfn(es);
  }

  /** Each parallel is a circle of true length around the apex of its tangent cone. */
  @Override
  protected ProjCoordinate project(double longitude, double latitude, ProjCoordinate out) {
    double sine = Math.sin(latitude);
    double angle = longitude * sine;
    double length = longitude * Math.cos(latitude) / Math.sqrt(1 - es * sine * sine);
    out.x = angle == 0 ? length : length * Math.sin(angle) / angle;
    out.y =
        fromEquator(latitude)
            - fromEquator(projectionLatitude)
            + (angle == 0 ? 0 : length * 2 * Math.pow(Math.sin(angle / 2), 2) / angle);
    return out;
  }

  /** Corrects a guess by its error, which is rotated to the direction of its parallel. */
  @Override
  protected ProjCoordinate projectInverse(double x, double y, ProjCoordinate out) {
    double longitude = 0;
    double latitude = projectionLatitude + y;
    for (int i = 0; i < ITERATIONS; i++) {
      project(longitude, latitude, out);
      double angle = longitude * Math.sin(latitude);
      longitude +=
          ((x - out.x) * Math.cos(angle) + (y - out.y) * Math.sin(angle)) / Math.cos(latitude);
      latitude += (y - out.y) * Math.cos(angle) - (x - out.x) * Math.sin(angle);
    }
    out.x = longitude;
    out.y = latitude;
    return out;
  }

  private double fromEquator(double latitude) {
    return ProjectionMath.mlfn(latitude, Math.sin(latitude), Math.cos(latitude), meridianSeries);
  }
}
