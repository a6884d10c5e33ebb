package io.polarj.sql.spatial;

import java.util.Locale;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Generates small shapes of all types as WKT, longitude first. Many of them are not valid. */
@NullMarked
final class ShapeGenerator {
  /** The vertices lie within {@code reach} of a centre. */
  enum Region {
    /** Small integers, so that shapes share vertices and edges. */
    GRID(0, 2, 2, 2),
    PLANE(0, 0, 0, 5),
    CITY(4326, 13, 52, 0.1),
    CONTINENT(4326, -70, -30, 40),
    ANTIMERIDIAN(4326, 180, 0, 20),
    NORTH_POLE(4326, 0, 85, 5),
    SOUTH_POLE(4326, 0, -85, 5);

    final int srid;
    private final double x;
    private final double y;
    private final double reach;

    Region(int srid, double x, double y, double reach) {
      this.srid = srid;
      this.x = x;
      this.y = y;
      this.reach = reach;
    }

    boolean isGeographic() {
      return srid != 0;
    }

    /** The SQL expression for a shape. */
    String sql(String wkt) {
      return "ST_GeomFromText('" + wkt + "', " + srid + ", 'axis-order=long-lat')";
    }
  }

  private final Region region;
  private final Random random;

  ShapeGenerator(Region region, long seed) {
    this.region = region;
    random = new Random(31 * seed + region.name().hashCode());
  }

  String shape() {
    return switch (random.nextInt(20)) {
      case 0 -> "GEOMETRYCOLLECTION EMPTY";
      case 1, 2 -> "GEOMETRYCOLLECTION(" + member() + "," + member() + ")";
      default -> member();
    };
  }

  String point() {
    return "POINT(" + vertex() + ")";
  }

  private String member() {
    return switch (random.nextInt(10)) {
      case 0 -> point();
      case 1, 2 -> "LINESTRING" + line();
      case 3 -> "MULTIPOINT" + list(3, this::vertex);
      case 4 -> "MULTILINESTRING" + list(2, this::line);
      case 5 -> "MULTIPOLYGON" + list(2, this::polygon);
      default -> "POLYGON" + polygon();
    };
  }

  /** MySQL misses intersections with a line that winds around a pole, which takes four vertices. */
  private String line() {
    return list(2 + random.nextInt(Math.abs(region.y) > 80 ? 2 : 3), this::vertex);
  }

  private String polygon() {
    return list(random.nextInt(6) == 0 ? 2 : 1, this::ring);
  }

  private String ring() {
    String first = vertex();
    String others = list(random.nextInt(3) == 0 ? 3 : 2, this::vertex).replaceAll("[()]", "");
    return "(" + first + "," + others + "," + first + ")";
  }

  private static String list(int count, Supplier<String> element) {
    return Stream.generate(element).limit(count).collect(Collectors.joining(",", "(", ")"));
  }

  private String vertex() {
    if (region == Region.GRID) {
      return random.nextInt(5) + " " + random.nextInt(5);
    }
    double x = region.x + random.nextDouble(-1, 1) * (Math.abs(region.y) > 80 ? 180 : region.reach);
    double y = region.y + random.nextDouble(-1, 1) * region.reach;
    return String.format(Locale.ROOT, "%.6f %.6f", x > 180 ? x - 360 : x, y);
  }
}
