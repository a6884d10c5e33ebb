package io.polarj.sql.value.geometry.analysis;

import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Envelope;

/**
 * A minimum bounding rectangle, which can be a line or a point.
 *
 * <p>A geographic one is in degrees. Its western bound is within [-180, 180], and its eastern bound
 * exceeds 180 if it crosses the antimeridian.
 */
@NullMarked
public record Mbr(Range x, Range y, boolean geographic) {
  /** A closed interval. The interior of a single value is that value. */
  public record Range(double min, double max) {
    static final Range ALL_LONGITUDES = new Range(-180, 180);

    boolean isValue() {
      return min == max;
    }

    boolean intersects(Range other) {
      return min <= other.max && other.min <= max;
    }

    boolean covers(Range other) {
      return min <= other.min && other.max <= max;
    }

    boolean interiorsIntersect(Range other) {
      return (isValue() && equals(other)) || (min < other.max && other.min < max);
    }

    Range turned() {
      return new Range(min + 360, max + 360);
    }
  }

  static Mbr of(Envelope envelope) {
    return new Mbr(
        new Range(envelope.getMinX(), envelope.getMaxX()),
        new Range(envelope.getMinY(), envelope.getMaxY()),
        false);
  }

  /** The boxes of two rectangles intersect if the rectangles do. */
  Box box() {
    Range span = geographic && x.max >= 180 ? Range.ALL_LONGITUDES : x;
    return new Box(span.min, y.min, 0, span.max, y.max, 0);
  }

  public boolean intersects(Mbr other) {
    return onBothAxes(other, Range::intersects);
  }

  public boolean covers(Mbr other) {
    return y.covers(other.y) && (hasAllLongitudes() || onX(other, Range::covers));
  }

  private boolean hasAllLongitudes() {
    return geographic && x.equals(Range.ALL_LONGITUDES);
  }

  public boolean contains(Mbr other) {
    return covers(other) && interiorsIntersect(other);
  }

  public boolean coincides(Mbr other) {
    return covers(other) && other.covers(this);
  }

  public boolean touches(Mbr other) {
    return intersects(other) && !interiorsIntersect(other);
  }

  public boolean overlaps(Mbr other) {
    return interiorsIntersect(other) && !covers(other) && !other.covers(this);
  }

  private boolean interiorsIntersect(Mbr other) {
    return (hasAllLongitudes() || other.hasAllLongitudes())
        ? interiorLatitudes().interiorsIntersect(other.interiorLatitudes())
        : onBothAxes(other, Range::interiorsIntersect);
  }

  /** A band around the globe has no border at the antimeridian, and a cap has none at its pole. */
  private Range interiorLatitudes() {
    return hasAllLongitudes() ? new Range(y.min == -90 ? -91 : y.min, y.max == 90 ? 91 : y.max) : y;
  }

  private boolean onBothAxes(Mbr other, BiPredicate<Range, Range> test) {
    return test.test(y, other.y) && onX(other, test);
  }

  private boolean onX(Mbr other, BiPredicate<Range, Range> test) {
    return test.test(x, other.x)
        || (geographic && (test.test(x.turned(), other.x) || test.test(x, other.x.turned())));
  }
}
