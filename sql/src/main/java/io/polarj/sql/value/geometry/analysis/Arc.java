package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import net.sf.geographiclib.GeoMath;
import net.sf.geographiclib.Geodesic;
import net.sf.geographiclib.GeodesicData;
import net.sf.geographiclib.GeodesicLine;
import net.sf.geographiclib.GeodesicMask;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;

/**
 * The shortest geodesic between two points, which can be equal. Coordinates are longitude and
 * latitude in degrees, and distances are in metres. Immutable.
 */
@NullMarked
final class Arc {
  /** Points nearer than this coincide. GeographicLib's error is at most 15 nanometres. */
  static final double TOLERANCE = 1e-7;

  private static final int MAX_ITERATIONS = 50;
  private static final int DIRECTION = GeodesicMask.DISTANCE | GeodesicMask.AZIMUTH;
  private static final int SCALES =
      DIRECTION | GeodesicMask.REDUCEDLENGTH | GeodesicMask.GEODESICSCALE;

  private final Geodesic ellipsoid;
  private final Coordinate from;
  private final Coordinate to;
  private final double length;
  private final double startAzimuth;
  private final double endAzimuth;

  Arc(Geodesic ellipsoid, Coordinate from, Coordinate to) {
    this.ellipsoid = ellipsoid;
    this.from = from;
    this.to = to;
    GeodesicData line = ellipsoid.Inverse(from.y, from.x, to.y, to.x, DIRECTION);
    length = line.s12;
    startAzimuth = line.azi1;
    endAzimuth = line.azi2;
  }

  static Coordinate inDegrees(Coordinate point, ReferenceSystem.Geographic system) {
    return system.halfCircle() == 180
        ? point
        : new Coordinate(system.toDegrees(point.x), system.toDegrees(point.y));
  }

  static Coordinate fromDegrees(Coordinate point, ReferenceSystem.Geographic system) {
    return new Coordinate(system.fromDegrees(point.x), system.fromDegrees(point.y));
  }

  static double distance(Geodesic ellipsoid, Coordinate a, Coordinate b) {
    return ellipsoid.Inverse(a.y, a.x, b.y, b.x, GeodesicMask.DISTANCE).s12;
  }

  /** A geodesic is no shorter than the arc over its chord on the flattest osculating sphere. */
  static double minLength(Geodesic ellipsoid, double chord) {
    double diameter = 2 * ellipsoid.EquatorialRadius() / (1 - ellipsoid.Flattening());
    return diameter * Math.asin(chord / diameter);
  }

  /** The geocentric position of a point. */
  static Box position(Geodesic ellipsoid, Coordinate point) {
    double squaredRatio = GeoMath.sq(1 - ellipsoid.Flattening());
    double sin = Math.sin(Math.toRadians(point.y));
    double normal = ellipsoid.EquatorialRadius() / Math.sqrt(1 - (1 - squaredRatio) * sin * sin);
    double radius = normal * Math.cos(Math.toRadians(point.y));
    double longitude = Math.toRadians(point.x);
    return Box.of(
        radius * Math.cos(longitude), radius * Math.sin(longitude), normal * squaredRatio * sin);
  }

  Coordinate from() {
    return from;
  }

  Coordinate to() {
    return to;
  }

  double length() {
    return length;
  }

  /** The direction at the start, clockwise from north. */
  double azimuth() {
    return startAzimuth;
  }

  /** The angle by which a path turns right from this arc into the next, within [-180, 180]. */
  double turnInto(Arc next) {
    return Math.IEEEremainder(next.startAzimuth - endAzimuth, 360);
  }

  /** Whether several geodesics of the same length join the ends. */
  boolean isAmbiguous() {
    return from.y == -to.y
        && (Math.abs(from.y) == 90
            || Math.abs(eastward()) == 180
            || (Math.abs(eastward()) > 90 && Math.abs(startAzimuth - endAzimuth) > 1e-9));
  }

  /** A geocentric box around the arc, which bulges from its chord by less than length² / 8R. */
  Box box() {
    double minRadius = ellipsoid.EquatorialRadius() * GeoMath.sq(1 - ellipsoid.Flattening());
    return position(ellipsoid, from)
        .union(position(ellipsoid, to))
        .grown(length * length / (8 * minRadius) + 2 * TOLERANCE);
  }

  /** The change of longitude, within [-180, 180]. */
  double eastward() {
    double change = to.x - from.x;
    return Math.abs(change) <= 180 ? change : change - Math.copySign(360, change);
  }

  /** The latitude of the pole that the arc reaches, or 0. */
  double pole() {
    if (Math.abs(from.y) == 90 || Math.abs(to.y) == 90) {
      return Math.abs(from.y) == 90 ? from.y : to.y;
    }
    return Math.abs(eastward()) != 180 ? 0 : Math.abs(startAzimuth) < 90 ? 90 : -90;
  }

  /** The longitudes from the western end to the eastern one, in the form of {@link Mbr}. */
  Mbr.Range longitudes() {
    if (eastward() == 0) {
      return new Mbr.Range(from.x, from.x);
    }
    double west = eastward() >= 0 ? from.x : to.x;
    double east = eastward() >= 0 ? to.x : from.x;
    return new Mbr.Range(west, east < west ? east + 360 : east);
  }

  Mbr.Range latitudes() {
    double south = Math.min(from.y, to.y);
    double north = Math.max(from.y, to.y);
    double start = 90 - Math.abs(startAzimuth);
    if (length > 0 && start * (90 - Math.abs(endAzimuth)) < 0) {
      // The arc turns at the latitude that Clairaut's relation gives.
      double ratio = 1 - ellipsoid.Flattening();
      double reduced = Math.atan(ratio * Math.tan(Math.toRadians(from.y)));
      double azimuth = Math.toRadians(startAzimuth);
      double cos = Math.abs(Math.sin(azimuth)) * Math.cos(reduced);
      double sin = Math.hypot(Math.cos(azimuth), Math.sin(azimuth) * Math.sin(reduced));
      double vertex = Math.copySign(Math.toDegrees(Math.atan2(sin, ratio * cos)), start);
      return new Mbr.Range(Math.min(south, vertex), Math.max(north, vertex));
    }
    return new Mbr.Range(south, north);
  }

  /** The signed area between the arc and the equator, which is positive below an eastward arc. */
  double areaToEquator() {
    return ellipsoid.Inverse(from.y, from.x, to.y, to.x, GeodesicMask.AREA).S12;
  }

  Coordinate at(double distance) {
    GeodesicData point = ellipsoid.Direct(from.y, from.x, startAzimuth, distance);
    return new Coordinate(point.lon2, point.lat2);
  }

  /** Whether the arc crosses the meridian of a point that is not on it, north of that point. */
  boolean passesNorthOf(Coordinate point) {
    double west = eastward() >= 0 ? from.x : to.x;
    double east = eastward() >= 0 ? to.x : from.x;
    double x = point.x == 180 ? -180 : point.x;
    if (eastward() == 0 || !(west <= east ? west <= x && x < east : west <= x || x < east)) {
      return false;
    }
    if (pole() != 0) {
      return pole() > 0;
    }
    if (x == west || (x == -180 && west == 180)) {
      return (eastward() >= 0 ? from.y : to.y) > point.y;
    }
    Mbr.Range latitudes = latitudes();
    return point.y < latitudes.min()
        || (point.y <= latitudes.max() && (offset(point) > 0) == (eastward() > 0));
  }

  boolean contains(Coordinate point) {
    return isWithin(TOLERANCE, point);
  }

  /** Whether a point is at most a small distance from the arc. */
  boolean isWithin(double distance, Coordinate point) {
    GeodesicData line = ellipsoid.Inverse(from.y, from.x, point.y, point.x, SCALES);
    double angle = Math.toRadians(line.azi1 - startAzimuth);
    return line.s12 <= distance
        || (line.s12 <= length + distance
            && Math.cos(angle) > 0
            && Math.abs(line.m12 * Math.sin(angle)) <= distance);
  }

  /** Roughly the distance of a point to the right of the geodesic, with the exact sign. */
  private double offset(Coordinate point) {
    GeodesicData line = ellipsoid.Inverse(from.y, from.x, point.y, point.x, SCALES);
    return line.m12 * Math.sin(Math.toRadians(line.azi1 - startAzimuth));
  }

  /** The point where two arcs cross, if it is not an end of either. Symmetric, to the last bit. */
  @Nullable Coordinate crossing(Arc other) {
    int order = from.equals2D(other.from) ? to.compareTo(other.to) : from.compareTo(other.from);
    if (order > 0) {
      return other.crossing(this);
    }
    double atLow = offset(other.from);
    double atHigh = offset(other.to);
    if (!areOpposite(atLow, atHigh) || !areOpposite(other.offset(from), other.offset(to))) {
      return null;
    }
    // The Illinois variant of false position, along the other arc.
    double low = 0;
    double high = other.length;
    Coordinate point = other.to;
    for (int i = 0; i < MAX_ITERATIONS && Math.abs(atHigh) > TOLERANCE / 20; i++) {
      double next = high - atHigh * (high - low) / (atHigh - atLow);
      point = other.at(next);
      double atNext = offset(point);
      if (atNext * atHigh < 0) {
        low = high;
        atLow = atHigh;
      } else {
        atLow /= 2;
      }
      high = next;
      atHigh = atNext;
    }
    return contains(point) ? point : null;
  }

  private boolean areOpposite(double first, double second) {
    return first * second < 0 && Math.min(Math.abs(first), Math.abs(second)) > TOLERANCE;
  }

  /** The distance from a point to the nearest point of the arc. */
  double distance(Coordinate point) {
    double best = distance(ellipsoid, from, point);
    if (length == 0) {
      return best;
    }
    best = Math.min(best, distance(ellipsoid, to, point));
    // Each step solves a right triangle as on a sphere. The fixed point is the exact foot.
    GeodesicLine line = ellipsoid.Line(from.y, from.x, startAzimuth);
    double radius = ellipsoid.EquatorialRadius();
    double along = length / 2;
    for (int i = 0; i < MAX_ITERATIONS; i++) {
      GeodesicData foot = line.Position(along);
      GeodesicData leg = ellipsoid.Inverse(foot.lat2, foot.lon2, point.y, point.x, SCALES);
      best = Math.min(best, leg.s12);
      double cos = Math.cos(Math.toRadians(leg.azi1 - foot.azi2));
      double step = radius * Math.atan2(leg.m12 * cos, radius * leg.M12);
      double next = Math.clamp(along + step, 0, length);
      if (Math.abs(next - along) <= TOLERANCE + 1e-9 * leg.s12) {
        break;
      }
      along = next;
    }
    return best;
  }
}
