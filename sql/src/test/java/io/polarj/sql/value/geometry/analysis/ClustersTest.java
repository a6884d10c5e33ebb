package io.polarj.sql.value.geometry.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.util.AffineTransformation;
import org.locationtech.jts.operation.overlayng.OverlayNGRobust;
import org.locationtech.jts.operation.relateng.RelateNG;
import org.locationtech.jts.operation.relateng.RelatePredicate;

/** Computing one cluster at a time gives the answers of JTS on the whole shapes, in linear work. */
@NullMarked
class ClustersTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int PAIRS =
      Integer.getInteger("polarj.seeds", Boolean.getBoolean("polarj.campaign") ? 10_000 : 60);
  private static final ReferenceSystem PLANE = ReferenceSystems.get(0);

  private static final ReferenceSystem.Geographic GLOBE = ReferenceSystems.WGS_84;

  /** On the globe, a unit of the layouts has so many degrees. */
  private static final double DEGREES = 2e-4;

  private final AtomicLong checks = new AtomicLong();
  private final Budget budget = new Budget(checks::incrementAndGet, _ -> {});
  private final Space space = Space.of(PLANE, budget);

  @Test
  void relationsAreThoseOfTheWholeShapes() {
    for (long seed = SEED; seed < SEED + PAIRS; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      Geometry a = scattered(random);
      List<Geometry> own = Geometries.parts(a);
      for (Geometry b :
          List.of(
              scattered(random),
              a.copy(),
              like(a, own.subList(1, own.size())),
              a.getEnvelope(),
              like(a, own.subList(0, 1)).getBoundary())) {
        if (!b.isEmpty()) {
          compareRelations(a, b, seed);
          compareRelations(b, a, seed);
        }
      }
    }
  }

  private void compareRelations(Geometry a, Geometry b, long seed) {
    var matrix = RelateNG.relate(a, b);
    for (Relation relation : Relation.values()) {
      assertThat(space.holds(relation, new Shape(a, PLANE), new Shape(b, PLANE)))
          .as("seed %d: %s of %s and %s", seed, relation, a, b)
          .isEqualTo(relation.holds(matrix, a.getDimension(), b.getDimension()));
    }
  }

  @Test
  void setOperationsCoverThePointsOfTheirOperands() {
    for (long seed = SEED; seed < SEED + PAIRS; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      Geometry a = scattered(random);
      Geometry b = random.nextBoolean() ? scattered(random) : regions(random);
      for (SetOperation operation : SetOperation.values()) {
        Geometry result = space.combine(operation, new Shape(a, PLANE), new Shape(b, PLANE));
        String call = "seed %d: %s of %s and %s".formatted(seed, operation, a, b);
        assertThat(result.isValid()).as(call).isTrue();
        List<RelateNG> shapes = Stream.of(a, b, result).map(RelateNG::prepare).toList();
        for (Coordinate vertex :
            Stream.of(a, b)
                .flatMap(g -> Stream.of(g.getCoordinates()))
                .filter(_ -> random.nextInt(6) == 0)
                .toList()) {
          // A difference keeps its boundary, so it is probed off the grid.
          boolean closed =
              operation == SetOperation.UNION || operation == SetOperation.INTERSECTION;
          Geometry probe =
              closed && random.nextBoolean()
                  ? Geometries.point(vertex.x, vertex.y)
                  : Geometries.point(vertex.x + 0.25, vertex.y + 0.5);
          List<Boolean> covers =
              shapes.stream()
                  .map(shape -> shape.evaluate(probe, RelatePredicate.intersects()))
                  .toList();
          assertThat(covers.getLast())
              .as(call + " at " + probe)
              .isEqualTo(operation.includes(covers.get(0), covers.get(1)));
        }
      }
    }
  }

  @Test
  void validityAndSimplicityAreThoseOfTheWholeShape() {
    Validity validity = new Validity(PLANE, budget);
    for (long seed = SEED; seed < SEED + PAIRS; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      Geometry areas = Geometries.FACTORY.buildGeometry(parts(random, 2, 40, 150));
      Geometry lines = Geometries.FACTORY.buildGeometry(parts(random, 1, 70, 150));
      assertThat(validity.isValid(areas)).as("seed " + seed).isEqualTo(areas.isValid());
      assertThat(validity.isSimple(lines)).as("seed " + seed).isEqualTo(lines.isSimple());
    }
  }

  @Test
  void hullsAreThoseOfJts() {
    for (long seed = SEED; seed < SEED + PAIRS; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      Geometry points = Geometries.FACTORY.buildGeometry(parts(random, 0, random.nextInt(1, 9), 3));
      assertThat(new ConvexHulls(budget).of(new Shape(points, PLANE)).norm().toText())
          .isEqualTo(points.convexHull().norm().toText());
    }
  }

  enum Layout {
    ISLANDS,
    ROW_OF_ISLANDS,
    COLUMN_OF_ISLANDS,
    ISLANDS_WITH_LAKES,
    ISLANDS_IN_A_BAY,
    LINES,
    POINTS,
    MIXED;

    Geometry of(int count) {
      int columns =
          this == ROW_OF_ISLANDS ? count : this == COLUMN_OF_ISLANDS ? 1 : (int) Math.sqrt(count);
      List<Geometry> parts = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        int dimension = this == MIXED ? i % 3 : this == LINES ? 1 : this == POINTS ? 0 : 2;
        Geometry part = part(dimension, i % columns * 10, i / columns * 10, 3, 3);
        parts.add(
            this == ISLANDS_WITH_LAKES
                ? Geometries.polygon(
                    List.of(
                        part.getCoordinates(),
                        part(2, i % columns * 10 + 1, i / columns * 10 + 1, 1, 1).getCoordinates()))
                : part);
      }
      if (this == ISLANDS_IN_A_BAY) {
        parts.add(
            part(2, -20, -20, columns * 20, columns * 20)
                .difference(part(2, -10, -10, columns * 40, columns * 15)));
      }
      return Geometries.FACTORY.buildGeometry(parts);
    }
  }

  /** A quadratic step within JTS is counted before it runs, or refused. */
  @ParameterizedTest
  @EnumSource
  void separatePartsCostWorkInProportionToTheirNumber(Layout layout) {
    assertProportionalWork(layout, PLANE, 600);
  }

  @Tag("heavy")
  @Tag("nightly")
  @ParameterizedTest
  @EnumSource
  void separatePartsOnTheEllipsoidCostWorkInProportionToTheirNumber(Layout layout) {
    assertProportionalWork(layout, GLOBE, 1000);
  }

  /** A point is located by the edges north of it, which here belong to all the other islands. */
  @Test
  void islandsAlongOneMeridianCostWorkInProportionToTheirNumber() {
    List<Long> work =
        Stream.of(250, 1000)
            .map(count -> placed(Layout.COLUMN_OF_ISLANDS.of(count), 0, DEGREES))
            .map(islands -> checks(() -> new Validity(GLOBE, budget).isValid(islands)))
            .toList();
    assertThat(work.getLast()).isLessThan(7 * work.getFirst());
  }

  private void assertProportionalWork(Layout layout, ReferenceSystem system, int defaultCount) {
    assumeTrue(layout.name().matches(System.getProperty("shapes.layouts", ".*")));
    int count =
        Integer.getInteger(
            "shapes.parts", Boolean.getBoolean("polarj.campaign") ? 25_000 : defaultCount);
    Map<String, Long> quarter = work(layout.of(count / 4), system);
    work(layout.of(count), system)
        .forEach((name, work) ->
            assertThat(work).as(name).isLessThanOrEqualTo(20 + 7 * quarter.getOrDefault(name, 0L)));
  }

  /** The edges along the parallels are between nanometres and millimetres apart. */
  @Test
  void overlaysOfAlmostCoincidentGeodesicsHaveTheRightAreas() {
    Space globe = Space.of(GLOBE, budget);
    for (long seed = SEED; seed < SEED + 2L * PAIRS; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      double side = Math.pow(10, random.nextDouble(-5, -3));
      double share = random.nextDouble(0.05, 0.95);
      double west = random.nextDouble(-179, 179);
      double south = random.nextDouble(-70, 70);
      Shape a = new Shape(part(2, west, south, side, side), GLOBE);
      Shape b = new Shape(part(2, west + share * side, south, side, side), GLOBE);
      Map.of(
              SetOperation.UNION,
              1 + share,
              SetOperation.INTERSECTION,
              1 - share,
              SetOperation.DIFFERENCE,
              share,
              SetOperation.SYMDIFFERENCE,
              2 * share)
          .forEach((operation, expected) ->
              assertThat(
                      globe.area(new Shape(globe.combine(operation, a, b), GLOBE)) / globe.area(a))
                  .as("%s of %s and %s", operation, a.geometry(), b.geometry())
                  .isCloseTo(expected, Offset.offset(0.01)));
    }
  }

  /** The comparison of all pairs is the oracle. */
  @ParameterizedTest
  @ValueSource(ints = {0, 4326})
  void indexedDistancesAreThoseOfAllPairsOfVertices(int srid) {
    Space on = Space.of(ReferenceSystems.get(srid), budget);
    UnitSphere sphere = new UnitSphere(GLOBE);
    for (long seed = SEED; seed < SEED + PAIRS / 6; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      double scale = random.nextBoolean() ? 1 : 1e-3;
      Supplier<Coordinate[]> path =
          () ->
              Stream.generate(() ->
                      new Coordinate(
                          scale * random.nextDouble(-180, 180), scale * random.nextDouble(-90, 90)))
                  .limit(random.nextBoolean() ? 2 : 60)
                  .toArray(Coordinate[]::new);
      Coordinate[] from = path.get();
      List<Coordinate[]> paths = Stream.generate(path).limit(random.nextInt(1, 6)).toList();
      double farthest = 0;
      double nearest = 1;
      for (Coordinate vertex : from) {
        for (Coordinate[] to : paths) {
          farthest = Math.max(farthest, nearest(on, vertex, to));
        }
        nearest = Math.min(nearest, nearest(sphere, vertex, paths.getFirst()));
      }
      assertThat(LineSimilarity.hausdorff(on, from, paths)).as("seed " + seed).isEqualTo(farthest);
      assertThat(sphere.angle(from, paths.getFirst(), budget))
          .as("seed " + seed)
          .isEqualTo(2 * Math.asin(Math.sqrt(nearest)));
    }
  }

  private static double nearest(Metric metric, Coordinate from, Coordinate[] vertices) {
    return Stream.of(vertices).mapToDouble(to -> metric.distance(from, to)).min().orElseThrow();
  }

  @Test
  void tensOfThousandsOfLakesAreOrdinaryInput() {
    Shape islands = new Shape(Layout.ISLANDS_WITH_LAKES.of(25_000), PLANE);
    assertThat(space.holds(Relation.WITHIN, islands, new Shape(part(2, -1, -1, 1e4, 1e4), PLANE)))
        .isTrue();
    assertThat(space.distance(islands, new Shape(Geometries.point(1.5, 1.75), PLANE)))
        .isEqualTo(0.25);
    Shape sea = new Shape(part(2, -1, -1, 1e4, 1e4), PLANE);
    assertThat(space.combine(SetOperation.DIFFERENCE, sea, islands).getArea())
        .isEqualTo(1e8 - 25_000 * 8);
  }

  private Map<String, Long> work(Geometry layout, ReferenceSystem system) {
    double scale = system == PLANE ? 1 : DEGREES;
    Space on = Space.of(system, budget);
    Geometry geometry = placed(layout, 0, scale);
    Geometry shifted = placed(layout, 0.5, scale);
    Envelope extent = layout.getEnvelopeInternal();
    Map<String, Geometry> others =
        Map.of(
            "a point",
            placed(part(0, 1, 1, 0, 0), 0, scale),
            "a corner",
            placed(part(2, -1, -1, 16, 16), 0, scale),
            "its surroundings",
            placed(part(2, -1, -1, extent.getMaxX() + 9, extent.getMaxY() + 9), 0, scale),
            "a shifted copy",
            shifted);
    Map<String, Long> work = new LinkedHashMap<>();
    others.forEach((name, other) -> {
      work.put(
          "distance from " + name,
          checks(() -> on.distance(new Shape(geometry, system), new Shape(other, system))));
      for (Relation relation : List.of(Relation.WITHIN, Relation.OVERLAPS)) {
        work.put(
            relation + " " + name,
            checks(
                () -> on.holds(relation, new Shape(geometry, system), new Shape(other, system))));
      }
      for (SetOperation operation : SetOperation.values()) {
        work.put(
            operation + " " + name,
            checks(() ->
                on.combine(operation, new Shape(geometry, system), new Shape(other, system))));
      }
    });
    work.put("valid", checks(() -> new Validity(system, budget).isValid(geometry)));
    work.put("simple", checks(() -> new Validity(system, budget).isSimple(geometry)));
    Coordinate[] vertices = geometry.getCoordinates();
    List<Coordinate[]> paths =
        Geometries.parts(shifted).stream().map(Geometry::getCoordinates).toList();
    work.put("Hausdorff of lines", checks(() -> LineSimilarity.hausdorff(on, vertices, paths)));
    work.put(
        "Hausdorff of points",
        checks(() ->
            LineSimilarity.hausdorff(
                on, vertices, List.<Coordinate[]>of(shifted.getCoordinates()))));
    if (system == PLANE) {
      work.put(
          "buffer",
          checks(() ->
              new Buffers(0.4, BufferStyle.DEFAULT, budget).around(new Shape(geometry, PLANE))));
    } else {
      work.put(
          "on the sphere",
          checks(() -> new UnitSphere(GLOBE).angle(vertices, shifted.getCoordinates(), budget)));
    }
    return work;
  }

  private static Geometry placed(Geometry geometry, double east, double scale) {
    return AffineTransformation.translationInstance(east, 0)
        .scale(scale, scale)
        .transform(geometry);
  }

  private long checks(Supplier<?> computation) {
    long before = checks.get();
    assertThat(computation.get()).isNotNull();
    return checks.get() - before;
  }

  /** A valid shape on a grid, whose parts often touch those of another one. */
  private static Geometry scattered(Random random) {
    int kind = random.nextInt(6);
    if (kind == 5) {
      return Layout.ISLANDS_WITH_LAKES.of(random.nextInt(16, 30));
    }
    if (kind < 2) {
      return Geometries.FACTORY.buildGeometry(parts(random, kind, 140 - 70 * kind, 30));
    }
    List<Geometry> parts = new ArrayList<>(parts(random, 2, 40, 40));
    if (kind == 2) {
      return OverlayNGRobust.union(parts);
    }
    parts.addAll(kind == 3 ? List.of() : parts(random, random.nextInt(2), 20, 40));
    return Geometries.collection(GeometryType.GEOMCOLLECTION, parts);
  }

  /** Large areas with a hole, which can overlap, and enclose parts of a scattered shape. */
  private static Geometry regions(Random random) {
    Supplier<Geometry> region =
        () ->
            part(2, random.nextInt(-5, 20), random.nextInt(-5, 20), 35, 35)
                .difference(parts(random, 2, 1, 40).getFirst());
    return Geometries.collection(
        GeometryType.GEOMCOLLECTION, Stream.generate(region).limit(random.nextInt(1, 3)).toList());
  }

  private static Geometry like(Geometry shape, List<Geometry> parts) {
    return parts.size() == 1
        ? parts.getFirst()
        : Geometries.collection(Geometries.type(shape), parts);
  }

  private static List<Geometry> parts(Random random, int dimension, int count, int extent) {
    return Stream.generate(() ->
            part(
                dimension,
                random.nextInt(extent),
                random.nextInt(extent),
                random.nextInt(1, 5),
                random.nextInt(1, 5)))
        .limit(count)
        .toList();
  }

  private static Geometry part(int dimension, double x, double y, double width, double height) {
    return switch (dimension) {
      case 0 -> Geometries.point(x, y);
      case 1 ->
          Geometries.FACTORY.createLineString(
              new Coordinate[] {
                new Coordinate(x, y),
                new Coordinate(x + width, y),
                new Coordinate(x + width, y + height)
              });
      default -> Geometries.rectangle(new Envelope(x, x + width, y, y + height));
    };
  }
}
