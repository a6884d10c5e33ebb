package io.polarj.engine.codec.spatial;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The envelope of a value with geodesic edges, on any ellipsoid with a flattening below 1/101. A
 * polygon is the smaller side of its ring. If the box crosses the antimeridian, its longitudes
 * continue beyond 180 or -180.
 */
@NullMarked
record GlobeEnvelope(Box box) implements Envelope {
  /** In degrees; about a centimetre. */
  private static final double MARGIN = 1e-7;

  /** A geodesic spans at most this much more longitude on its auxiliary sphere. */
  private static final double FLATTENING_FACTOR = 1.01;

  /** From this span of longitudes on, an edge can cross a pole, and a ring can enclose one. */
  private static final double WIDE = 178;

  /** Unwraps the longitudes around that of the first vertex. */
  private static final class Collector implements Vertices.Visitor {
    final Extremes extremes = new Extremes();
    final double degreesPerUnit;
    double first;
    double previous;
    double widestEdge;
    boolean inRange = true;

    Collector(double degreesPerUnit) {
      this.degreesPerUnit = degreesPerUnit;
    }

    @Override
    public void vertex(double x, double y, boolean connected) {
      double longitude = x * degreesPerUnit;
      double latitude = y * degreesPerUnit;
      inRange &= Math.abs(longitude) <= 180 && Math.abs(latitude) <= 90;
      if (extremes.isEmpty()) {
        first = longitude;
      } else if (Math.abs(longitude - first) > 180) {
        longitude += longitude < first ? 360 : -360;
      }
      if (connected) {
        widestEdge = Math.max(widestEdge, Math.abs(longitude - previous));
      }
      previous = longitude;
      extremes.add(longitude, latitude);
    }
  }

  static Envelope of(byte[] value, double degreesPerUnit) {
    Collector collector = new Collector(degreesPerUnit);
    if (!Vertices.visit(value, collector) || !collector.inRange) {
      return Special.UNKNOWN;
    }
    if (collector.extremes.isEmpty()) {
      return Special.EMPTY;
    }
    Box vertices = collector.extremes.box();
    if (vertices.maxX() - vertices.minX() >= WIDE) {
      return band(
          vertices.minY() > 0 ? vertices.minY() : -90, vertices.maxY() < 0 ? vertices.maxY() : 90);
    }
    double south = -northernmost(-vertices.minY(), collector.widestEdge);
    double north = northernmost(vertices.maxY(), collector.widestEdge);
    return south <= -90 || north >= 90
        ? band(south, north)
        : new GlobeEnvelope(new Box(vertices.minX(), south, vertices.maxX(), north));
  }

  /** The highest latitude on an edge of that span whose ends are at most at {@code latitude}. */
  private static double northernmost(double latitude, double span) {
    if (latitude <= 0 || span == 0) {
      return latitude;
    }
    double tangent =
        StrictMath.tan(StrictMath.toRadians(latitude))
            / StrictMath.cos(StrictMath.toRadians(span * FLATTENING_FACTOR / 2));
    return Math.max(latitude, StrictMath.toDegrees(StrictMath.atan(tangent)));
  }

  /** All longitudes. They meet at a pole, so every envelope that reaches one has them all. */
  private static GlobeEnvelope band(double south, double north) {
    return new GlobeEnvelope(new Box(-180, Math.max(-90, south), 180, Math.min(90, north)));
  }

  @Override
  public Envelope grown(double distance) {
    double reach = distance + MARGIN;
    double south = box.minY() - reach;
    double north = box.maxY() + reach;
    double highest = Math.max(-south, north);
    if (highest >= 90) {
      return band(south, north);
    }
    Box grown = box.grown(reach / Math.cos(Math.toRadians(highest)), reach);
    return grown.maxX() - grown.minX() >= 360 ? band(south, north) : new GlobeEnvelope(grown);
  }

  /** Whether the envelope consists of one pole. */
  boolean isPole() {
    return box.minY() >= 90 || box.maxY() <= -90;
  }

  /** The box, divided at the antimeridian. */
  List<Box> parts() {
    if (box.maxX() > 180) {
      return List.of(between(box.minX(), 180), between(-180, box.maxX() - 360));
    }
    return box.minX() < -180
        ? List.of(between(box.minX() + 360, 180), between(-180, box.maxX()))
        : List.of(box);
  }

  private Box between(double west, double east) {
    return new Box(west, box.minY(), east, box.maxY());
  }
}
