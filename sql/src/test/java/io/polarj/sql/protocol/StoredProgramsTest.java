package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stored programs with drivers, accounts and concurrent sessions. The corpus covers the language.
 */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoredProgramsTest {
  @TempDir static Path directory;
  private static ServerFixture server;
  private static RawClient root;

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(directory);
    root = RawClient.connect(server.port);
    root.run("CREATE FUNCTION triple(n INT) RETURNS INT DETERMINISTIC RETURN n * 3");
    root.run(
        """
        CREATE PROCEDURE report(n INT, OUT label VARCHAR(9), INOUT amount DECIMAL(6,2))
        BEGIN
          DECLARE CONTINUE HANDLER FOR 1690 SET label = 'größer';
          SELECT n UNION SELECT n + 1;
          SELECT k + 1 FROM (SELECT 6 AS k UNION ALL SELECT 9223372036854775807) AS interrupted;
          SET amount = amount * n;
        END\
        """);
  }

  @AfterAll
  static void stop() throws IOException {
    root.close();
    server.close();
  }

  private static void run(RawClient client, String... statements) throws IOException {
    for (String sql : statements) {
      client.run(sql);
    }
  }

  private static List<String> column(ResultSet rows, int column) throws SQLException {
    List<String> values = new ArrayList<>();
    while (rows.next()) {
      values.add(rows.getString(column));
    }
    return values;
  }

  private static void startQuery(RawClient client, String sql) throws IOException {
    client.send(
        0, RawClient.command(RawClient.QUERY).writeBytes(sql.getBytes(StandardCharsets.UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"mariadb", "useInformationSchema=true", "useInformationSchema=false"})
  void callableStatementReturnsResultSetsAndOutParameters(String driver) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                driver.equals("mariadb") ? server.mariadbUrl("") : server.mysqlUrl(driver));
        CallableStatement call = connection.prepareCall("{call report(?, ?, ?)}");
        CallableStatement function = connection.prepareCall("{? = call triple(?)}")) {
      for (int n = 2; n < 4; n++) {
        call.setInt("n", n);
        call.registerOutParameter(2, Types.VARCHAR);
        call.registerOutParameter(3, Types.DECIMAL);
        call.setBigDecimal(3, new BigDecimal("1.25"));
        assertThat(call.execute()).isTrue();
        assertThat(column(call.getResultSet(), 1)).containsExactly("" + n, "" + (n + 1));
        assertThat(call.getMoreResults()).isTrue();
        assertThat(column(call.getResultSet(), 1)).containsExactly("7");
        assertThat(call.getMoreResults()).isFalse();
        assertThat(call.getString(2)).isEqualTo("größer");
        assertThat(call.getDouble("amount")).isEqualTo(1.25 * n);
      }
      function.registerOutParameter(1, Types.INTEGER);
      function.setInt(2, 5);
      function.execute();
      assertThat(function.getInt(1)).isEqualTo(15);
      assertThat(column(connection.getMetaData().getProcedures("test", null, "rep%"), 3))
          .containsExactly("report");
      assertThat(column(connection.getMetaData().getFunctions("test", null, "tri%"), 3))
          .containsExactly("triple");
      assertThat(
              column(connection.getMetaData().getProcedureColumns("test", null, "report", "%"), 4))
          .containsExactly("n", "label", "amount");
    }
  }

  @Test
  void scriptIsSplitAroundBodiesAndShownDefinitionsCanBeRestored() throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(server.mariadbUrl("allowMultiQueries=true"));
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE TABLE span (begin INT, end INT);
          CREATE FUNCTION later(n INT) RETURNS CHAR(3) NO SQL BEGIN RETURN n + 1; END;
          /*!50003 CREATE*/ /*!50003 TRIGGER fill BEFORE INSERT ON span FOR EACH ROW
          IF NEW.end IS NULL THEN SET NEW.end = later(NEW.begin); END IF */;
          INSERT INTO span (begin) VALUES (1)\
          """);
      for (String object : List.of("FUNCTION later", "TRIGGER fill")) {
        List<String> shown = column(statement.executeQuery("SHOW CREATE " + object), 3);
        statement.execute("DROP " + object + ";" + shown.getFirst());
        assertThat(column(statement.executeQuery("SHOW CREATE " + object), 3)).isEqualTo(shown);
      }
      statement.execute("INSERT INTO span (begin) VALUES (5)");
      assertThat(column(statement.executeQuery("SELECT end FROM span"), 1))
          .containsExactly("2", "6");
      assertThat(column(statement.executeQuery("SHOW TRIGGERS LIKE 'span'"), 1))
          .containsExactly("fill");
      assertThat(column(statement.executeQuery("SHOW FUNCTION STATUS LIKE 'lat%'"), 2))
          .containsExactly("later");
    }
  }

  @Test
  void killEndsALoopDespiteItsHandler() throws IOException {
    root.run(
        "CREATE PROCEDURE spin() BEGIN DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; DO RELEASE_LOCK('spin'); LOOP BEGIN END; END LOOP; END");
    try (RawClient client = RawClient.connect(server.port)) {
      String id = client.run("SELECT CONNECTION_ID(), GET_LOCK('spin', 0)").values().getFirst();
      startQuery(client, "CALL spin()");
      run(root, "DO GET_LOCK('spin', 100)", "KILL QUERY " + id);
      assertThat(client.reply().error()).isEqualTo(1317);
      assertThat(client.run("SELECT triple(1)").values()).containsExactly("3");
    }
  }

  @Test
  void nestingIsLimited() throws IOException {
    run(
        root,
        "SET max_sp_recursion_depth = 255",
        "CREATE PROCEDURE plain() BEGIN CALL plain(); END",
        "CREATE PROCEDURE deep() " + "BEGIN ".repeat(100) + "CALL deep()" + "; END".repeat(100));
    assertThat(root.query("CALL plain()").error()).isEqualTo(1456);
    assertThat(root.query("CALL deep()").message()).contains("nested too deeply");
    assertThat(root.query("CREATE PROCEDURE deeper() " + "BEGIN ".repeat(10_000)).error())
        .isEqualTo(1436);
  }

  @Test
  void handlerInATriggerCannotHideADeadlock() throws IOException {
    run(
        root,
        "CREATE TABLE pair (id INT PRIMARY KEY, n INT)",
        "INSERT INTO pair VALUES (1, 0), (2, 0)",
        "CREATE TABLE touch (id INT)",
        "CREATE TRIGGER touch AFTER INSERT ON touch FOR EACH ROW BEGIN DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; UPDATE pair SET n = n + 1 WHERE id = NEW.id; END");
    try (RawClient a = RawClient.connect(server.port);
        RawClient b = RawClient.connect(server.port)) {
      run(a, "BEGIN", "INSERT INTO touch VALUES (1)");
      run(b, "BEGIN", "INSERT INTO touch VALUES (2)");
      startQuery(a, "INSERT INTO touch VALUES (2)");
      startQuery(b, "INSERT INTO touch VALUES (1)");
      assertThat(List.of(a.reply().error(), b.reply().error())).containsExactlyInAnyOrder(0, 1213);
      a.run("COMMIT");
      b.run("COMMIT");
    }
    assertThat(root.run("SELECT n FROM pair JOIN touch USING (id)").values())
        .containsExactly("1", "1");
  }

  @Test
  void programsRunWithThePrivilegesOfTheirDefinerOrInvoker() throws IOException {
    run(
        root,
        "CREATE USER owner, guest",
        "CREATE TABLE vault (n INT)",
        "CREATE TABLE inbox (n INT)",
        "GRANT SELECT, INSERT, TRIGGER, CREATE ROUTINE ON test.* TO owner",
        "GRANT INSERT ON test.inbox TO guest");
    try (RawClient owner = RawClient.connect(server.port, "owner", "test");
        RawClient guest = RawClient.connect(server.port, "guest", "test")) {
      run(
          owner,
          "CREATE FUNCTION peek() RETURNS TEXT RETURN CONCAT(CURRENT_USER(), (SELECT n FROM vault))",
          "CREATE TRIGGER forward AFTER INSERT ON inbox FOR EACH ROW INSERT INTO vault VALUES (NEW.n)");
      guest.run("INSERT INTO inbox VALUES (4)");
      assertThat(guest.query("SELECT peek()").error()).isEqualTo(1370);
      assertThat(guest.query("SHOW CREATE FUNCTION peek").error()).isEqualTo(1305);
      assertThat(guest.run("SHOW FUNCTION STATUS").values()).isEmpty();
      assertThat(guest.run("SHOW TRIGGERS").values()).isEmpty();
      root.run("GRANT EXECUTE ON FUNCTION test.peek TO guest");
      assertThat(guest.run("SELECT peek()").values()).containsExactly("owner@%4");
      assertThat(guest.run("SELECT ROUTINE_DEFINITION FROM information_schema.ROUTINES").values())
          .containsExactly("NULL");
      owner.run("ALTER FUNCTION peek SQL SECURITY INVOKER");
      assertThat(guest.query("SELECT peek()").error()).isEqualTo(1142);
      run(owner, "DROP FUNCTION peek", "CREATE FUNCTION peek() RETURNS INT RETURN 1");
      assertThat(guest.query("SELECT peek()").error()).isEqualTo(1370);
      root.run("REVOKE INSERT ON test.* FROM owner");
      assertThat(guest.query("INSERT INTO inbox VALUES (5)").error()).isEqualTo(1142);
      assertThat(guest.run("SELECT CURRENT_USER()").values()).containsExactly("guest@%");
    }
  }

  @Test
  void mergingDerivedTablesDoesNotMultiplyACallWithoutBound() throws IOException {
    String query = "SELECT triple(n) AS c FROM (SELECT 1 AS n) one";
    for (int level = 0; level < 40; level++) {
      query = "SELECT c + c AS c FROM (" + query + ") doubled";
    }
    assertThat(root.run(query).values()).containsExactly(Long.toString(3L << 40));
  }

  @Test
  void triggersGiveConcurrentInvoicesDistinctNumbers() throws Exception {
    run(
        root,
        "CREATE TABLE by_maximum (id INT PRIMARY KEY, no INT)",
        "CREATE TRIGGER by_maximum BEFORE INSERT ON by_maximum FOR EACH ROW"
            + " SET NEW.no = (SELECT IFNULL(MAX(no), 0) + 1 FROM by_maximum)",
        "CREATE TABLE counter (id INT PRIMARY KEY, n INT) SELECT 1 AS id, 0 AS n",
        "CREATE TABLE by_counter LIKE by_maximum",
        "CREATE TRIGGER by_counter BEFORE INSERT ON by_counter FOR EACH ROW BEGIN"
            + " SET NEW.no = (SELECT n + 1 FROM counter WHERE id = 1);"
            + " UPDATE counter SET n = NEW.no WHERE id = 1; END");
    insertConcurrently("by_maximum");
    // The trigger locks the counter exclusively when it first reads it.
    assertThat(insertConcurrently("by_counter")).as("deadlocks").isZero();
    for (String table : List.of("by_maximum", "by_counter")) {
      assertThat(root.run("SELECT COUNT(DISTINCT no) FROM " + table).values())
          .containsExactly("100");
    }
  }

  /** Inserts 100 rows from four sessions. Returns the number of retries after a deadlock. */
  private static int insertConcurrently(String table) throws Exception {
    AtomicInteger ids = new AtomicInteger();
    AtomicInteger deadlocks = new AtomicInteger();
    Callable<Void> session =
        () -> {
          try (RawClient client = RawClient.connect(server.port)) {
            for (int id = ids.incrementAndGet(); id <= 100; id = ids.incrementAndGet()) {
              while (client.query("INSERT INTO " + table + " (id) VALUES (" + id + ")").error()
                  == 1213) {
                deadlocks.incrementAndGet();
              }
            }
          }
          return null;
        };
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Void> done : threads.invokeAll(Collections.nCopies(4, session))) {
        done.get();
      }
    }
    return deadlocks.get();
  }

  @Test
  void readOnlyPortRunsProgramsButRefusesTheirWrites() throws IOException {
    run(
        root,
        "CREATE TABLE hits (n INT)",
        "CREATE FUNCTION hit() RETURNS INT BEGIN INSERT INTO hits VALUES (1); RETURN 1; END");
    try (RawClient reader = RawClient.connect(server.readOnlyPort)) {
      assertThat(reader.run("SELECT triple(2)").values()).containsExactly("6");
      assertThat(reader.query("SELECT hit()").error()).isEqualTo(1290);
      assertThat(reader.query("DROP FUNCTION hit").error()).isEqualTo(1290);
    }
  }
}
