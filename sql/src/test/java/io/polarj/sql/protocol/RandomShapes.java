package io.polarj.sql.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Generates geometry expressions around a few places, so that they often meet or touch. The places
 * include the axes, the antimeridian and the poles. Polygons can cross themselves or have no area.
 */
@NullMarked
record RandomShapes(Random random, int srid, boolean degrees) {
  private static final double[][] PLACES = {
    {0, 0}, {180, 0}, {-180, 64}, {179, -16}, {16, 90}, {-90, -89}, {8, 48}, {-64, -60}
  };
  private static final double[] STEPS = {1e-6, 0.25, 0.25, 1, 1, 4, 31, 45};

  String point() {
    return expression("POINT(" + vertices().get() + ")");
  }

  String any() {
    return expression(wkt());
  }

  String wkt() {
    return wkt(vertices());
  }

  private String expression(String wkt) {
    return "ST_GeomFromText('" + wkt + "', " + srid + ", 'axis-order=long-lat')";
  }

  private String wkt(Supplier<String> vertices) {
    return switch (random.nextInt(14)) {
      case 0, 1, 2 -> "POINT(" + vertices.get() + ")";
      case 3, 4, 5 -> "LINESTRING" + list(vertices, random.nextInt(2, 4));
      case 6, 7, 8 -> "POLYGON(" + ring(vertices) + ")";
      case 9 -> "MULTIPOINT" + list(random.nextBoolean() ? vertices : () -> vertices().get(), 2);
      case 10 -> "MULTILINESTRING" + list(() -> list(vertices, 2), 2);
      case 11 -> "MULTIPOLYGON" + list(() -> "(" + ring(vertices) + ")", 2);
      case 12 -> "GEOMETRYCOLLECTION" + list(() -> wkt(vertices), 2);
      default -> "GEOMETRYCOLLECTION EMPTY";
    };
  }

  private static String list(Supplier<String> items, int count) {
    return Stream.generate(items).limit(count).collect(Collectors.joining(",", "(", ")"));
  }

  private String ring(Supplier<String> vertices) {
    List<String> ring =
        new ArrayList<>(Stream.generate(vertices).limit(random.nextInt(3, 5)).toList());
    ring.add(ring.getFirst());
    return "(" + String.join(",", ring) + ")";
  }

  /** The vertices of a lattice around one place. */
  private Supplier<String> vertices() {
    double[] place = PLACES[random.nextInt(PLACES.length)];
    double stepY = STEPS[random.nextInt(STEPS.length)];
    double stepX = random.nextInt(3) > 0 ? stepY : STEPS[random.nextInt(STEPS.length)];
    return () -> {
      double x = place[0] + stepX * random.nextInt(-2, 3);
      double y = place[1] + stepY * random.nextInt(-2, 3);
      return degrees ? Math.IEEEremainder(x, 360) + " " + Math.clamp(y, -90, 90) : x + " " + y;
    };
  }
}
