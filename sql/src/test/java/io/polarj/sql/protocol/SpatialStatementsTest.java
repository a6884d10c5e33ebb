package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.FormatLevel;
import io.polarj.sql.value.geometry.Geometries;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.locationtech.jts.geom.Envelope;

/** Spatial functions with parameters, with excessive input, and below format level 0.5. */
@Tag("slow")
@NullMarked
class SpatialStatementsTest {
  private static final int UNSUPPORTED = 1235;
  private static final int INVALID = 3037;
  private static final int TIMED_OUT = 3024;
  private static final int OVER_LIMIT = 4082;

  private ServerFixture server;
  private SqlClient client;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory, FormatLevel.V0_4);
    client = new SqlClient(server.port(), "root");
  }

  @AfterEach
  void stop() throws SQLException {
    client.close();
    server.close();
  }

  @Test
  void geometriesCanBeParameters() throws SQLException {
    byte[] square = Geometries.encode(Geometries.rectangle(new Envelope(0, 1.7, 0, 1.7)), 0);
    String sql =
        "SELECT ST_Contains(?, POINT(?, ?)), ST_AsText(ST_Centroid(GeomCollection(?))),"
            + " ST_SRID(ST_GeomFromGeoJSON(?, 1, ?))";
    for (String driver : List.of("mysql", "mariadb")) {
      String url =
          "jdbc:%s://127.0.0.1:%d/?user=root&useServerPrepStmts=true"
              .formatted(driver, server.port());
      try (Connection connection = DriverManager.getConnection(url);
          PreparedStatement statement = connection.prepareStatement(sql)) {
        for (int x = 1; x <= 2; x++) {
          statement.setBytes(1, square);
          statement.setInt(2, x);
          statement.setString(3, "0.5");
          statement.setBytes(4, Geometries.encode(Geometries.point(x, -0.1), 0));
          statement.setString(5, "{\"type\": \"Point\", \"coordinates\": [1, 2]}");
          statement.setString(6, "3857");
          try (ResultSet row = statement.executeQuery()) {
            assertThat(row.next()).isTrue();
            assertThat(row.getBoolean(1)).isEqualTo(x == 1);
            assertThat(row.getString(2)).isEqualTo("POINT(" + x + " -0.1)");
            assertThat(row.getInt(3)).isEqualTo(3857);
          }
        }
      }
    }
  }

  @Test
  void deepNestingIsRefused() {
    assertThat(
            client.error(
                "DO ST_GeomFromText(CONCAT(REPEAT('GEOMETRYCOLLECTION(', 20000),"
                    + " 'POINT(1 1)', REPEAT(')', 20000)))"))
        .isEqualTo(INVALID);
    assertThat(
            client.error(
                "DO ST_GeomFromWKB(CONCAT(REPEAT(0x010700000001000000, 100000),"
                    + " ST_AsBinary(POINT(1, 1))))"))
        .isEqualTo(INVALID);
    assertThat(client.error("DO ST_GeomFromGeoJSON(REPEAT('{\"geometries\": [', 20000))"))
        .isEqualTo(3157);
  }

  @Test
  void damagedInputGetsOnlyErrorsOfItsFormat() throws SQLException {
    client.run(
        "SET @g = ST_GeomFromText('GEOMETRYCOLLECTION(MULTIPOINT(1 2), LINESTRING(0 0, 1 1),"
            + " MULTIPOLYGON(((0 0, 9 0, 9 9, 0 0), (5 1, 6 1, 6 2, 5 1))))')");
    Random random = new Random(1);
    for (int i = 0; i < 150; i++) {
      String damaged = "INSERT(%s, " + random.nextInt(1, 200) + ", " + random.nextInt(3) + ", %s)";
      String character = "'" + "()[]{},:\" -e19.E".charAt(random.nextInt(16)) + "'";
      String bytes = "UNHEX('%02x')".formatted(random.nextInt(256));
      for (String geometry :
          List.of(
              "ST_GeomFromText(" + damaged.formatted("ST_AsText(@g)", character) + ")",
              "ST_GeomFromGeoJSON(" + damaged.formatted("ST_AsGeoJSON(@g)", character) + ", 1, 0)",
              "ST_GeomFromWKB(" + damaged.formatted("ST_AsBinary(@g)", bytes) + ")")) {
        String sql = "DO ST_Touches(ST_Buffer(%s, 1), ST_Union(%<s, @g))".formatted(geometry);
        assertThat(client.error(sql)).as(sql).isIn(0, INVALID, 3070, 3071, 3072, 3073, 3141);
      }
    }
  }

  /** A line whose edges mostly cross each other. */
  private void defineTangle(int vertices, int srid) throws SQLException {
    Random random = new Random(1);
    String wkt =
        Stream.generate(() -> random.nextFloat() + " " + random.nextFloat())
            .limit(vertices)
            .collect(Collectors.joining(",", "LINESTRING(", ")"));
    client.run("SET @g = ST_GeomFromText('" + wkt + "', " + srid + ")");
  }

  @Test
  void quadraticWorkNeverReachesJts() throws SQLException {
    defineTangle(5000, 0);
    for (String call : List.of("ST_Union(@g, @g)", "ST_Touches(@g, @g)", "ST_IsSimple(@g)")) {
      assertThat(client.error("DO " + call)).as(call).isEqualTo(UNSUPPORTED);
    }
  }

  /** Each of these calls would run for minutes. */
  @Test
  void longComputationsStopAtTheDeadline() throws SQLException {
    defineTangle(20_000, 4326);
    client.run("SET max_execution_time = 200");
    for (String function : List.of("ST_Union", "ST_Touches", "ST_FrechetDistance")) {
      assertThat(client.error("SELECT " + function + "(@g, @g)")).as(function).isEqualTo(TIMED_OUT);
    }
    assertThat(client.error("SELECT ST_Buffer(ST_SRID(@g, 0), 1e-5)")).isIn(TIMED_OUT, OVER_LIMIT);
  }

  @Test
  void memoryIsCounted() throws SQLException {
    defineTangle(1000, 0);
    client.run("SET connection_memory_limit = 16 << 20");
    for (String call :
        List.of(
            "ST_Union(@g, ST_SwapXY(@g))",
            "ST_LineInterpolatePoints(ST_GeomFromText('LINESTRING(0 0, 1 1)'), 1e-300)",
            "ST_Buffer(@g, 1, ST_Buffer_Strategy('join_round', 65536))",
            "ST_GeomFromText(CONCAT('MULTIPOINT(', REPEAT('1 1,', 300000), '1 1)'))")) {
      assertThat(client.error("SELECT " + call)).as(call).isIn(OVER_LIMIT, UNSUPPORTED);
    }
    assertThat(client.row("SELECT ST_NumPoints(@g)")).isEqualTo("1000");
  }

  @Test
  void newFunctionsAreNotStoredWhileAnUpgradeCanBeRolledBack() throws SQLException {
    client.run(
        "CREATE TABLE polygon (p POINT, x DOUBLE AS (ST_X(p)), KEY linestring (x))",
        "CREATE VIEW old AS SELECT ST_AsText(ST_GeomFromText('POINT(1 2)', 4326)) t",
        "SELECT ST_Distance(p, p) FROM polygon");
    for (String sql :
        List.of(
            "CREATE VIEW v AS SELECT ST_Distance(p, p) FROM polygon",
            "CREATE VIEW v AS SELECT ST_Collect(p) FROM polygon",
            "CREATE VIEW v AS SELECT ST_X(p, 1) FROM polygon",
            "CREATE VIEW v AS SELECT CAST(p AS MULTIPOINT) FROM polygon",
            "ALTER TABLE polygon ADD CHECK (MBRIntersects(p, p))",
            "CREATE PROCEDURE s() DO LineString(POINT(1, 1), POINT(2, 2))")) {
      assertThatThrownBy(() -> client.run(sql)).as(sql).hasMessageContaining("0.5");
    }
  }
}
