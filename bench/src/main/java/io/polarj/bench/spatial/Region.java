package io.polarj.bench.spatial;

import java.util.Locale;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/** A square with evenly distributed points, and the table that holds them. */
@NullMarked
enum Region {
  /** 1,000 km across, in Web Mercator. */
  PLANE("spatial_plane", 3857, 500_000, 6_000_000, 1_000_000, "ST_Distance", 1),
  /** Ten degrees across, in WGS 84. */
  GLOBE("spatial_globe", 4326, 5, 45, 10, "ST_Distance_Sphere", 111_195);

  /** A location in the region's units. On the globe, x is the longitude. */
  record Point(double x, double y) {
    String wkt() {
      return "POINT(" + this + ")";
    }

    String box(double dx, double dy) {
      Point corner = new Point(x - dx, y - dy);
      return "POLYGON((%s,%s,%s,%s,%s))"
          .formatted(
              corner,
              new Point(x + dx, y - dy),
              new Point(x + dx, y + dy),
              new Point(x - dx, y + dy),
              corner);
    }

    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%.7f %.7f", x, y);
    }
  }

  final String table;
  final int srid;
  final double side;
  final String distanceFunction;

  /** The length of one unit of y, as the distance function measures it. */
  final double metresPerUnit;

  private final double west;
  private final double south;

  Region(
      String table,
      int srid,
      double west,
      double south,
      double side,
      String distanceFunction,
      double metresPerUnit) {
    this.table = table;
    this.srid = srid;
    this.west = west;
    this.south = south;
    this.side = side;
    this.distanceFunction = distanceFunction;
    this.metresPerUnit = metresPerUnit;
  }

  Point randomPoint(Random random) {
    return new Point(west + side * random.nextDouble(), south + side * random.nextDouble());
  }

  /** The expression that converts WKT, given as a literal or a placeholder. */
  String geometry(String wkt) {
    return "ST_GeomFromText(" + wkt + ", " + srid + ", 'axis-order=long-lat')";
  }

  /** The units of x that are as long as one unit of y. */
  double stretch(double y) {
    return this == GLOBE ? 1 / Math.cos(Math.toRadians(y)) : 1;
  }
}
