package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.session.DetachedBranches;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each structure of a connection is counted, refused at the limit, and released in full. */
@NullMarked
@Tag("slow")
@SuppressWarnings("NullAway.Init") // JUnit sets the fields.
final class ConnectionMemoryTest {
  private static final int LIMIT = 2 << 20;
  private static final int RESET_CONNECTION = 0x1f;
  private static final MemoryPool POOL = new MemoryPool(16 << 20);

  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;
  @AutoClose private static RawClient root;
  @AutoClose private RawClient client;
  private String id;

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(directory, POOL, SpillSpace.inSystemDirectory());
    root = RawClient.connect(server.port);
    for (String sql : Greed.SCHEMA) {
      root.run(sql);
    }
    root.run("CREATE USER app");
    root.run("GRANT ALL ON test.* TO app");
    root.run("SET GLOBAL connection_memory_limit = " + LIMIT);
  }

  @BeforeEach
  void connect() throws IOException {
    client = RawClient.connect(server.port, "app", "test", false);
    id = client.run("SELECT CONNECTION_ID()").values().getFirst();
  }

  private long counted(String column) throws IOException {
    client.run("DO 0"); // A reply can arrive before its statement has released its memory.
    String sql =
        "SELECT " + column + " FROM performance_schema.threads WHERE PROCESSLIST_ID = " + id;
    return Long.parseLong(root.run(sql).values().getFirst());
  }

  @ParameterizedTest
  @EnumSource
  void theLimitRefusesItAndAResetReleasesIt(Greed greed) throws IOException {
    assertThat(greed.untilRefused(client, 30_000)).isIn(4081, 4082);
    assertThat(counted("MAX_CONTROLLED_MEMORY")).isBetween(LIMIT / 8L, (long) LIMIT);
    assertThat(client.call(RawClient.command(RESET_CONNECTION)).error()).isZero();
    assertThat(counted("CONTROLLED_MEMORY")).isZero();
  }

  /** The server closes the connection at the first frame, and the file has no end. */
  @Test
  void aCompressedClientThatIsStillSendingGetsItsRefusal() throws IOException {
    try (RawClient compressed = RawClient.connect(server.port, "app", "test", true)) {
      String sql = "LOAD DATA LOCAL INFILE 'f' INTO TABLE documents";
      String packet = "x".repeat(2 * LIMIT);
      assertThat(compressed.errorOf(() -> compressed.load(sql, packet, Integer.MAX_VALUE).error()))
          .isEqualTo(4082);
    }
  }

  /** {@code %s} is a long text. The first call shows that the limit leaves enough for the input. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ExtractValue('<a>%s</a>', 'string-length(#)')             | /a  | concat(#, #, #, #, #, #, #, #, #, #, #, #, #, #, #, #)
          ExtractValue('<a>%s</a><a>b</a>', 'contains(#, "c")')     | /a  | concat(#, #, #, #, #, #, #, #, #, #)
          JSON_SEARCH('{"%s": [#]}', 'all', 'b')                    | "b" | #, #, #, #, #, #, #, #, #, #, #, #, #, #, #, #, #, #
          """)
  void theStringsThatAFunctionBuildsAreCounted(String call, String once, String often)
      throws IOException {
    String sql = "DO " + call.formatted("x".repeat(50_000));
    client.run(sql.replace("#", once));
    assertThat(client.query(sql.replace("#", often.replace("#", once))).error()).isEqualTo(4082);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SET @a = SPACE(9), @a = 1             | SET @a = NULL
          PREPARE s FROM 'DO 1'; PREPARE s FROM 'DO 2' | DEALLOCATE PREPARE s
          BEGIN; SAVEPOINT a; SAVEPOINT b; SAVEPOINT a | RELEASE SAVEPOINT b
          BEGIN; SELECT * FROM numbers FOR SHARE; SELECT * FROM numbers | COMMIT
          DO GET_LOCK('a', 0), GET_LOCK('a', 0) | DO RELEASE_LOCK('a'), RELEASE_LOCK('a')
          LOCK TABLES numbers READ              | UNLOCK TABLES
          CREATE TEMPORARY TABLE t SELECT 1 n   | DROP TABLE t
          """)
  void aStatementReleasesWhatAnotherHolds(String holding, String releasing) throws IOException {
    for (String sql : holding.split(";", -1)) {
      client.run(sql);
    }
    assertThat(counted("CONTROLLED_MEMORY")).isPositive();
    client.run(releasing);
    assertThat(counted("CONTROLLED_MEMORY")).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1 FROM documents WHERE body = ''",
        "SELECT 1 FROM archive WHERE id = 3 AND body = ''",
        "SELECT 1 FROM documents WHERE id = 3 AND body = '' FOR SHARE",
        "UPDATE documents SET body = ''",
        "DELETE FROM documents",
        "DELETE FROM archive",
        "REPLACE INTO documents VALUES (3, '')",
        "INSERT IGNORE INTO documents VALUES (3, '')",
        "INSERT INTO documents VALUES (3, '') ON DUPLICATE KEY UPDATE id = 9",
        "ALTER TABLE documents FORCE",
        "ALTER TABLE documents ADD KEY (body(9))",
        "ALTER TABLE documents ADD CHECK (id >= 0)",
        "ALTER TABLE documents PARTITION BY HASH (id) PARTITIONS 2",
        "ALTER TABLE archive FORCE",
        "CHECK TABLE documents"
      })
  void aStoredRowWithoutMemoryIsRefusedAndStaysUnchanged(String sql) throws IOException {
    String contents =
        "SELECT SUM(LENGTH(body)) FROM %s WHERE id < 3"
            .formatted(sql.contains("archive") ? "archive" : "documents");
    List<String> before = root.run(contents).values();
    assertThat(client.query(sql).error()).isEqualTo(4082);
    assertThat(counted("CONTROLLED_MEMORY")).isZero();
    assertThat(root.run(contents).values()).isEqualTo(before);
  }

  @Test
  void aBuildSortsWithinTheLimitOfItsConnection() throws IOException {
    client.run("ALTER TABLE numbers ADD KEY again (id)");
    assertThat(counted("MAX_CONTROLLED_MEMORY")).isBetween(LIMIT / 2L, (long) LIMIT);
    assertThat(counted("CONTROLLED_MEMORY")).isZero();
    client.run("ALTER TABLE numbers DROP KEY again");
  }

  @Test
  void branchesOfAnEarlierPrimaryAreCounted() throws IOException {
    List<String> ids = IntStream.range(0, 50).mapToObj("'earlier%d'"::formatted).toList();
    for (String xid : ids) {
      client.run("XA START " + xid);
      client.run("XA END " + xid);
      client.run("XA PREPARE " + xid);
    }
    DetachedBranches branches = server.services.sessions().detachedBranches();
    branches.clear();
    await().atMost(Duration.ofMinutes(2)).until(() -> POOL.usedBytes() == 0);
    branches.adopt(server.engine.xaBranches());
    assertThat(POOL.usedBytes()).isGreaterThan(200 << 10);
    for (String xid : ids) {
      root.run("XA ROLLBACK " + xid);
    }
    assertThat(POOL.usedBytes()).isZero();
  }

  @Test
  void aReportOfALockQueueIsCountedAndNotQuadratic() throws IOException {
    String lock = "SELECT id FROM numbers WHERE id = 1 FOR UPDATE";
    List<RawClient> waiters = new ArrayList<>();
    root.run("GRANT PROCESS ON *.* TO app");
    root.run("BEGIN");
    try {
      root.run(lock);
      while (waiters.size() < 40) {
        waiters.add(RawClient.connect(server.port));
        waiters.getLast().send(0, RawClient.command(0x03).writeBytes(lock.getBytes(UTF_8)));
      }
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> server.engine.lockMonitor().waits().waiters().size() == 40);
      assertThat(server.engine.lockMonitor().waits().waiters())
          .allSatisfy(waiter -> assertThat(waiter.blockers()).hasSizeBetween(1, 32));
      client.run("SHOW ENGINE INNODB STATUS");
      assertThat(counted("MAX_CONTROLLED_MEMORY")).isGreaterThan(40 * (16L << 10));
    } finally {
      root.run("COMMIT");
      root.run("REVOKE PROCESS ON *.* FROM app");
      for (RawClient waiter : waiters) {
        waiter.close();
      }
    }
  }

  @Test
  void anOldVersionIsCountedAndARollbackIsNeverRefused() throws IOException {
    root.run("CREATE TABLE versions (body LONGBLOB)");
    root.run("INSERT INTO versions VALUES (SPACE(720000))");
    try (RawClient writer = RawClient.connect(server.port)) {
      writer.run("SET connection_memory_limit = 1 << 30");
      writer.run("BEGIN");
      writer.run("UPDATE versions SET body = 'short'");
      assertThat(client.query("SELECT 1 FROM versions WHERE body = ''").error()).isEqualTo(4082);
      writer.run("SET connection_memory_limit = " + LIMIT);
      writer.run("ROLLBACK");
    }
    assertThat(root.run("SELECT LENGTH(body) FROM versions").values()).containsExactly("720000");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1 FROM information_schema.COLUMNS LIMIT 1",
        "SELECT 1 FROM numbers n LEFT JOIN information_schema.COLUMNS c ON c.TABLE_NAME = IF(n.id, '', 'choices') LIMIT 1",
        "SHOW COLUMNS FROM choices"
      })
  void theRowsOfSystemTablesAreCounted(String sql) throws IOException {
    String members =
        IntStream.range(0, 1000).mapToObj("'%0200d'"::formatted).collect(Collectors.joining(","));
    root.run("CREATE TABLE choices (c ENUM(" + members + "))");
    try {
      client.run(sql);
      assertThat(counted("MAX_CONTROLLED_MEMORY")).isGreaterThan(members.length());
      assertThat(counted("CONTROLLED_MEMORY")).isZero();
    } finally {
      root.run("DROP TABLE choices");
    }
  }

  @Test
  void systemTablesCutALongStatement() throws IOException {
    String sql =
        "SELECT LENGTH(INFO) FROM %s.PROCESSLIST WHERE ID = CONNECTION_ID() -- "
            + "x".repeat(70_000);
    for (String schema : List.of("information_schema", "performance_schema")) {
      assertThat(root.run(sql.formatted(schema)).values()).containsExactly("65535");
    }
  }

  @Test
  void aFullCatalogRefusesGrantsButLetsAccessBeWithdrawn() throws IOException {
    root.run("CREATE USER other");
    root.run("CREATE ROLE helper");
    root.run("GRANT helper TO other");
    root.run("GRANT SELECT ON test.* TO other");
    root.run("CREATE EVENT yearly ON SCHEDULE EVERY 1 YEAR DISABLE DO DO 1");
    root.run("SET GLOBAL polarj_catalog_memory_limit = 1");
    try {
      for (String sql :
          List.of(
              "GRANT SELECT ON anything.* TO other",
              "GRANT helper TO app",
              "SET DEFAULT ROLE ALL TO other",
              "ALTER USER other DEFAULT ROLE helper",
              "ALTER EVENT yearly DO DO 2",
              "ALTER EVENT yearly COMMENT 'more'",
              "INSERT INTO mysql.db (Host, Db, User, Select_priv) VALUES ('%', 'more', 'other', 'Y')")) {
        assertThat(root.query(sql).error()).as(sql).isEqualTo(1041);
      }
      root.run("ALTER USER other IDENTIFIED BY 'new' ACCOUNT LOCK");
      root.run("SET DEFAULT ROLE NONE TO other");
      root.run("REVOKE helper FROM other");
      root.run("REVOKE SELECT ON test.* FROM other");
      root.run("ALTER EVENT yearly DISABLE");
    } finally {
      root.run("SET GLOBAL polarj_catalog_memory_limit = DEFAULT");
    }
  }

  @Test
  void aRefusedSetChangesNothing() throws IOException {
    String sql = "SET @a = 1, @b = SPACE(400000), @c = @d, @e = SPACE(400000), @f = SPACE(400000)";
    assertThat(client.query(sql).error()).isEqualTo(4082);
    assertThat(client.run("SELECT @a").values()).containsExactly("NULL");
    assertThat(counted("CONTROLLED_MEMORY")).isZero();
  }

  @Test
  void warningsWithoutMemoryAreOnlyCounted() throws IOException {
    client.run("SET max_error_count = 65535");
    client.run("SELECT SUM(CONCAT('x', a.id) + 0) FROM numbers a, numbers b, numbers c");
    assertThat(client.run("SHOW WARNINGS").values()).hasSizeBetween(1024, 20_000);
    assertThat(client.run("SELECT @@warning_count").values()).containsExactly("32768");
    assertThat(counted("CONTROLLED_MEMORY")).isZero();
  }

  @Test
  void aScanThatLocksTooMuchFailsAndItsTransactionCanEnd() throws IOException {
    root.run("CREATE TABLE wide (id INT PRIMARY KEY, s VARCHAR(3000))");
    root.run("INSERT INTO wide SELECT a.id * 32 + b.id, SPACE(3000) FROM numbers a, numbers b");
    var _ = Greed.USER_VARIABLES.untilRefused(client, 3000);
    client.run("BEGIN");
    assertThat(client.query("SELECT id FROM wide FOR UPDATE").error()).isEqualTo(4082);
    client.run("ROLLBACK");
  }

  @Test
  void preparedBranchesStayCountedUntilTheyAreCompleted() throws IOException {
    int prepared = -1;
    int error = 0;
    root.run("SET GLOBAL connection_memory_limit = DEFAULT");
    try (RawClient greedy = RawClient.connect(server.port, "app", "test")) {
      assertThat(Greed.USER_VARIABLES.untilRefused(greedy, 30_000)).isEqualTo(4081);
      while (error == 0 && ++prepared < 1000) {
        client.run("XA START '" + prepared + "'");
        client.run("XA END '" + prepared + "'");
        error = client.query("XA PREPARE '" + prepared + "'").error();
      }
      assertThat(error).isEqualTo(4081);
      root.run("XA ROLLBACK '0'");
      client.run("XA PREPARE '" + prepared + "'");
    } finally {
      root.run("SET GLOBAL connection_memory_limit = " + LIMIT);
    }
    for (int i = 1; i <= prepared; i++) {
      root.run("XA COMMIT '" + i + "'");
    }
  }

  @Test
  void anOrdinaryAccountCannotEscapeTheLimits() throws IOException {
    assertThat(client.query("SET connection_memory_limit = 1 << 40").error()).isEqualTo(1227);
    assertThat(client.query("SET session_track_system_variables = SPACE(20000)").error())
        .isEqualTo(1231);
    root.run("SET GLOBAL max_prepared_stmt_count = 1");
    try {
      client.run("PREPARE a FROM 'DO 1'");
      client.run("PREPARE a FROM 'DO 2'");
      assertThat(client.query("PREPARE b FROM 'DO 1'").error()).isEqualTo(1461);
    } finally {
      root.run("SET GLOBAL max_prepared_stmt_count = DEFAULT");
    }
  }

  @Test
  void aFullCatalogRefusesNewObjectsUntilSomeAreDropped() throws IOException {
    root.run("SET GLOBAL polarj_catalog_memory_limit = 200000");
    try {
      int views = 0;
      while (views < 20
          && client
                  .query("CREATE VIEW v%d AS SELECT '%s' s".formatted(views, "x".repeat(10_000)))
                  .error()
              == 0) {
        views++;
      }
      assertThat(views).isBetween(2, 7);
      assertThat(client.query("CREATE TABLE more (id INT)").error()).isEqualTo(1041);
      assertThat(client.query("ALTER TABLE numbers ADD n INT").error()).isEqualTo(1041);
      client.run("CREATE TEMPORARY TABLE own (id INT)");
      client.run("DROP VIEW v0, v1");
      client.run("CREATE TABLE more (id INT)");
    } finally {
      root.run("SET GLOBAL polarj_catalog_memory_limit = DEFAULT");
    }
  }
}
