package io.polarj.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mysql.cj.jdbc.JdbcConnection;
import io.polarj.sql.protocol.RawClient;
import io.polarj.sql.protocol.TrackingClient;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mariadb.jdbc.message.client.ResetPacket;

/** The proxy with real nodes and drivers: a session must behave as it does on one server. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("slow")
final class ProxyTest {
  private static final String NODE = "SELECT @@server_id";

  @TempDir static Path data;
  @AutoClose private static ProxiedCluster cluster;
  private static String primary;

  @BeforeAll
  static void start() throws Exception {
    cluster = new ProxiedCluster(data.resolve("cluster"), 2, false, "");
    try (SqlSession direct = cluster.direct()) {
      primary = direct.run(NODE);
      direct.run(
          "CREATE TABLE digits (n INT PRIMARY KEY)",
          "INSERT INTO digits VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9)",
          "CREATE FUNCTION logged(x INT) RETURNS INT BEGIN INSERT INTO t (v) VALUES ('log'); RETURN x; END");
    }
  }

  static List<String> drivers() {
    return ProxiedCluster.DRIVERS;
  }

  @Test
  void aResultIsSentBeforeTheNextStatementRuns() throws Exception {
    try (RawClient client = RawClient.connect(cluster.proxyPort(), "root", "");
        SqlSession holder = cluster.direct()) {
      holder.run("SELECT GET_LOCK('gate', 600)");
      assertThat(client.run("DO 1; SELECT GET_LOCK('gate', 600)").error()).isZero();
      holder.run("SELECT RELEASE_LOCK('gate')");
      assertThat(client.read().getByte(0)).as("the number of columns").isOne();
    }
  }

  @ParameterizedTest
  @MethodSource("drivers")
  void readsAreBalancedAndSeeTheSessionsWrites(String driver) throws Exception {
    Set<String> nodes = new HashSet<>();
    try (SqlSession session = cluster.open(driver, "");
        PreparedStatement read =
            session.connection().prepareStatement("SELECT @@server_id, v FROM t WHERE id = ?")) {
      for (int i = 0; i < 50; i++) {
        session.run("INSERT INTO t (v) VALUES ('" + i + "')");
        read.setString(1, session.run("SELECT LAST_INSERT_ID()"));
        ResultSet row = read.executeQuery();
        assertThat(row.next()).isTrue();
        assertThat(row.getInt(2)).isEqualTo(i);
        nodes.add(row.getString(1));
      }
      assertThat(session.run("/* FORCE_PRIMARY */ " + NODE)).isEqualTo(primary);
      assertThat(session.run("BEGIN", NODE)).isEqualTo(primary);
      assertThat(session.run("COMMIT", "SET autocommit = 0", NODE)).isEqualTo(primary);
    }
    nodes.remove(primary);
    assertThat(nodes).hasSize(2);
  }

  @Test
  void okPacketsReportTheSessionsChangesFromEveryNode() throws Exception {
    try (TrackingClient client = new TrackingClient(cluster.proxyPort(), "shop")) {
      client.replayScript();
    }
  }

  @Test
  void settingsThatChangeResultsReachTheReplicas() throws Exception {
    String read =
        "SELECT /*+ SET_VAR(div_precision_increment = 1) */ CONCAT_WS(' ', v, 1 / 3, @@lc_messages,"
            + " @@eq_range_index_dive_limit, CAST('2024-02-31' AS DATE),"
            + " HEX(AES_ENCRYPT('text', 'key', 'abcdefghijklmnop')), @@server_id <> "
            + primary
            + ") FROM t WHERE id IS NULL";
    try (SqlSession session = cluster.open("mariadb", "")) {
      session.run(
          "SET sql_auto_is_null = ON, sql_mode = 'ALLOW_INVALID_DATES', lc_messages = 'de_DE',"
              + " block_encryption_mode = 'aes-256-cbc', eq_range_index_dive_limit = 7",
          "INSERT INTO t (v) VALUES ('last')");
      assertThat(session.run(read))
          .isEqualTo("last 0.3 de_DE 7 2024-02-31 FB937CED1A658FA7129620217C890093 1");
    }
  }

  @ParameterizedTest
  @MethodSource("drivers")
  void compressedSessionReadsFromReplicasAndLoadsAFile(String driver) throws Exception {
    Path file = Files.write(data.resolve("compressed.txt"), Collections.nCopies(20_000, "row"));
    String text = "compressed ".repeat(50_000);
    try (SqlSession session =
        cluster.open(driver, "&useCompression=true&allowLoadLocalInfile=true")) {
      assertThat(session.run("SELECT CONCAT('" + text + "', '') AS v")).isEqualTo(text);
      assertThat(session.run(NODE)).isNotEqualTo(primary);
      assertThat(session.run("SHOW STATUS LIKE 'Compression'")).endsWith("ON");
      assertThat(
              session.run(
                  "CREATE TEMPORARY TABLE loaded (v TEXT)",
                  "LOAD DATA LOCAL INFILE '" + file + "' INTO TABLE loaded",
                  "SELECT COUNT(*) FROM loaded"))
          .isEqualTo("20000");
    }
  }

  @Test
  void preparedSetChangesTheSessionOnEveryNode() throws Exception {
    try (SqlSession session = cluster.open("mysql", "&emulateUnsupportedPstmts=false");
        PreparedStatement set =
            session.connection().prepareStatement("SET @v = ?, time_zone = ?")) {
      String state = "SELECT CONCAT(@v, @@time_zone, ' ', @@server_id <> " + primary + ")";
      set.setString(1, "primary");
      set.setString(2, "+02:00");
      set.execute();
      assertThat(session.run(state)).isEqualTo("primary+02:00 1");
      session.run("START TRANSACTION READ ONLY", "SELECT COUNT(*) FROM t");
      set.setString(1, "replica");
      set.execute();
      assertThat(session.run("COMMIT", "/* FORCE_PRIMARY */ " + state))
          .isEqualTo("replica+02:00 0");
    }
  }

  @Test
  void persistedVariablesReachTheReplicas() throws Exception {
    try (SqlSession session = cluster.open("mariadb", "");
        Statement statement = session.connection().createStatement()) {
      session.run("SET PERSIST group_concat_max_len = 2048");
      List<String> values = new ArrayList<>();
      try (ResultSet followers = statement.executeQuery("SHOW REPLICAS")) {
        assertThat(followers.next()).isFalse();
      }
      for (int number = 1; number <= 2; number++) {
        try (SqlSession replica =
            SqlSession.open(ProxiedCluster.url("mariadb", cluster.replicaPort(number), ""))) {
          values.add(replica.run("SELECT @@group_concat_max_len"));
        }
      }
      session.run("SET PERSIST group_concat_max_len = DEFAULT", "RESET PERSIST");
      assertThat(values).containsExactly("2048", "2048");
    }
  }

  /** Each line of the script must give the same rows, counts and errors as on the primary. */
  @Test
  void readsSeeTheCommitsOfOtherConnections() throws Exception {
    String level = "SELECT @@polarj_read_consistency";
    try (SqlSession writer = cluster.open("mariadb", "");
        SqlSession reader = cluster.open("mysql", "");
        SqlSession direct = cluster.direct()) {
      assertThat(List.of(reader.run(level), direct.run(level)))
          .containsExactly("strict", "eventual");
      long before = strictReadsOnReplicas();
      for (int i = 0; i < 100; i++) {
        String id = writer.run("INSERT INTO t (v) VALUES ('pool')", "SELECT LAST_INSERT_ID()");
        assertThat(reader.run("SELECT COUNT(*) FROM t WHERE id = " + id)).isEqualTo("1");
      }
      long after = strictReadsOnReplicas();
      assertThat(after).isGreaterThan(before);

      reader.run("SET polarj_read_consistency = 'eventual'", "SELECT COUNT(*) FROM t");
      assertThat(strictReadsOnReplicas()).isEqualTo(after);
    }
  }

  private static long strictReadsOnReplicas() throws SQLException {
    long reads = 0;
    for (int replica = 1; replica <= 2; replica++) {
      try (SqlSession node =
          SqlSession.open(ProxiedCluster.url("mariadb", cluster.port() + replica, ""))) {
        reads +=
            Long.parseLong(
                node.run(
                    "SELECT variable_value FROM performance_schema.global_status"
                        + " WHERE variable_name = 'Polarj_replica_strict_reads'"));
      }
    }
    return reads;
  }

  @ParameterizedTest
  @MethodSource("drivers")
  void sessionStateIsThatOfOneServer(String driver) throws Exception {
    List<String> script;
    try (InputStream in = ProxyTest.class.getResourceAsStream("/proxy-session.sql")) {
      script =
          new String(in.readAllBytes(), UTF_8)
              .lines()
              .filter(line -> !line.isBlank() && !line.startsWith("--"))
              .toList();
    }
    List<String> expected = transcript(driver, cluster.port(), script);
    List<String> actual = transcript(driver, cluster.proxyPort(), script);
    for (int line = 0; line < script.size(); line++) {
      assertThat(actual.get(line)).as("command %d", line + 1).isEqualTo(expected.get(line));
    }
    assertThat(expected).filteredOn(line -> line.matches(".*error (1064|1235)")).isEmpty();
  }

  private static List<String> transcript(String driver, int port, List<String> script)
      throws SQLException {
    List<String> lines = new ArrayList<>();
    try (Connection connection =
        DriverManager.getConnection(ProxiedCluster.url(driver, port, "&allowMultiQueries=true"))) {
      for (String sql : script) {
        StringBuilder line = new StringBuilder(sql).append(" =>");
        try (Statement statement = connection.createStatement()) {
          for (boolean rows = statement.execute(sql);
              rows || statement.getUpdateCount() >= 0;
              rows = statement.getMoreResults()) {
            line.append(' ')
                .append(rows ? rows(statement.getResultSet()) : statement.getUpdateCount());
          }
        } catch (SQLException e) {
          line.append(" error ").append(e.getErrorCode());
        }
        lines.add(line.toString());
      }
    }
    return lines;
  }

  private static List<String> rows(ResultSet rows) throws SQLException {
    List<String> values = new ArrayList<>();
    while (rows.next()) {
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        values.add(rows.getString(i));
      }
    }
    return values;
  }

  @ParameterizedTest
  @MethodSource("drivers")
  void readOnlyTransactionsKeepOneSnapshotOnAReplica(String driver) throws Exception {
    try (SqlSession session = cluster.open(driver, "");
        SqlSession writer = cluster.direct()) {
      String node = session.run("START TRANSACTION READ ONLY", NODE);
      String count = session.run("SELECT COUNT(*) FROM t");
      writer.run("INSERT INTO t (v) VALUES ('later')");
      assertThat(node).isNotEqualTo(primary);
      assertThat(session.run("SELECT GET_LOCK('aside', 0)")).isEqualTo("1");
      assertThat(writer.run("SELECT IS_USED_LOCK('aside')"))
          .isEqualTo(session.run("SELECT CONNECTION_ID()"));
      assertThat(session.run(NODE)).isEqualTo(node);
      assertThat(session.run("SELECT COUNT(*) FROM t")).isEqualTo(count);
      session.run("COMMIT", "DO RELEASE_LOCK('aside')", "SET SESSION TRANSACTION READ ONLY");
      session.connection().setAutoCommit(false);
      assertThat(session.run("SELECT MAX(@@server_id) FROM t")).isNotEqualTo(primary);
    }
  }

  @Test
  void aFunctionThatWritesAfterManyRowsRunsOnce() throws Exception {
    try (SqlSession session = cluster.open("mariadb", "")) {
      session.run(
          "DELETE FROM t WHERE v = 'log'",
          "SELECT REPEAT('x', 100000), IF(n = 9, logged(n), n) FROM digits");
      assertThat(session.run("SELECT COUNT(*) FROM t WHERE v = 'log'")).isEqualTo("1");
    }
  }

  @ParameterizedTest
  @MethodSource("drivers")
  void longDataCursorsLargePacketsAndLocalFilesPassThrough(String driver, @TempDir Path files)
      throws Exception {
    String options = "&useCursorFetch=true&allowLoadLocalInfile=true&allowLocalInfile=true";
    Path file = Files.writeString(files.resolve("rows"), ("f".repeat(200) + "\n").repeat(2000));
    try (SqlSession session = cluster.open(driver, options);
        PreparedStatement length = session.connection().prepareStatement("SELECT LENGTH(?)");
        PreparedStatement all = session.connection().prepareStatement("SELECT n FROM digits")) {
      length.setBinaryStream(1, new ByteArrayInputStream(new byte[3_000_000]));
      assertThat(rows(length.executeQuery())).containsExactly("3000000");
      all.setFetchSize(3);
      ResultSet cursor = all.executeQuery();
      session.run("DELETE FROM t", "LOAD DATA LOCAL INFILE '" + file + "' INTO TABLE t (v)");
      assertThat(rows(cursor)).hasSize(10);
      assertThat(session.run("SELECT SUM(LENGTH(v)) FROM t")).isEqualTo("400000");
      assertThat(session.run("SELECT '" + "y".repeat(17 << 20) + "'")).hasSize(17 << 20);
    }
  }

  @ParameterizedTest
  @MethodSource("drivers")
  void killAndCancelReachAReadOnAReplica(String driver) throws Exception {
    try (SqlSession session = cluster.open(driver, "");
        SqlSession admin = cluster.open(driver, "");
        Statement statement = session.connection().createStatement()) {
      String id = session.run("SELECT CONNECTION_ID()");
      String state = "SELECT state FROM information_schema.processlist WHERE id = " + id;
      CompletableFuture<Throwable> cancelled =
          CompletableFuture.supplyAsync(
              () -> catchThrowable(() -> statement.execute("SELECT SLEEP(600) FROM digits")),
              Thread::startVirtualThread);
      ProxiedCluster.await().until(() -> admin.run(state).startsWith("executing on replica"));
      statement.cancel();
      assertThat(cancelled.get()).isInstanceOf(SQLException.class);
      assertThat(session.run("SELECT CONNECTION_ID()")).isEqualTo(id);

      CompletableFuture<String> killed = session.start("SELECT SLEEP(600) FROM digits");
      ProxiedCluster.await().until(() -> admin.run(state).startsWith("executing on replica"));
      admin.run("KILL " + id);
      assertThatThrownBy(killed::get).hasStackTraceContaining("SLEEP");
      assertThat(session.connection().isValid(60)).isFalse();
      for (int replica = 1; replica <= 2; replica++) {
        try (SqlSession node =
            SqlSession.open(ProxiedCluster.url(driver, cluster.port() + replica, ""))) {
          ProxiedCluster.await().until(() -> node.run(state) == null);
        }
      }
    }
  }

  @Test
  void linksWithinOneProcessUseNoSocket() throws Exception {
    try (SqlSession session = cluster.open("mariadb", "")) {
      assertThat(session.run(NODE)).isNotEqualTo(primary);
      List<String> sockets = Files.readAllLines(Path.of("/proc/net/unix"), ISO_8859_1);
      // An accepted socket has the name of its listener.
      assertThat(
              sockets.stream()
                  .filter(line -> line.contains("@polarj/link/"))
                  .map(line -> Integer.parseInt(line.replaceAll(".*:(\\d+)@*$", "$1")))
                  .filter(port -> port > cluster.port() && port < cluster.port() + 200))
          .hasSize(3)
          .doesNotHaveDuplicates();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/* FORCE_PRIMARY */ "})
  void clientThatStopsReadingStopsItsStatement(String hint) throws Exception {
    String endless =
        "SELECT REPEAT('x', 100000) FROM digits a, digits b, digits c, digits d, digits e, digits f";
    try (SqlSession admin = cluster.direct();
        SqlSession session = cluster.open("mariadb", "")) {
      Statement statement = session.connection().createStatement();
      String id = session.run("SELECT CONNECTION_ID()");
      session.run("SET net_write_timeout = 1");
      statement.setFetchSize(1);
      ResultSet rows = statement.executeQuery(hint + endless);
      assertThat(rows.next()).isTrue();

      ProxiedCluster.await()
          .until(() ->
              admin.run("SELECT id FROM information_schema.processlist WHERE id = " + id) == null);

      assertThatThrownBy(
              () -> {
                while (rows.next()) {
                  assertThat(rows.getRow())
                      .as("rows that the proxy has buffered")
                      .isLessThan(1_000);
                }
              })
          .isInstanceOf(SQLException.class);
    }
  }

  @Test
  void accountsRolesAndTlsFollowTheSession() throws Exception {
    try (SqlSession root = cluster.open("mysql", "")) {
      root.run(
          "CREATE USER ann@'127.0.0.7' IDENTIFIED BY 'a' REQUIRE SSL",
          "CREATE USER bob IDENTIFIED BY 'b'",
          "CREATE ROLE reader",
          "GRANT SELECT ON shop.digits TO reader",
          "GRANT reader TO ann@'127.0.0.7'");
    }
    String ann = "jdbc:mysql://127.0.0.1:" + cluster.proxyPort() + "/?user=ann&password=a";
    for (String refused :
        List.of("&sslMode=REQUIRED", "&localSocketAddress=127.0.0.7&sslMode=DISABLED")) {
      assertThatThrownBy(() -> SqlSession.open(ann + refused))
          .hasMessageContaining("Access denied");
    }
    try (SqlSession session =
        SqlSession.open(ann + "&localSocketAddress=127.0.0.7&sslMode=REQUIRED")) {
      assertThat(session.run("SELECT CURRENT_USER()")).isEqualTo("ann@127.0.0.7");
      session.fails(1142, "SELECT COUNT(*) FROM shop.digits");
      assertThat(session.run("SET ROLE reader", "SELECT MAX(@@server_id) FROM shop.digits"))
          .isNotEqualTo(primary);

      JdbcConnection connection = session.connection().unwrap(JdbcConnection.class);
      session.run("SELECT @x := 1");
      connection.changeUser("bob", "b");
      assertThat(session.run("SELECT CONCAT(CURRENT_USER(), @x IS NULL)")).isEqualTo("bob@%1");
      session.fails(1142, "SELECT COUNT(*) FROM shop.digits");
    }
  }

  @Test
  void everyPortOffersTheGeneratedCertificate() throws Exception {
    String cipher = "SHOW STATUS LIKE 'Ssl_cipher'";
    String verified = "&sslMode=verify-full&serverSslCert=" + data.resolve("cluster/tls/ca.pem");
    for (int port : List.of(cluster.port(), cluster.replicaPort(1), cluster.proxyPort())) {
      String url = "://127.0.0.1:" + port + "/?user=root";
      try (SqlSession preferring = SqlSession.open("jdbc:mysql" + url);
          SqlSession verifying = SqlSession.open("jdbc:mariadb" + url + verified);
          SqlSession plain = SqlSession.open("jdbc:mariadb" + url)) {
        assertThat(preferring.run(cipher)).startsWith("TLS_");
        assertThat(verifying.run(cipher)).startsWith("TLS_");
        assertThat(plain.run(cipher)).isEmpty();
      }
    }
  }

  @Test
  void connectionAttributesFollowTheSessionAndAreHiddenFromOtherAccounts() throws Exception {
    String url =
        "jdbc:mysql://127.0.0.1:%d/?user=%s&sslMode=DISABLED&connectionAttributes=program_name:%s";
    String programs =
        "SELECT GROUP_CONCAT(ATTR_VALUE ORDER BY ATTR_VALUE) FROM performance_schema.%s WHERE ATTR_NAME = 'program_name'";
    try (SqlSession root = cluster.direct()) {
      root.run("CREATE USER cashier, picker");
      try (SqlSession till =
              SqlSession.open(url.formatted(cluster.proxyPort(), "cashier", "till"));
          SqlSession scanner = SqlSession.open(url.formatted(cluster.port(), "picker", "scan"));
          SqlSession replica =
              SqlSession.open(ProxiedCluster.url("mariadb", cluster.replicaPort(1), ""))) {
        assertThat(root.run(programs.formatted("session_connect_attrs"))).isEqualTo("scan,till");
        assertThat(till.run(programs.formatted("session_account_connect_attrs"))).isEqualTo("till");
        scanner.fails(1142, programs.formatted("session_connect_attrs"));
        assertThat(root.run("SELECT program_name FROM sys.session WHERE user LIKE 'picker@%'"))
            .isEqualTo("scan");

        root.run("GRANT SELECT ON shop.digits TO cashier");
        ProxiedCluster.await()
            .until(() -> {
              till.run("SELECT COUNT(*) FROM shop.digits");
              return "till".equals(replica.run(programs.formatted("session_connect_attrs")));
            });
      }
    }
  }

  @Test
  void resetClearsTheSessionOnEveryNode() throws Exception {
    try (SqlSession session = cluster.open("mariadb", "&useResetConnection=true")) {
      session.run(
          "SET @x = 1, time_zone = '+03:00'",
          "START TRANSACTION READ ONLY",
          "DO GET_LOCK('reset', 0)");
      session
          .connection()
          .unwrap(org.mariadb.jdbc.Connection.class)
          .getClient()
          .execute(ResetPacket.INSTANCE, false);
      assertThat(session.run("SELECT CONCAT(@x IS NULL, @@time_zone)")).isEqualTo("1SYSTEM");
      assertThat(session.run("SELECT IS_FREE_LOCK('reset')")).isEqualTo("1");
      session.run("INSERT INTO t (v) VALUES ('writable')");
    }
  }

  @Test
  void theCommandLineClientWorks() throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "mysql"))),
        "the program mysql is not installed");
    String script =
        "USE shop; INSERT INTO t (v) VALUES ('cli'); SELECT v, @@server_id <> "
            + primary
            + " FROM t WHERE id = LAST_INSERT_ID()";
    assertThat(
            Program.run(
                "mysql",
                "--no-defaults",
                "-h127.0.0.1",
                "-P" + cluster.proxyPort(),
                "-uroot",
                "-Ne",
                script))
        .endsWith("cli\t1\n");
  }

  @Test
  void upAndStatusShowTheProxy() {
    String address = "127.0.0.1:" + cluster.proxyPort();
    assertThat(cluster.endpoints())
        .anyMatch(line -> line.startsWith("proxy") && line.contains(address));
    ProxiedCluster.await()
        .untilAsserted(
            () -> assertThat(cluster.tool("status").out()).containsPattern("proxy +" + address));
    assertThat(cluster.tool("status", "--json").out()).contains(address);
  }

  @Test
  void idleSessionsLeaveNoReceiptsInTheRedo() throws Exception {
    List<SqlSession> idle = new ArrayList<>();
    try (SqlSession direct = cluster.direct()) {
      for (int i = 0; i < 40; i++) {
        idle.add(cluster.open("mariadb", ""));
        idle.getLast().run("INSERT INTO t (v) VALUES ('idle')");
      }
      // Each receipt takes about 100 bytes of every checkpoint's record.
      ProxiedCluster.await().until(() -> redoOfAWriteAndItsCheckpoint(direct) < 2000);
    } finally {
      for (SqlSession session : idle) {
        session.close();
      }
    }
  }

  private static long redoOfAWriteAndItsCheckpoint(SqlSession direct) {
    long before = logPosition(direct, "Log sequence number");
    direct.run("INSERT INTO t (v) VALUES ('direct')");
    long written = logPosition(direct, "Log sequence number");
    ProxiedCluster.await().until(() -> logPosition(direct, "Last checkpoint at") >= written);
    return logPosition(direct, "Log sequence number") - before;
  }

  private static long logPosition(SqlSession direct, String label) {
    String status = direct.run("SHOW ENGINE INNODB STATUS");
    return Long.parseLong(status.replaceAll("(?s).*" + label + " +(\\d+).*", "$1"));
  }
}
