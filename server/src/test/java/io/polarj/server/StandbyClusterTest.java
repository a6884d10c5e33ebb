package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.platform.net.Address;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StorageMode;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two embedded clusters, driven through their SQL ports and the command line. */
@Tag("heavy")
@Tag("nightly")
class StandbyClusterTest {
  private static final String PASSWORD = "it's secret";
  private static final int PROXY_OFFSET = 99;
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final List<String> progress = new CopyOnWriteArrayList<>();

  private final class Site implements AutoCloseable {
    final Path data;
    int port;
    Cluster cluster;
    private final StorageMode mode;

    Site(Path data) {
      this(data, StorageMode.POLARFS);
    }

    Site(Path data, StorageMode mode) {
      this.data = data;
      this.mode = mode;
    }

    void configure(String settings) throws IOException {
      Files.writeString(
          data.resolve(Settings.FILE),
          Tool.SMALL
              + "storage.mode = "
              + mode
              + "\nlognode.size = 64M\nbinlog = on\nuser.root.password = "
              + PASSWORD
              + "\n"
              + settings);
    }

    void up(int readers, Site source) throws IOException {
      port = port == 0 ? TestPorts.freeBase() : port;
      Optional<StandbySetup> standby =
          Optional.ofNullable(source)
              .map(site ->
                  new StandbySetup(new Address("127.0.0.1", site.port), false, progress::add));
      cluster = new ClusterStart(data, readers, port, false, standby).run(progress::add);
    }

    String url() {
      return "jdbc:mariadb://127.0.0.1:" + port + "/?user=root&password=" + PASSWORD;
    }

    SqlSession throughProxy() throws SQLException {
      return new SqlSession(connect(port + PROXY_OFFSET));
    }

    Tool tool(String... line) {
      return Tool.run(line, "--data", data.toString());
    }

    JsonNode console(String route) {
      String address = "127.0.0.1:" + ClusterIdentity.read(data).adminPort();
      try (CtlClient admin = CtlClient.of(address, Settings.read(data))) {
        return admin.get("/v1/" + route);
      }
    }

    void awaitStatus(String text) {
      await().atMost(LIMIT).until(() -> tool("status").out(), out -> out.contains(text));
    }

    @Override
    public void close() {
      if (cluster != null) {
        cluster.close();
        cluster = null;
      }
    }
  }

  @Test
  void aStandbyFollowsSwapsRolesAndIsPromoted(
      @TempDir Path first, @TempDir Path second, @TempDir Path store) throws Exception {
    String cold = "cold.target = " + store + "\n" + Tool.ENCRYPTED;
    try (Site east = new Site(first);
        Site west = new Site(second)) {
      east.configure(cold + "standby.sync = on");
      east.up(1, null);
      execute(
          east.port,
          "CREATE DATABASE app",
          "CREATE TABLE app.t (id INT AUTO_INCREMENT PRIMARY KEY)");
      insert(east);

      west.configure("standby.password = wrong");
      assertThatThrownBy(() -> west.up(1, east))
          .hasMessageContainingAll("Access denied", "standby.password");
      west.configure(cold);
      west.up(1, east);
      assertThat(progress).anyMatch(step -> step.contains("100%"));
      east.awaitStatus("streaming, synchronous");
      execute(east.port, "CREATE USER clerk", "GRANT SELECT ON app.t TO clerk");
      assertFollows(west, east, 2);
      assertClerkIsRestricted(west.port);
      await()
          .atMost(LIMIT)
          .untilAsserted(
              () -> assertThat(east.console("sessions").at("/nodes/0/total").asInt(-1)).isZero());
      assertThat(east.console("database").at("/statistics/primary/statements").toString())
          .contains("CREATE TABLE")
          .doesNotContain("STANDBY");
      await().atMost(LIMIT).until(() -> east.tool("upgrade", "finalize").code() == 0);
      assertThat(west.tool("upgrade", "finalize").err()).contains("finalize there");
      await()
          .atMost(LIMIT)
          .until(() -> west.tool("upgrade", "status").out().contains("the format level is 0.7"));

      execute(east.port, "ALTER TABLE app.t ENGINE = XENGINE COLD_STORAGE = 1");
      assertBothReleaseColdObjects(east, west);
      east.tool("switchover").done();
      assertFollows(west, east, 3);
      assertPartitionsFollow(west, east);
      west.tool("standby", "reseed").done();
      assertFollows(west, east, 4);
      assertPartitions(west);

      assertThat(east.tool("standby", "promote").err()).contains("not a standby");
      assertThat(west.tool("standby", "switchover", "--address", "127.0.0.1:" + east.port).err())
          .contains("stays primary");
      west.tool("standby", "switchover").done();
      assertFollows(east, west, 5);
      assertThat(binlogStatus(east)).isEqualTo(binlogStatus(west)).doesNotContain(",");

      // A clean shutdown ships the whole log, so the former primary follows without a copy.
      west.close();
      east.tool("standby", "promote").done();
      insert(east);
      progress.clear();
      west.up(1, east);
      assertThat(progress).noneMatch(step -> step.contains("base copy"));
      assertFollows(west, east, 7);
      assertThat(binlogStatus(west))
          .as("a forced promotion takes a new UUID")
          .isEqualTo(binlogStatus(east))
          .startsWith("binlog.100001")
          .contains(",");

      assertPartitions(east);

      assertRemovalUnblocksCommits(east, west);
    }
  }

  private static void assertBothReleaseColdObjects(Site source, Site standby) throws SQLException {
    assertThat(standby.tool("cold", "prune").out()).contains("deleted 0");
    execute(source.port, "OPTIMIZE TABLE app.t");
    assertThat(source.tool("cold", "prune").out()).contains("deleted 0", "kept 1");
    await()
        .atMost(LIMIT)
        .until(
            () -> standby.tool("cold", "prune").out() + source.tool("cold", "prune").out(),
            out -> out.contains("deleted 1"));
  }

  private static void assertPartitionsFollow(Site standby, Site source) throws SQLException {
    execute(
        source.port,
        "USE app",
        "CREATE TABLE plain (id INT PRIMARY KEY)",
        "INSERT INTO plain VALUES (35)",
        "CREATE TABLE p (id INT PRIMARY KEY) PARTITION BY RANGE (id) (PARTITION a VALUES LESS THAN (10), PARTITION b VALUES LESS THAN (30))",
        "INSERT INTO p VALUES (1), (2), (11), (21)");
    assertThat(query(standby.port + 1, "SELECT SUM(id) n FROM app.p", "n")).isEqualTo(35);
    execute(
        source.port,
        "USE app",
        "ALTER TABLE p REORGANIZE PARTITION b INTO (PARTITION b VALUES LESS THAN (20), PARTITION c VALUES LESS THAN (30))",
        "ALTER TABLE p ADD PARTITION (PARTITION d VALUES LESS THAN (40))",
        "ALTER TABLE p EXCHANGE PARTITION d WITH TABLE plain",
        "ALTER TABLE p TRUNCATE PARTITION b",
        "UPDATE p SET id = 12 WHERE id = 2",
        "ALTER TABLE p DROP PARTITION a");
    assertPartitions(standby);
  }

  private static void assertPartitions(Site site) throws SQLException {
    for (int port : List.of(site.port, site.port + 1)) {
      for (var sum : Map.of("b", 12, "c", 21, "d", 35).entrySet()) {
        String sql = "SELECT SUM(id) n FROM app.p PARTITION (" + sum.getKey() + ")";
        assertThat(query(port, sql, "n")).as(sql).isEqualTo(sum.getValue());
      }
      assertThat(query(port, "SELECT COUNT(*) n FROM app.p", "n")).isEqualTo(3);
    }
  }

  private static String binlogStatus(Site site) throws SQLException {
    try (Connection connection = connect(site.port);
        Statement statement = connection.createStatement();
        ResultSet status = statement.executeQuery("SHOW BINARY LOG STATUS")) {
      assertThat(status.next()).isTrue();
      return status.getString("File")
          + " "
          + status.getLong("Position")
          + " "
          + status.getString("Executed_Gtid_Set");
    }
  }

  @Test
  void statisticsReachReplicasAndStandbys(@TempDir Path first, @TempDir Path second)
      throws Exception {
    try (Site east = new Site(first);
        Site west = new Site(second)) {
      east.configure("");
      east.up(1, null);
      execute(
          east.port,
          "SET GLOBAL innodb_stats_auto_recalc = OFF",
          "CREATE DATABASE app",
          "CREATE TABLE app.t (id INT PRIMARY KEY, k INT)",
          "INSERT INTO app.t VALUES (1, 5), (2, 5), (3, 5), (4, 6)");
      west.configure("");
      west.up(1, east);
      execute(east.port, "SET GLOBAL innodb_stats_auto_recalc = ON");
      List<Integer> followers = List.of(east.port + 1, west.port);
      followers.forEach(port -> awaitTableRows(port, 4));
      execute(east.port, "INSERT INTO app.t VALUES (5, 5)", "ANALYZE TABLE app.t");
      for (int port : followers) {
        awaitTableRows(port, 5);
        assertThat(query(port, "EXPLAIN SELECT * FROM app.t WHERE k < 6", "rows")).isEqualTo(4);
        execute(port, "ANALYZE TABLE app.t");
      }
    }
  }

  @Test
  void proxiedSessionsFollowARoleSwapAndAPromotion(@TempDir Path first, @TempDir Path second)
      throws Exception {
    String insert = "INSERT INTO app.t VALUES ()";
    String ruled = "SELECT COUNT(id) FROM app.t";
    String rule = "CALL dbms_rule.%s(NULL, '" + ruled + "')";
    String level = "SELECT MAX(@@polarj_read_consistency) FROM app.t";
    String read = "SELECT CONCAT(@site, COUNT(*)) FROM app.t";
    try (Site east = new Site(first);
        Site west = new Site(second, StorageMode.LOG)) {
      east.configure("");
      east.up(1, null);
      execute(
          east.port,
          "CREATE DATABASE app",
          "CREATE TABLE app.t (id INT AUTO_INCREMENT PRIMARY KEY)");
      west.configure("read.consistency = strict");
      west.up(1, east);
      try (SqlSession inEast = east.throughProxy();
          SqlSession inWest = west.throughProxy()) {
        inEast.run("SET @site = 'east'", insert);
        await().atMost(LIMIT).until(() -> east.tool("upgrade", "finalize").code() == 0);
        inEast.run(rule.formatted("refuse"));
        assertThat(inWest.run("SET @site = 'west'", read)).isEqualTo("west1");
        inWest.fails(1227, ruled);
        inWest.fails(1290, rule.formatted("allow"));
        assertThat(inWest.fails(1290, insert)).contains(":" + east.port);

        west.tool("standby", "switchover").done();
        inWest.fails(1227, ruled);
        inWest.run(rule.formatted("allow"));
        assertThat(inWest.run(insert, read)).isEqualTo("west2");
        assertThat(inEast.run(level))
            .as("a standby must not depend on its source")
            .isEqualTo("eventual");
        assertThat(inEast.run("SET polarj_read_consistency = 'strict'", read)).isEqualTo("east2");
        assertThat(inEast.fails(1290, insert)).contains(":" + west.port);
        assertThat(inEast.run(ruled)).isEqualTo("2");
        inWest.run(rule.formatted("refuse"));
        inEast.run(read); // A strict read waits until the standby has the rule.

        east.tool("standby", "promote").done();
        inEast.fails(1227, ruled);
        assertThat(inEast.run(insert, read)).isEqualTo("east3");
        assertThat(inEast.run("SET polarj_read_consistency = DEFAULT", level)).isEqualTo("strict");
      }
    }
  }

  @Test
  void proxiedWritesTakeEffectOnceThroughARoleSwapAndAPromotion(
      @TempDir Path first, @TempDir Path second) throws Exception {
    String insert = "INSERT INTO app.t VALUES ()";
    try (Site east = new Site(first);
        Site west = new Site(second)) {
      east.configure("drain.timeout = 1s");
      east.up(1, null);
      execute(
          east.port,
          "CREATE DATABASE app",
          "CREATE TABLE app.t (id INT AUTO_INCREMENT PRIMARY KEY)");
      west.configure("");
      west.up(0, east);
      try (SqlSession early = east.throughProxy();
          SqlSession late = east.throughProxy()) {
        early.run(insert, "BEGIN", insert);
        late.run("BEGIN", insert, "SET @inside = 'kept'");
        west.tool("standby", "switchover").done();
        early.fails(1213, "COMMIT");
        early.fails(1290, insert);
        east.tool("standby", "promote").done();
        late.fails(1213, "COMMIT");

        // Within one cluster, a switchover carries the locks and the waiting statement.
        late.run("BEGIN", "SELECT * FROM app.t FOR UPDATE");
        CompletableFuture<String> waiting = early.start(insert);
        String waiters =
            "SELECT COUNT(*) n FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'";
        await().atMost(LIMIT).until(() -> query(east.port, waiters, "n") == 1);
        east.tool("switchover").done();
        assertThat(waiting).isNotDone();
        late.run("COMMIT");
        waiting.get();
        assertThat(late.run("SELECT CONCAT(@inside, COUNT(*)) FROM app.t")).isEqualTo("kept2");
      }
    }
  }

  @Test
  void aPreparedTransactionSurvivesASwitchoverARoleSwapAndAPromotion(
      @TempDir Path first, @TempDir Path second) throws Exception {
    String count = "SELECT COUNT(*) n FROM app.t";
    try (Site east = new Site(first);
        Site west = new Site(second)) {
      east.configure("");
      east.up(1, null);
      execute(
          east.port,
          "CREATE DATABASE app",
          "CREATE TABLE app.t (id INT PRIMARY KEY)",
          "XA START 'x'",
          "INSERT INTO app.t VALUES (1)",
          "XA END 'x'",
          "XA PREPARE 'x'");
      west.configure("");
      west.up(0, east);

      east.tool("switchover").done();
      west.tool("standby", "switchover").done();
      assertThat(query(west.port, "XA RECOVER", "gtrid_length")).isOne();
      assertThat(query(east.port, count, "n")).isZero();

      west.close();
      east.tool("standby", "promote").done();
      assertThat(query(east.port, count, "n")).isZero();
      execute(east.port, "XA COMMIT 'x'");
      assertThat(query(east.port + 1, count, "n")).isOne();
    }
  }

  @Test
  void aStandbyInLogModeIsReseededRestartedAndPromoted(@TempDir Path first, @TempDir Path second)
      throws Exception {
    try (Site east = new Site(first, StorageMode.LOG);
        Site west = new Site(second, StorageMode.LOG)) {
      east.configure("");
      east.up(1, null);
      execute(
          east.port,
          "CREATE DATABASE app",
          "CREATE TABLE app.t (id INT AUTO_INCREMENT PRIMARY KEY) ENGINE = XENGINE");
      west.configure("");
      west.up(1, east);
      assertFollows(west, east, 1);
      west.tool("standby", "reseed").done();
      assertFollows(west, east, 2);
      execute(
          east.port,
          "SET GLOBAL polarj_recycle_retention = 3600",
          "CREATE TABLE app.copy SELECT * FROM app.t",
          "TRUNCATE app.copy",
          "DROP DATABASE app");
      try (SqlSession sql = SqlSession.open(west.url())) {
        assertThat(
                sql.run(
                    "SET polarj_read_consistency = 'strict'", "CALL dbms_recycle.show_tables()"))
            .isNotNull();
      }
      east.close();
      west.tool("standby", "promote").done();
      execute(west.port, "CALL dbms_recycle.restore_db('app')");
      east.up(1, west);
      assertFollows(east, west, 3);
      east.close();
      assertThat(east.tool("check").done().out()).contains("all is well");
    }
  }

  /** The database is larger than a ring. The writers know the addresses of both sites. */
  @Test
  void aStandbyInLogModeLosesNoCommitUnderLoad(
      @TempDir Path first, @TempDir Path second, @TempDir Path backups) throws Exception {
    try (Site east = new Site(first);
        Site west = new Site(second, StorageMode.LOG)) {
      east.configure("");
      east.up(0, null);
      execute(east.port, "CREATE DATABASE app", "CREATE TABLE app.big (id SERIAL, v LONGBLOB)");
      for (int i = 0; i < 20; i++) {
        execute(east.port, "INSERT INTO app.big (v) VALUES (REPEAT(UUID(), 100000))");
      }
      west.port = TestPorts.freeBase();
      TransferLoad load = new TransferLoad(List.of(east.url(), west.url()));
      try {
        load.awaitEveryWriter();
        west.configure("standby.sync = on");
        west.up(1, east);
        east.awaitStatus("streaming, synchronous");
        west.tool("switchover").done();
        load.awaitEveryWriter();
        west.tool("backup", "create", "--to", backups.toString()).done();
        assertThat(west.tool("check").done().out()).contains("all is well");
        for (Site standby : List.of(west, east)) {
          standby.tool("standby", "switchover").done();
          load.awaitEveryWriter();
        }
        east.awaitStatus("streaming, synchronous");
      } finally {
        load.stop();
      }
      west.close();
      west.up(1, null);
      east.close();
      west.tool("standby", "promote").done();
      try (SqlSession sql = SqlSession.open(west.url())) {
        assertThat(load.verify(sql)).isPositive();
        assertThat(sql.run("SELECT SUM(LENGTH(v)) FROM app.big")).isEqualTo("72000000");
      }
    }
  }

  private static void awaitTableRows(int port, int rows) {
    String sql =
        "SELECT SUM(table_rows) n FROM information_schema.tables WHERE table_schema = 'app'";
    await().atMost(LIMIT).until(() -> query(port, sql, "n") == rows);
  }

  /** The waiting commit holds the only connection that {@code max_connections} allows. */
  private static void assertRemovalUnblocksCommits(Site source, Site standby) throws Exception {
    standby.awaitStatus("streaming, synchronous");
    standby.close();
    source.close();
    source.up(1, null);
    assertThat(query(source.port + 1, "SELECT MIN(id) n FROM app.t", "n")).isOne();
    try (Connection connection = connect(source.port);
        Statement statement = connection.createStatement()) {
      assertKillEndsAWaitingCommit(source, statement);
      statement.execute("SET GLOBAL max_connections = 1");
      FutureTask<Integer> commit =
          new FutureTask<>(() -> statement.executeUpdate("INSERT INTO app.t VALUES ()"));
      Thread.startVirtualThread(commit);
      source.awaitStatus("blocking commits");
      assertThat(commit.isDone()).isFalse();
      try (Connection _ = connect(source.port)) { // Takes the administrator's slot.
        assertThatThrownBy(() -> connect(source.port)).hasMessageContaining("Too many connections");
        source.tool("standby", "remove", "127.0.0.1:" + standby.port).done();
      }
      assertThat(commit.get()).isOne();
    }
  }

  private static void assertKillEndsAWaitingCommit(Site source, Statement admin) throws Exception {
    try (Connection victim = connect(source.port);
        Statement statement = victim.createStatement()) {
      int id = query(statement, "SELECT CONNECTION_ID() n", "n");
      String commits = "SHOW GLOBAL STATUS LIKE 'Handler_commit'";
      int before = query(admin, commits, "Value");
      FutureTask<Integer> commit =
          new FutureTask<>(() -> statement.executeUpdate("INSERT INTO app.t VALUES ()"));
      Thread.startVirtualThread(commit);
      await().atMost(LIMIT).until(() -> query(admin, commits, "Value") > before);
      admin.execute("KILL " + id);
      String sessions = "SELECT COUNT(*) n FROM information_schema.processlist WHERE id = " + id;
      await().atMost(LIMIT).until(() -> query(admin, sessions, "n") == 0);
      assertThatThrownBy(commit::get).hasCauseInstanceOf(SQLException.class);
    }
  }

  /** Inserts a row and expects strict reads on both nodes of the standby to see it. */
  private static void assertFollows(Site standby, Site source, int rows) throws SQLException {
    insert(source);
    for (int port : List.of(standby.port, standby.port + 1)) {
      assertThat(
              await()
                  .atMost(LIMIT)
                  .ignoreExceptionsInstanceOf(SQLException.class)
                  .until(() -> query(port, "SELECT COUNT(*) n FROM app.t", "n"), _ -> true))
          .isEqualTo(rows);
    }
    assertThat(query(standby.port, "SELECT @@read_only n", "n")).isOne();
    assertThat(query(standby.port, "SHOW REPLICA STATUS", "Source_Port")).isEqualTo(source.port);
    assertThatThrownBy(() -> insert(standby)).hasMessageContaining(":" + source.port);
  }

  private static void assertClerkIsRestricted(int port) throws SQLException {
    try (SqlSession clerk = SqlSession.open("jdbc:mariadb://127.0.0.1:" + port + "/?user=clerk")) {
      clerk.run("SELECT id FROM app.t");
      clerk.fails(1142, "SELECT User FROM mysql.user");
      clerk.fails(1227, "STANDBY promote");
    }
  }

  private static void insert(Site site) throws SQLException {
    execute(site.port, "INSERT INTO app.t VALUES ()");
  }

  private static void execute(int port, String... statements) throws SQLException {
    try (Connection connection = connect(port);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static int query(int port, String sql, String column) throws SQLException {
    try (Connection connection = connect(port);
        Statement statement = connection.createStatement()) {
      statement.execute("SET polarj_read_consistency = 'strict'");
      return query(statement, sql, column);
    }
  }

  private static int query(Statement statement, String sql, String column) throws SQLException {
    try (ResultSet result = statement.executeQuery(sql)) {
      assertThat(result.next()).isTrue();
      return result.getInt(column);
    }
  }

  private static Connection connect(int port) throws SQLException {
    return DriverManager.getConnection("jdbc:mariadb://127.0.0.1:" + port + "/", "root", PASSWORD);
  }
}
