package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.schema.IndexStructure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Statements that use a SPATIAL index have the results that they have on a table without it. */
@NullMarked
class SpatialTwinTest {
  private static final int ROUNDS =
      Integer.getInteger("polarj.rounds", Boolean.getBoolean("polarj.campaign") ? 1000 : 20);
  private static final int ROWS = 64;
  private static final String[] PREDICATES =
      ("MBRContains MBRCoveredBy MBRCovers MBREquals MBRIntersects MBRIntersects MBROverlaps MBRTouches MBRWithin"
              + " ST_Contains ST_Crosses ST_Equals ST_Intersects ST_Intersects ST_Overlaps ST_Touches ST_Within")
          .split(" ", -1);

  private final long seed = Long.getLong("polarj.seed", 1);
  private final Random random = new Random(seed);
  @AutoClose private final ServerFixture server;
  @AutoClose private final RawClient client;
  private int matches;

  SpatialTwinTest(@TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory);
    client = RawClient.connect(server.port);
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String condition(RandomShapes shapes, Supplier<String> other) {
    String arguments = pick("(g, %s)", "(%s, g)").formatted(other.get());
    String metres = pick("0", "0.2", "28000", "111320", "450000", "5e6", "2.1e7");
    String reach = shapes.srid() == 4326 ? metres : pick("0", "0.000001", "0.25", "1", "5", "-1");
    return switch (random.nextInt(10)) {
      case 0, 1 -> "ST_Distance" + arguments + pick(" <= ", " < ", " BETWEEN 0 AND ") + reach;
      case 2 -> reach + pick(" >= ", " / 8 >= 0.125 * ") + "ST_Distance" + arguments;
      case 3 -> "ST_Distance_Sphere" + arguments + " <= " + metres;
      case 4 -> condition(shapes, other) + pick(" OR ", " OR ", " AND ") + condition(shapes, other);
      case 5 -> pick(PREDICATES) + arguments + pick(" = 1", " = 0", " > 0", " >= 0", " IS TRUE");
      default -> pick(PREDICATES) + arguments;
    };
  }

  /** The index can skip a row for which the function fails, so such statements prove nothing. */
  private boolean compare(String sql) throws IOException {
    RawClient.Reply expected = client.query(sql.replace("$t", "plain").replace("$hint", ""));
    if (expected.error() == 0) {
      String indexed = sql.replace("$t", "indexed").replace("$hint", "FORCE INDEX (g)");
      assertThat(client.run(indexed).values())
          .as("seed %d: %s", seed, indexed)
          .isEqualTo(expected.values());
      matches += expected.values().size();
    }
    return expected.error() == 0;
  }

  private void write(String sql) throws IOException {
    client.run(sql.replace("$t", "plain").replace("$hint", ""));
    client.run(sql.replace("$t", "indexed").replace("$hint", "FORCE INDEX (g)"));
  }

  @ParameterizedTest
  @CsvSource({
    "POINT, 0, BTREE, PRIMARY KEY",
    "GEOMETRY, 0, LSM, PRIMARY KEY",
    "POINT, 4326, LSM, UNIQUE",
    "GEOMETRY, 4326, BTREE, UNIQUE"
  })
  void randomStatementsAgreeWithAnUnindexedTable(
      String type, int srid, IndexStructure structure, String key) throws IOException {
    boolean points = type.equals("POINT");
    RandomShapes shapes = new RandomShapes(random, srid, points || srid != 0);
    Supplier<String> stored = points ? shapes::point : shapes::any;
    Supplier<String> searched = () -> random.nextInt(3) == 0 ? shapes.point() : shapes.any();
    write(
        "CREATE TABLE $t (id INT %s, n INT DEFAULT 0, g %s NOT NULL SRID %d) ENGINE = %s"
            .formatted(key, type, srid, structure.engineName()));
    client.run("BEGIN");
    for (int id = 0; id < ROWS; id++) {
      write("INSERT INTO $t VALUES (" + id + ", 0, " + stored.get() + ")");
    }
    client.run("CREATE SPATIAL INDEX g ON indexed (g)");
    client.run("SET autocommit = 0");
    for (int round = 0; round < ROUNDS; round++) {
      client.run("SAVEPOINT s");
      write("REPLACE INTO $t VALUES (%d, 0, %s)".formatted(random.nextInt(ROWS), stored.get()));
      String where = " WHERE (" + condition(shapes, searched) + ")";
      if (compare("SELECT id FROM $t $hint" + where + " ORDER BY id" + pick("", " FOR UPDATE"))) {
        where += " AND id % 8 = " + random.nextInt(8);
        write(
            switch (random.nextInt(4)) {
              case 0 -> "DELETE $t FROM $t $hint" + where;
              case 1 -> "UPDATE $t $hint SET n = n + 1" + where;
              default -> "UPDATE $t $hint SET n = n + 1, g = " + stored.get() + where;
            });
      }
      compare("SELECT id FROM $t $hint WHERE " + condition(shapes, searched) + " ORDER BY id");
      compare(
          "SELECT CONCAT_WS(' ', o.id, id2) FROM (SELECT id, g shape FROM plain WHERE id %% 32 = %d) o %s (SELECT id id2, g FROM $t $hint) i ON %s ORDER BY 1"
              .formatted(
                  random.nextInt(32), pick("JOIN", "LEFT JOIN"), condition(shapes, () -> "shape")));
      client.run(pick("COMMIT", "ROLLBACK", "ROLLBACK TO s", "DO 0", "DO 0"));
      compare("SELECT CONCAT_WS(' ', COUNT(*), SUM(CRC32(CONCAT(id, n, g)))) FROM $t");
    }
    client.run("COMMIT");
    assertThat(matches).isGreaterThan(3 * ROUNDS);
    assertThat(client.run("CHECK TABLE indexed").values()).hasSize(1);
    assertThat(server.engine.diagnostics().check()).isEqualTo(List.of());
  }

  /** The transaction ends only when the build has read its snapshot and waits for the writers. */
  @ParameterizedTest
  @EnumSource
  void aBuildFollowsConcurrentWrites(IndexStructure structure) throws IOException {
    RandomShapes shapes = new RandomShapes(random, 4326, true);
    write(
        "CREATE TABLE $t (id INT PRIMARY KEY, g GEOMETRY NOT NULL SRID 4326) ENGINE = "
            + structure.engineName());
    for (int id = 0; id < 20; id++) {
      write("INSERT INTO $t VALUES (%d, %s)".formatted(id, shapes.any()));
    }
    client.run("BEGIN");
    write("DELETE FROM $t WHERE id < 5");
    try (RawClient builder = RawClient.connect(server.port)) {
      byte[] sql = "CREATE SPATIAL INDEX g ON indexed (g)".getBytes(StandardCharsets.UTF_8);
      builder.send(0, RawClient.command(0x03).writeBytes(sql));
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> !server.engine.lockMonitor().waits().waiters().isEmpty());
      for (int id = 15; id < 25; id++) {
        write("REPLACE INTO $t VALUES (%d, %s)".formatted(id, shapes.any()));
      }
      client.run("COMMIT");
      assertThat(builder.read().getByte(0)).as("an OK packet").isZero();
    }
    for (int round = 0; round < ROUNDS; round++) {
      compare("SELECT id FROM $t $hint WHERE MBRIntersects(g, " + shapes.any() + ") ORDER BY id");
    }
    assertThat(server.engine.diagnostics().check()).isEqualTo(List.of());
  }
}
