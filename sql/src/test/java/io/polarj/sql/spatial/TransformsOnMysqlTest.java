package io.polarj.sql.spatial;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.PrivateMysql;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Converts a point of every reference system of MySQL to WGS 84 and back, on both servers. */
@Tag("system")
@Tag("nightly")
@NullMarked
class TransformsOnMysqlTest {
  /** About 10 cm. */
  private static final double DEGREES = 1e-6;

  private static final double GRID_UNITS = 0.3;

  /** MySQL rounds the length of a unit such as the US survey foot to six digits. */
  private static final double UNIT_ROUNDING = 2e-6;

  private static final Pattern SHIFT = Pattern.compile("TOWGS84\\[([^]]*)");
  private static final Pattern PARAMETER = Pattern.compile("PARAMETER\\[\"[^\"]*\",([^,]*)");
  private static final Pattern EASTING =
      Pattern.compile("(?i)PARAMETER\\[\"[^\"]*easting[^\"]*\",([^,]*)");
  private static final Pattern NORTHING =
      Pattern.compile("(?i)PARAMETER\\[\"[^\"]*northing[^\"]*\",([^,]*)");

  /** The manual lists these projections as not supported. */
  private static final Pattern UNSUPPORTED =
      Pattern.compile(
          "PROJECTION\\[\"[^\"]*(Belgium|Bonne|Equidistant|Guam|Hyperbolic|Laborde|Near-Conformal|variant C|Zoned)");

  /** MySQL centres these maps of the Arctic on the South Pole. */
  private static final Pattern MISPLACED = Pattern.compile("Latitude of standard parallel\",\\d");

  private final List<String> differences = new ArrayList<>();
  private int compared;

  @Test
  void everySystemConvertsAsInMysql(@TempDir Path directory) throws IOException, SQLException {
    try (ServerFixture server = ServerFixture.start(directory);
        PrivateMysql mysql = PrivateMysql.start();
        Connection ours =
            DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:" + server.port() + "/?user=root");
        Connection theirs = DriverManager.getConnection(mysql.url("mariadb"))) {
      Map<Integer, String> own = definitions(ours);
      for (Map.Entry<Integer, String> system : definitions(theirs).entrySet()) {
        String definition = system.getValue();
        String ownDefinition = Objects.requireNonNull(own.get(system.getKey()));
        if (definition.contains("TOWGS84")
            && !near(numbers(SHIFT, definition), numbers(SHIFT, ownDefinition), 1e-3)) {
          differences.add(definition + " has another shift than " + ownDefinition);
        }
        // MySQL misreads some angles in degrees and minutes, as the manual says.
        if (near(numbers(PARAMETER, definition), numbers(PARAMETER, ownDefinition), 1e-7)
            && !UNSUPPORTED.matcher(definition).find()
            && !MISPLACED.matcher(definition).find()) {
          compare(ours, theirs, system.getKey(), definition);
        }
      }
    }
    assertThat(String.join("", differences)).isEmpty();
    assertThat(compared).isGreaterThan(2500);
  }

  private void compare(Connection ours, Connection theirs, int srid, String definition)
      throws SQLException {
    boolean geographic = definition.startsWith("GEOGCS");
    String start =
        geographic
            ? "POINT(20, 30)"
            : "POINT(%s + 20000, %s - 30000)"
                .formatted(first(EASTING, definition), first(NORTHING, definition));
    double farthest =
        30000
            + Math.max(Math.abs(first(EASTING, definition)), Math.abs(first(NORTHING, definition)));
    double units =
        GRID_UNITS + (definition.contains("UNIT[\"metre\"") ? 0 : UNIT_ROUNDING * farthest);
    double degrees = geographic ? DEGREES : DEGREES * units / 0.1;
    String inverse = "ST_Transform(ST_SRID(%s, %d), 4326)".formatted(start, srid);
    List<Double> position = coordinates(theirs, inverse);
    if (position.size() == 2) {
      compared++;
      expect(
          position,
          coordinates(ours, inverse),
          degrees,
          inverse + definition.replaceAll(".*PROJECTION|AUTH.*", ""));
      String forward =
          "ST_Transform(ST_SRID(POINT(%s, %s), 4326), %d)"
              .formatted(position.getFirst(), position.getLast(), srid);
      expect(
          coordinates(theirs, forward),
          coordinates(ours, forward),
          geographic ? DEGREES : units,
          forward);
    }
  }

  private void expect(List<Double> expected, List<Double> actual, double tolerance, String call) {
    if (!near(expected, actual, tolerance)) {
      differences.add("\n" + call + " is " + actual + " instead of " + expected);
    }
  }

  private static boolean near(List<Double> a, List<Double> b, double tolerance) {
    return a.size() == b.size()
        && IntStream.range(0, a.size()).allMatch(i -> Math.abs(a.get(i) - b.get(i)) <= tolerance);
  }

  private static double first(Pattern pattern, String definition) {
    return numbers(pattern, definition).stream().findFirst().orElse(0.0);
  }

  private static List<Double> numbers(Pattern pattern, String definition) {
    return pattern
        .matcher(definition)
        .results()
        .flatMap(found -> Stream.of(found.group(1).split(",", -1)))
        .map(Double::valueOf)
        .toList();
  }

  /** The stored x and y of a point, nothing for NULL, or the code of the error. */
  private static List<Double> coordinates(Connection connection, String point) {
    String sql = "SELECT ST_X(p), ST_Y(p) FROM (SELECT ST_SRID(" + point + ", 0) p) t";
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      return row.next() && row.getObject(1) != null
          ? List.of(row.getDouble(1), row.getDouble(2))
          : List.of();
    } catch (SQLException e) {
      return List.of((double) e.getErrorCode());
    }
  }

  private static Map<Integer, String> definitions(Connection connection) throws SQLException {
    Map<Integer, String> definitions = new TreeMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT SRS_ID, DEFINITION FROM information_schema.ST_SPATIAL_REFERENCE_SYSTEMS WHERE SRS_ID > 0")) {
      while (rows.next()) {
        definitions.put(rows.getInt(1), rows.getString(2));
      }
    }
    return definitions;
  }
}
