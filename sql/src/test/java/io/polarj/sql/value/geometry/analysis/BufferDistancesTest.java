package io.polarj.sql.value.geometry.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.analysis.BufferStyle.Kind;
import io.polarj.sql.value.geometry.analysis.BufferStyle.Strategy;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKTReader;

/**
 * A buffer covers the points within its distance, and no others. The oracle computes distances and
 * containment from the vertices, with neither JTS nor PolarJ's geometry code.
 */
@NullMarked
class BufferDistancesTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int SHAPES =
      Integer.getInteger("polarj.seeds", Boolean.getBoolean("polarj.campaign") ? 20_000 : 120);

  /** Chords approximate the arcs, and JTS simplifies its input. */
  private static final double TOLERANCE = 0.02;

  private static final double MITER_LIMIT = 2;

  enum Style {
    ROUND(BufferStyle.DEFAULT),
    MITER(BufferStyle.DEFAULT.with(new Strategy(Kind.JOIN_MITER, MITER_LIMIT))),
    FLAT(BufferStyle.DEFAULT.with(new Strategy(Kind.END_FLAT, 0)));

    @SuppressWarnings("ImmutableEnumChecker") // A record of records.
    final BufferStyle style;

    Style(BufferStyle style) {
      this.style = style;
    }
  }

  @ParameterizedTest
  @EnumSource
  void randomBuffersCoverExactlyTheNearPoints(Style style) {
    List<String> faults = new ArrayList<>();
    for (long seed = SEED; seed < SEED + SHAPES; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      Geometry shape = shape(random);
      double distance = Math.pow(10, random.nextDouble(-0.5, 3.5));
      if (shape instanceof Polygon && random.nextBoolean()) {
        distance = -random.nextDouble(0.5, 50);
      }
      String fault = fault(shape, distance, style, buffer(shape, distance, style), random);
      if (fault != null) {
        faults.add("seed " + seed + ": " + fault);
      }
    }
    assertThat(faults).isEmpty();
  }

  @Test
  void aFenceHasNoHoleAtALargeDistance() throws ParseException {
    Geometry fence =
        new WKTReader().read("LINESTRING(0 0,30 0,60 0,60 30,60 60,30 60,0 60,0 30,0 0)");
    for (double distance = 1; distance < 20_000; distance *= 1.3) {
      assertThat(((Polygon) buffer(fence, distance, Style.ROUND)).getNumInteriorRing())
          .as("holes at %s", distance)
          .isEqualTo(distance < 30 ? 1 : 0);
    }
  }

  @Test
  void theOracleRejectsDamagedBuffers() throws ParseException {
    Geometry line = new WKTReader().read("LINESTRING(0 0,100 0,100 100)");
    Geometry right = buffer(line, 30, Style.ROUND);
    Geometry hole = Geometries.rectangle(new Envelope(50, 51, 10, 11));
    assertThat(fault(line, 30, Style.ROUND, right, new Random(1))).isNull();
    for (Geometry damaged :
        List.of(
            right.difference(hole),
            buffer(line, 28, Style.ROUND),
            buffer(line, 32, Style.ROUND),
            Geometries.FACTORY.createPolygon())) {
      assertThat(fault(line, 30, Style.ROUND, damaged, new Random(1))).isNotNull();
    }
  }

  private static Geometry buffer(Geometry shape, double distance, Style style) {
    return new Buffers(distance, style.style, new Budget(() -> {}, _ -> {}))
        .around(new Shape(shape, ReferenceSystems.get(0)));
  }

  /** Shapes are about 100 wide. Some have enough vertices to be divided. */
  private static Geometry shape(Random random) {
    int vertices = random.nextInt(40) == 0 ? 200 : random.nextInt(3, 25);
    return switch (random.nextInt(5)) {
      case 0 -> Geometries.FACTORY.createLineString(star(random, vertices, 0, 10, 50));
      case 1 -> Geometries.FACTORY.createLineString(walk(random, vertices));
      case 2 ->
          Geometries.FACTORY.createMultiLineString(
              new LineString[] {
                Geometries.FACTORY.createLineString(walk(random, vertices)),
                Geometries.FACTORY.createLineString(star(random, 9, 60, 5, 20))
              });
      case 3 ->
          Geometries.polygon(
              List.<Coordinate[]>of(star(random, vertices + 2, 0, random.nextDouble(5, 49), 50)));
      default ->
          Geometries.polygon(
              List.of(
                  star(random, vertices + 8, 0, 45, 50),
                  star(random, vertices + 2, 0, random.nextDouble(5, 34), 35)));
    };
  }

  /** A simple ring around (centre, centre). */
  private static Coordinate[] star(
      Random random, int vertices, double centre, double inner, double outer) {
    Coordinate[] ring = new Coordinate[vertices + 1];
    for (int i = 0; i < vertices; i++) {
      double angle = 2 * Math.PI * (i + random.nextDouble(0.8)) / vertices;
      double radius = random.nextDouble(inner, outer);
      ring[i] =
          new Coordinate(centre + radius * Math.cos(angle), centre + radius * Math.sin(angle));
    }
    ring[vertices] = ring[0];
    return ring;
  }

  private static Coordinate[] walk(Random random, int vertices) {
    Coordinate[] path = new Coordinate[vertices];
    path[0] = new Coordinate(0, 0);
    for (int i = 1; i < vertices; i++) {
      path[i] =
          new Coordinate(
              path[i - 1].x + random.nextInt(-2, 3) * 7,
              path[i - 1].y + random.nextInt(1, 4) * (random.nextBoolean() ? 5 : -5));
    }
    return path;
  }

  /** Probes random points, and both sides of each edge of the result, which finds tiny holes. */
  private static @Nullable String fault(
      Geometry shape, double distance, Style style, Geometry buffer, Random random) {
    List<Coordinate[]> paths = paths(shape);
    List<Coordinate[]> outline = paths(buffer);
    double radius = Math.abs(distance);
    List<Coordinate> probes = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      double reach = 60 + (i % 2) * 1.2 * radius;
      probes.add(
          new Coordinate(random.nextDouble(-reach, reach), random.nextDouble(-reach, reach)));
    }
    for (Coordinate[] ring : outline) {
      for (int i = 1; i < ring.length; i += 1 + ring.length / 50) {
        Coordinate a = ring[i - 1];
        Coordinate b = ring[i];
        for (double side : new double[] {-1e-4, 1e-4}) {
          probes.add(
              new Coordinate(
                  (a.x + b.x) / 2 + side * (b.y - a.y), (a.y + b.y) / 2 - side * (b.x - a.x)));
        }
      }
    }
    for (Coordinate probe : probes) {
      boolean flat = style == Style.FLAT && !(shape instanceof Polygon);
      boolean near = distance(probe, paths, flat) < radius * (1 - TOLERANCE);
      boolean far =
          distance(probe, paths, false)
              > radius * (style == Style.MITER ? Math.hypot(1, MITER_LIMIT) : 1) * (1 + TOLERANCE);
      boolean inShape = shape instanceof Polygon && encloses(paths, probe);
      boolean mustCover = distance > 0 ? inShape || near : inShape && far;
      boolean mustNotCover = distance > 0 ? !inShape && far : !inShape || near;
      if (encloses(outline, probe) ? mustNotCover : mustCover) {
        return "the buffer by " + distance + " is wrong at " + probe + " for " + shape;
      }
    }
    return null;
  }

  private static List<Coordinate[]> paths(Geometry geometry) {
    return Geometries.parts(geometry).stream()
        .flatMap(part -> Geometries.paths(part).stream())
        .toList();
  }

  /** With {@code besideOnly}, an edge counts only if the point lies beside it. */
  private static double distance(Coordinate point, List<Coordinate[]> paths, boolean besideOnly) {
    double nearest = Double.POSITIVE_INFINITY;
    for (Coordinate[] path : paths) {
      for (int i = 1; i < path.length; i++) {
        Coordinate from = path[i - 1];
        double x = path[i].x - from.x;
        double y = path[i].y - from.y;
        double along = ((point.x - from.x) * x + (point.y - from.y) * y) / (x * x + y * y);
        if (!besideOnly || (along > 0.01 && along < 0.99)) {
          along = Math.clamp(along, 0, 1);
          double offX = from.x + along * x - point.x;
          double offY = from.y + along * y - point.y;
          nearest = Math.min(nearest, offX * offX + offY * offY);
        }
      }
    }
    return Math.sqrt(nearest);
  }

  private static boolean encloses(List<Coordinate[]> rings, Coordinate point) {
    boolean inside = false;
    for (Coordinate[] ring : rings) {
      for (int i = 1; i < ring.length; i++) {
        Coordinate a = ring[i - 1];
        Coordinate b = ring[i];
        inside ^=
            (a.y > point.y) != (b.y > point.y)
                && point.x < a.x + (point.y - a.y) / (b.y - a.y) * (b.x - a.x);
      }
    }
    return inside;
  }
}
