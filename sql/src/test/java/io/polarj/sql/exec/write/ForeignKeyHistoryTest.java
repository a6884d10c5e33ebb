package io.polarj.sql.exec.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.IndexStructure;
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
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs seeded random transactions concurrently on a few related rows, while another session adds
 * and drops a foreign key. After every transaction, a new snapshot must contain no orphan row.
 */
@ParameterizedClass
@EnumSource(IndexStructure.class)
@Tag("heavy")
@Tag("nightly")
class ForeignKeyHistoryTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int TRANSACTIONS = Boolean.getBoolean("polarj.campaign") ? 5_000 : 80;
  private static final int WRITERS = 4;
  private static final int KEYS = 6;
  private static final int DEADLOCK = 1213;
  private static final Set<Integer> EXPECTED_ERRORS = Set.of(1062, DEADLOCK, 1451, 1452, 1761);
  private static final Pattern PLACEHOLDER = Pattern.compile("\\?");

  private static final String SCHEMA =
      """
      DROP TABLE IF EXISTS shop, item, note, pin, node, late;
      CREATE TABLE shop (id INT PRIMARY KEY, code INT UNIQUE);
      CREATE TABLE item (shop INT, n INT, PRIMARY KEY (shop, n),
        FOREIGN KEY (shop) REFERENCES shop (id) ON DELETE CASCADE ON UPDATE CASCADE);
      CREATE TABLE note (shop INT, n INT,
        FOREIGN KEY (shop, n) REFERENCES item (shop, n) ON DELETE SET NULL ON UPDATE CASCADE);
      CREATE TABLE pin (id INT PRIMARY KEY, code INT, FOREIGN KEY (code) REFERENCES shop (code));
      CREATE TABLE node (id INT PRIMARY KEY, up INT,
        FOREIGN KEY (up) REFERENCES node (id) ON DELETE CASCADE);
      CREATE TABLE late (id INT PRIMARY KEY, shop INT)\
      """;

  private static final List<String> CHANGES =
      """
      INSERT IGNORE INTO shop VALUES (?, ?), (?, ?)
      INSERT INTO shop VALUES (?, ?) ON DUPLICATE KEY UPDATE code = ?
      REPLACE INTO shop VALUES (?, ?)
      UPDATE shop SET id = ? WHERE code = ?
      UPDATE shop SET code = ? WHERE id = ?
      DELETE FROM shop WHERE id = ?
      DELETE IGNORE FROM shop WHERE code > ?
      INSERT IGNORE INTO item VALUES (?, 0), (?, 1)
      UPDATE item SET shop = ? WHERE shop = ?
      DELETE item FROM item JOIN shop ON id = shop WHERE code = ?
      INSERT INTO note VALUES (?, ? % 2)
      DELETE FROM note WHERE shop IS NULL OR shop = ?
      REPLACE INTO pin VALUES (?, ?)
      UPDATE pin SET id = ? WHERE id = ?
      DELETE FROM pin WHERE id >= ?
      INSERT IGNORE INTO node VALUES (?, NULL), (?, ?)
      UPDATE node SET up = ? WHERE id = ?
      UPDATE node SET id = ?, up = ? WHERE id = ?
      DELETE FROM node WHERE id = ?
      REPLACE INTO late VALUES (?, ?)\
      """
          .lines()
          .toList();

  private static final String ORPHANS =
      """
      SELECT 'item' FROM item LEFT JOIN shop ON id = shop WHERE id IS NULL
      UNION SELECT 'note' FROM note c LEFT JOIN item p USING (shop, n)
        WHERE c.n IS NOT NULL AND p.n IS NULL
      UNION SELECT 'pin' FROM pin LEFT JOIN shop p USING (code) WHERE p.id IS NULL
      UNION SELECT 'node' FROM node c LEFT JOIN node p ON p.id = c.up
        WHERE c.up IS NOT NULL AND p.id IS NULL\
      """;

  @Parameter IndexStructure structure;

  private static ServerFixture server;
  private final Set<Integer> errors = ConcurrentHashMap.newKeySet();

  @BeforeParameterizedClassInvocation
  static void start(IndexStructure structure, @TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory).using(structure);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ UNCOMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  void noSnapshotContainsAnOrphan(String isolation) throws Exception {
    try (Connection connection = connect()) {
      for (String sql : SCHEMA.split(";", -1)) {
        assertThat(execute(connection, sql)).isZero();
      }
    }
    SplittableRandom seeds = new SplittableRandom(SEED + isolation.hashCode());
    List<Callable<Void>> sessions = new ArrayList<>();
    sessions.add(this::addAndDropKey);
    for (int i = 0; i < WRITERS; i++) {
      SplittableRandom random = seeds.split();
      sessions.add(() -> write(isolation, random));
    }
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Void> session : threads.invokeAll(sessions)) {
        session.get();
      }
    }
    assertThat(errors).as("errors with seed %d", SEED).contains(1452);
  }

  private Void write(String isolation, SplittableRandom random) throws SQLException {
    try (Connection writer = connect();
        Connection reader = connect()) {
      execute(writer, "SET SESSION TRANSACTION ISOLATION LEVEL " + isolation);
      for (int i = 0; i < TRANSACTIONS; i++) {
        execute(writer, "BEGIN");
        for (int left = random.nextInt(1, 5); left > 0; left--) {
          String change = CHANGES.get(random.nextInt(CHANGES.size()));
          execute(
              writer,
              PLACEHOLDER.matcher(change).replaceAll(_ -> Integer.toString(random.nextInt(KEYS))));
        }
        execute(writer, random.nextInt(4) == 0 ? "ROLLBACK" : "COMMIT");
        assertNoRows(reader, ORPHANS);
      }
    }
    return null;
  }

  private Void addAndDropKey() throws SQLException {
    String orphans = "FROM late WHERE shop NOT IN (SELECT id FROM shop)";
    String add = "ALTER TABLE late ADD CONSTRAINT k FOREIGN KEY (shop) REFERENCES shop (id)";
    try (Connection connection = connect()) {
      for (int i = 0; i < TRANSACTIONS / 10; i++) {
        execute(connection, "DELETE " + orphans);
        if (execute(connection, add) == 0) {
          do {
            assertNoRows(connection, "SELECT 'late' " + orphans);
          } while (execute(connection, "ALTER TABLE late DROP FOREIGN KEY k") == DEADLOCK);
        }
      }
    }
    return null;
  }

  private static void assertNoRows(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next() ? rows.getString(1) : null)
          .as("table with orphans, seed %d", SEED)
          .isNull();
    }
  }

  /** Returns the code of an expected error, or 0. */
  private int execute(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return 0;
    } catch (SQLException e) {
      assertThat(e.getErrorCode())
          .as("%s: %s, seed %d", sql, e.getMessage(), SEED)
          .isIn(EXPECTED_ERRORS);
      errors.add(e.getErrorCode());
      return e.getErrorCode();
    }
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mysql://127.0.0.1:" + server.port() + "/test?user=root");
  }
}
