package io.polarj.sql.spatial;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.PrivateMysql;
import io.polarj.sql.protocol.ServerFixture;
import io.polarj.sql.protocol.SqlClient;
import io.polarj.sql.spatial.ShapeGenerator.Region;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.locationtech.jts.algorithm.distance.DiscreteHausdorffDistance;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKTReader;

/**
 * Compares the spatial functions with MySQL on random shapes.
 *
 * <p>In the plane, numbers agree to 1e-9, and the areas of buffers to 2%. On the ellipsoid MySQL
 * uses Andoyer's approximation, so numbers agree to 1e-4, and a distance can differ by 1e-5 of the
 * shapes' size more. A predicate can differ only if MySQL's own answer changes when a shape moves
 * by 0.002 degrees. Set operations are checked by probing points. MySQL's results lose parts on the
 * ellipsoid and in symmetric differences, so only the others are also compared.
 */
@Tag("system")
@NullMarked
class RandomShapesTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int PAIRS =
      Integer.getInteger("shapes.pairs", Boolean.getBoolean("polarj.campaign") ? 500 : 4);
  private static final Pattern NUMBER = Pattern.compile("-?\\d[\\d.]*(?:[eE]-?\\d+)?");
  private static final Pattern VERTEX = Pattern.compile("(-?[\\d.]+) (-?[\\d.]+)");
  private static final String INVALID = "error 3037";

  private static final List<String> PREDICATES =
      words(
          """
          ST_Intersects ST_Disjoint ST_Contains ST_Within ST_Equals ST_Touches ST_Crosses ST_Overlaps
          MBRIntersects MBRDisjoint MBRContains MBRWithin MBRCovers MBRCoveredBy MBREquals MBRTouches
          MBROverlaps\
          """);
  private static final List<String> OF_ONE =
      words(
          """
          ST_Area(@) ST_Length(@) ST_Dimension(@) ST_IsSimple(@) ST_AsGeoJSON(@,3)
          ST_AsText(ST_Envelope(@)) ST_AsText(ST_Centroid(@)) ST_AsText(ST_ConvexHull(@))
          ST_AsText(ST_GeomFromGeoJSON(ST_AsGeoJSON(@))) ST_AsText(ST_GeometryN(@,2))\
          """);
  private static final List<String> CASTS =
      words("POINT LINESTRING POLYGON MULTIPOINT MULTILINESTRING MULTIPOLYGON GEOMETRYCOLLECTION");
  private static final Map<String, BiPredicate<Boolean, Boolean>> SET_OPERATIONS =
      Map.of(
          "ST_Union", (a, b) -> a || b,
          "ST_Intersection", (a, b) -> a && b,
          "ST_Difference", (a, b) -> a && !b,
          "ST_SymDifference", (a, b) -> !a.equals(b));

  @SuppressWarnings("NullAway.Init") // Set before all tests.
  private static Servers servers;

  private record Servers(
      ServerFixture server, SqlClient ours, PrivateMysql mysql, SqlClient reference) {}

  private final List<String> differences = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, SQLException {
    ServerFixture server = ServerFixture.start(directory);
    PrivateMysql mysql = PrivateMysql.start();
    try (var connection = DriverManager.getConnection(mysql.url("mariadb"));
        var statement = connection.createStatement()) {
      statement.execute("CREATE DATABASE test");
    }
    servers =
        new Servers(
            server,
            new SqlClient(server.port(), "root"),
            mysql,
            new SqlClient(mysql.port(), "root"));
  }

  @AfterAll
  static void stop() throws SQLException {
    try (ServerFixture _ = servers.server;
        PrivateMysql _ = servers.mysql;
        SqlClient _ = servers.ours) {
      servers.reference.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void functionsAnswerAsMysqlDoes(Region region) throws ParseException {
    ShapeGenerator generator = new ShapeGenerator(region, SEED);
    for (int i = 0; i < PAIRS; i++) {
      String a = validShape(generator, region);
      String b = validShape(generator, region);
      PREDICATES.forEach(predicate -> comparePredicate(region, predicate, a, b));
      compareMeasures(region, region.sql(a), region.sql(b));
      for (String operation : SET_OPERATIONS.keySet()) {
        probe(generator, region, operation, region.sql(a), region.sql(b));
        if (!region.isGeographic() && !operation.equals("ST_SymDifference")) {
          comparePointSets(operation + "(" + region.sql(a) + ", " + region.sql(b) + ")");
        }
      }
    }
    assertThat(differences).as("seed " + SEED).isEmpty();
  }

  /** Results for invalid shapes are undefined, but the only error is "invalid data". */
  private String validShape(ShapeGenerator generator, Region region) {
    while (true) {
      String wkt = generator.shape();
      String shape = region.sql(wkt);
      comparePredicate(region, "ST_IsValid", wkt);
      if (ours("ST_IsValid(" + shape + ")").equals("1")
          && mysql("ST_IsValid(" + shape + ")").equals("1")) {
        return wkt;
      }
      String other = region.sql(generator.shape());
      for (String function : words("ST_Within ST_Touches ST_Distance ST_Union ST_SymDifference")) {
        String call = "LENGTH(" + function + "(" + shape + ", " + other + "))";
        String answer = ours(call);
        expect(!answer.startsWith("error") || answer.matches(INVALID + "|error 1235"), call);
      }
    }
  }

  private void comparePredicate(Region region, String predicate, String... shapes) {
    String call = call(region, predicate, List.of(shapes));
    String answer = ours(call);
    boolean agrees = answer.equals(mysql(call)) || isMysqlsMistake(region, predicate, call);
    for (int i = 0; i < 32 && !agrees && region.isGeographic(); i++) {
      Random random = new Random(i);
      List<String> moved = Stream.of(shapes).map(wkt -> moved(wkt, random)).toList();
      agrees = answer.equals(mysql(call(region, predicate, moved)));
    }
    expect(
        agrees || (shapes.length == 2 && mysqlMissesContact(region, shapes[0], shapes[1])), call);
  }

  /**
   * Around a pole, MySQL can call shapes disjoint although it finds a vertex of one in the other.
   */
  private static boolean mysqlMissesContact(Region region, String a, String b) {
    return region.name().endsWith("POLE")
        && mysql(call(region, "ST_Intersects", List.of(a, b))).equals("0")
        && (mysqlFindsVertex(region, a, b) || mysqlFindsVertex(region, b, a));
  }

  private static boolean mysqlFindsVertex(Region region, String of, String in) {
    return VERTEX
        .matcher(of)
        .results()
        .map(vertex -> call(region, "ST_Intersects", List.of(in, "POINT(" + vertex.group() + ")")))
        .anyMatch(call -> mysql(call).equals("1"));
  }

  /** These are listed in the manual. */
  private static boolean isMysqlsMistake(Region region, String predicate, String call) {
    boolean wraps = region.name().matches("ANTIMERIDIAN|.*POLE");
    return (predicate.equals("MBROverlaps") && wraps)
        || (predicate.equals("ST_Touches")
            && call.contains("COLLECTION(")
            && mysql(call).equals("null"))
        || mysql(call).equals("error 3727");
  }

  private static String call(Region region, String function, List<String> shapes) {
    return shapes.stream().map(region::sql).collect(Collectors.joining(", ", function + "(", ")"));
  }

  /** Equal vertices move together, so that rings stay closed. */
  private static String moved(String wkt, Random random) {
    Map<String, String> places = new HashMap<>();
    return VERTEX
        .matcher(wkt)
        .replaceAll(vertex ->
            places.computeIfAbsent(
                vertex.group(),
                _ ->
                    moved(vertex.group(1), 180, random)
                        + " "
                        + moved(vertex.group(2), 90, random)));
  }

  private static double moved(String degrees, int limit, Random random) {
    return Math.clamp(Double.parseDouble(degrees) + random.nextDouble(-2e-3, 2e-3), -limit, limit);
  }

  private void compareMeasures(Region region, String a, String b) {
    double relative = region.isGeographic() ? 1e-4 : 1e-9;
    OF_ONE.forEach(function -> compare(function.replace("@", a), relative, 1e-9));
    CASTS.forEach(type -> compare("ST_AsText(CAST(" + a + " AS " + type + "))", 1e-15, 0));
    double metres = region == Region.CITY ? 0.3 : region.isGeographic() ? 100 : 1e-9;
    for (String function : words("Distance Distance_Sphere FrechetDistance HausdorffDistance")) {
      compare("ST_" + function + "(" + a + ", " + b + ")", relative, metres);
    }
    String along = "ST_LineInterpolatePoint(" + a + ", 0.3)";
    compare("ST_Distance(" + along + ", ST_StartPoint(" + a + "))", relative, metres);
    if (region == Region.PLANE) {
      String buffer = "ST_Area(ST_Buffer(" + a + ", 0.5))";
      // MySQL takes a thin polygon for a point, whose buffer has this area.
      if (!a.contains("POLYGON") || !mysql(buffer).startsWith("0.78036")) {
        compare(buffer, 0.02, 0);
      }
      compare("ST_AsText(ST_Simplify(" + a + ", 1))", 0, 0);
    }
  }

  private void compare(String expression, double relative, double absolute) {
    String ours = ours(expression);
    String theirs = mysql(expression);
    boolean agrees =
        NUMBER.matcher(ours).replaceAll("").equals(NUMBER.matcher(theirs).replaceAll(""));
    Matcher left = NUMBER.matcher(ours);
    Matcher right = NUMBER.matcher(theirs);
    while (agrees && left.find() && right.find()) {
      double expected = Double.parseDouble(right.group());
      double error = Math.abs(Double.parseDouble(left.group()) - expected);
      agrees = error <= absolute + relative * Math.abs(expected);
    }
    expect(ours.startsWith("error") ? ours.equals(theirs) : agrees, expression);
  }

  /** The two servers divide lines and start rings at different vertices. */
  private void comparePointSets(String call) throws ParseException {
    String text = "ST_AsText(" + call + ")";
    Geometry ours = new WKTReader().read(ours(text));
    Geometry theirs = new WKTReader().read(mysql(text));
    expect(
        (ours.isEmpty() || theirs.isEmpty())
            ? ours.isEmpty() == theirs.isEmpty()
            : Math.abs(ours.getArea() - theirs.getArea()) < 1e-4
                && DiscreteHausdorffDistance.distance(ours, theirs) < 1e-4,
        text);
  }

  private void probe(
      ShapeGenerator generator, Region region, String operation, String a, String b) {
    String result = operation + "(" + a + ", " + b + ")";
    expect(ours("ST_IsValid(" + result + ")").equals("1"), "ST_AsText(" + result + ")");
    // On the grid, points often lie on boundaries, which a difference keeps.
    for (int i = 0; i < 3 && region != Region.GRID; i++) {
      String point = region.sql(generator.point());
      String covers = "IFNULL(ST_Intersects(%s, " + point + "), 0)";
      boolean expected =
          Objects.requireNonNull(SET_OPERATIONS.get(operation))
              .test(ours(covers.formatted(a)).equals("1"), ours(covers.formatted(b)).equals("1"));
      expect(ours(covers.formatted(result)).equals(expected ? "1" : "0"), covers.formatted(result));
    }
  }

  private void expect(boolean holds, String expression) {
    if (!holds) {
      differences.add(
          "\n%s\n  PolarJ: %s\n  MySQL: %s"
              .formatted(expression, ours(expression), mysql(expression)));
    }
  }

  private static String ours(String expression) {
    return answer(servers.ours, expression);
  }

  private static String mysql(String expression) {
    return answer(servers.reference, expression);
  }

  private static String answer(SqlClient client, String expression) {
    try {
      return client.row("SELECT " + expression);
    } catch (SQLException e) {
      return "error " + e.getErrorCode();
    }
  }

  private static List<String> words(String text) {
    return List.of(text.split("\\s+", -1));
  }
}
