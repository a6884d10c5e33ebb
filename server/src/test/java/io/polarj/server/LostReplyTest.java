package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.Receipts;
import io.polarj.platform.FormatLevel;
import io.polarj.server.FaultyLinkNode.Fault;
import io.polarj.sql.memory.MemoryPool;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loses each frame of an operation in turn, and counts the operation's effects (P1). */
@NullMarked
final class LostReplyTest {
  private static final String INSERT = "INSERT INTO t (v) VALUES (1)";
  private static final String COUNT = "SELECT COUNT(*) FROM t";

  /** Returns how many rows it was told that it has committed. */
  private interface Operation {
    int run(SqlSession session) throws SQLException;
  }

  private final Path data;

  LostReplyTest(@TempDir Path data) {
    this.data = data;
  }

  private FaultyLinkNode start(FormatLevel level) throws Exception {
    return start(level, MemoryPool.ofProcess());
  }

  private FaultyLinkNode start(FormatLevel level, MemoryPool proxyMemory) throws Exception {
    FaultyLinkNode node = new FaultyLinkNode(data, level, proxyMemory);
    try (SqlSession session = node.open("mariadb")) {
      session.run(
          "CREATE TABLE t (id INT PRIMARY KEY AUTO_INCREMENT, v TINYINT)",
          "CREATE FUNCTION logged() RETURNS INT BEGIN " + INSERT + "; RETURN @n := @n + 1; END",
          "CREATE PROCEDURE twice() BEGIN INSERT INTO t (v) VALUES (2); " + INSERT + "; END");
    }
    return node;
  }

  @Test
  void anInsertAndATransactionTakeEffectOnce() throws Exception {
    loseEachFrame(
        "mariadb",
        Fault.CRASH_AND_RESTART,
        List.of(LostReplyTest::preparedInsert, LostReplyTest::implicitCommit));
  }

  @ParameterizedTest
  @CsvSource({"mariadb, BROKEN_LINK", "mariadb, CRASH", "mysql, BROKEN_LINK", "mysql, CRASH"})
  @Tag("nightly")
  void eachOperationTakesEffectOnce(String driver, Fault fault) throws Exception {
    loseEachFrame(
        driver,
        fault,
        List.of(
            LostReplyTest::preparedInsert,
            LostReplyTest::implicitCommit,
            LostReplyTest::batch,
            LostReplyTest::severalStatements,
            LostReplyTest::severalStatementsInTransaction,
            LostReplyTest::longData,
            LostReplyTest::pooledTransaction));
  }

  @ParameterizedTest
  @CsvSource({"mariadb, CRASH", "mysql, BROKEN_LINK"})
  @Tag("nightly")
  void eachQueryHasAKnownOutcome(String driver, Fault fault) throws Exception {
    Set<Integer> errors = new HashSet<>();
    loseEachFrame(
        driver,
        fault,
        List.of(
            LostReplyTest::writingQuery,
            LostReplyTest::largeRows,
            session -> longQuery(session, errors),
            session -> longQueryInTransaction(session, errors)));
    assertThat(errors).containsExactlyInAnyOrder(1213, 1105);
  }

  @Test
  void aQueryKeepsItsConnection() throws Exception {
    eachQueryHasAKnownOutcome("mariadb", Fault.BROKEN_LINK);
  }

  @Test
  void batchesCursorsAndLongDataKeepTheirConnection() throws Exception {
    loseEachFrame(
        "mysql",
        Fault.SILENT_LINK,
        List.of(
            LostReplyTest::severalStatements,
            LostReplyTest::severalStatementsInTransaction,
            LostReplyTest::writingCursor,
            LostReplyTest::longData));
  }

  @Test
  void anExportLeavesExactlyItsFile() throws Exception {
    eachExportHasAKnownOutcome("mariadb", Fault.BROKEN_LINK);
  }

  @ParameterizedTest
  @CsvSource({"mariadb, CRASH", "mysql, SILENT_LINK"})
  @Tag("nightly")
  void eachExportHasAKnownOutcome(String driver, Fault fault) throws Exception {
    loseEachFrame(
        driver,
        fault,
        List.of(
            session -> export(session, "SELECT @n := @n + 1 INTO DUMPFILE 'out/f'", 0),
            session -> export(session, "SELECT logged() INTO OUTFILE 'out/f'", 1),
            this::exportInTransaction,
            this::exportToExistingFile));
  }

  private int export(SqlSession session, String sql, int rows) throws SQLException {
    File out = emptyExportDirectory();
    try (Statement statement = session.connection().createStatement()) {
      statement.execute(sql);
      assertThat(statement.getUpdateCount()).isOne();
    }
    assertThat(out.list()).containsExactly("f");
    assertThat(new File(out, "f")).hasContent("1");
    return rows;
  }

  private int exportInTransaction(SqlSession session) throws SQLException {
    session.run("BEGIN");
    try {
      export(session, "SELECT COUNT(*) >= 0 FROM t INTO OUTFILE 'out/f'", 0);
    } catch (SQLException e) {
      requireLostTransaction(e);
      assertThat(data.resolve("out")).isEmptyDirectory();
    }
    session.run("ROLLBACK");
    return 0;
  }

  private int exportToExistingFile(SqlSession session) {
    session.fails(1086, "SELECT 2 INTO OUTFILE 'out/f'");
    assertThat(data.resolve("out/f")).hasContent("1");
    return 0;
  }

  private File emptyExportDirectory() {
    try {
      Files.deleteIfExists(data.resolve("out/f"));
      return Files.createDirectories(data.resolve("out")).toFile();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aResultBeyondTheProxysMemoryKeepsItsConnection() throws Exception {
    try (FaultyLinkNode node = start(FormatLevel.NEWEST, new MemoryPool(1 << 20))) {
      loseEachFrame(
          node,
          "mariadb",
          Fault.BROKEN_LINK,
          List.of(LostReplyTest::largeRows, LostReplyTest::wideResult));
      assertThat(node.proxySpill().writtenBytes()).isPositive();
      ProxiedCluster.await().until(() -> node.proxySpill().openFiles() == 0);
    }
  }

  /** The definitions of the columns take more than one frame. */
  private static int wideResult(SqlSession session) {
    String columns =
        IntStream.range(0, 600)
            .mapToObj(i -> i + " AS " + "c".repeat(240) + i)
            .collect(Collectors.joining(","));
    assertThat(session.run("SELECT " + columns)).isEqualTo("599");
    return 0;
  }

  /** At some of these lengths, the packet that ends the rows fills the node's buffer. */
  @Test
  void aResultArrivesWhereverItsLastFrameEnds() throws Exception {
    try (FaultyLinkNode node = start(FormatLevel.NEWEST);
        SqlSession session = node.open("mariadb")) {
      for (int length = (128 << 10) - 100; length < 128 << 10; length += 4) {
        assertThat(session.run("SELECT REPEAT('x', %d) c".formatted(length))).hasSize(length);
      }
    }
  }

  @Test
  void aQueryWithTooMuchStateForAReceiptIsKnownToHaveCommitted() throws Exception {
    try (FaultyLinkNode node = start(FormatLevel.NEWEST)) {
      int lostReplies = 0;
      boolean failed = true;
      for (int frame = 0; failed; frame++) {
        try (SqlSession session = node.open("mariadb");
            Statement statement = session.connection().createStatement()) {
          assertThat(session.run(COUNT)).isEqualTo(Integer.toString(frame));
          node.failAfter(frame, Fault.BROKEN_LINK);
          try {
            statement.execute("SELECT logged(), REPEAT('x', 20000) INTO @a, @b");
          } catch (SQLException e) {
            assertThat(e.getMessage()).contains("has committed");
            lostReplies++;
          }
          failed = node.disarm();
        }
      }
      assertThat(lostReplies).isPositive();
    }
  }

  /** Characters of several bytes and quoted semicolons precede the later statements. */
  private static int severalStatements(SqlSession session) throws SQLException {
    List<String> results = new ArrayList<>();
    try (Statement statement = session.connection().createStatement()) {
      boolean rows =
          statement.execute(
              "SELECT 'ä;€';; %1$s; SET @n = @n + 5 /* ; */; SELECT logged(); %1$s; SELECT @n"
                  .formatted(INSERT));
      for (; rows || statement.getUpdateCount() >= 0; rows = statement.getMoreResults()) {
        results.add(
            rows && statement.getResultSet().next()
                ? statement.getResultSet().getString(1)
                : "ok " + statement.getUpdateCount());
      }
    }
    assertThat(results).containsExactly("ä;€", "ok 1", "ok 0", "6", "ok 1", "6");
    return 3;
  }

  private static int severalStatementsInTransaction(SqlSession session) throws SQLException {
    try (Statement statement = session.connection().createStatement()) {
      statement.execute("BEGIN; %1$s; %1$s; COMMIT; DO 0".formatted(INSERT));
      return 2;
    } catch (SQLException e) {
      requireLostTransaction(e);
      return 0;
    }
  }

  private static int writingCursor(SqlSession session) throws SQLException {
    try (PreparedStatement query =
        session.connection().prepareStatement("SELECT logged() UNION ALL SELECT 2")) {
      query.setFetchSize(1);
      List<Integer> values = new ArrayList<>();
      for (ResultSet rows = query.executeQuery(); rows.next(); ) {
        values.add(rows.getInt(1));
      }
      assertThat(values).containsExactly(1, 2);
    } catch (SQLException e) {
      assertThat(e.getMessage()).contains("failover");
    }
    return 1;
  }

  private static int longData(SqlSession session) throws SQLException {
    try (PreparedStatement insert =
        session
            .connection()
            .prepareStatement("INSERT INTO t (v) SELECT 1 WHERE LENGTH(?) = 20000")) {
      insert.setBinaryStream(1, new ByteArrayInputStream(new byte[20_000]));
      assertThat(insert.executeUpdate()).isOne();
    }
    return 1;
  }

  private static int largeRows(SqlSession session) throws SQLException {
    try (Statement statement = session.connection().createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT REPEAT('x', n) FROM (SELECT 700000 n UNION ALL SELECT 700000) s")) {
      for (int row = 0; row < 2; row++) {
        assertThat(rows.next() && rows.getString(1).equals("x".repeat(700_000))).isTrue();
      }
    } catch (SQLException e) {
      requireLostTransaction(e);
    }
    return 0;
  }

  private static int writingQuery(SqlSession session) {
    assertThat(session.run("SELECT logged()")).isEqualTo("1");
    assertThat(session.run("SELECT @n")).isEqualTo("1");
    return 1;
  }

  /** The reply takes several frames, and its last row writes. */
  private static int longQuery(SqlSession session, Set<Integer> errors) throws SQLException {
    try (PreparedStatement query =
        session
            .connection()
            .prepareStatement(
                "WITH RECURSIVE s (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s WHERE i < 300)"
                    + " SELECT REPEAT('x', 1000), IF(i = ?, logged(), 0) FROM s")) {
      query.setInt(1, 300);
      int count = 0;
      for (ResultSet rows = query.executeQuery(); rows.next(); ) {
        count++;
      }
      assertThat(count).isEqualTo(300);
      return 1;
    } catch (SQLException e) {
      errors.add(e.getErrorCode());
      if (e.getErrorCode() == 1105) {
        assertThat(e.getMessage()).contains("has committed");
        return 1;
      }
      requireLostTransaction(e);
      return 0;
    }
  }

  /** Error 1213 ends the transaction, so a COMMIT after it succeeds without effect. */
  private static int longQueryInTransaction(SqlSession session, Set<Integer> errors)
      throws SQLException {
    session.run("BEGIN");
    int rows = longQuery(session, errors);
    try (Statement statement = session.connection().createStatement()) {
      statement.execute("COMMIT");
      return rows;
    } catch (SQLException e) {
      requireLostTransaction(e);
      assertThat(rows).isOne();
      return 0;
    }
  }

  private void loseEachFrame(String driver, Fault fault, List<Operation> operations)
      throws Exception {
    try (FaultyLinkNode node = start(FormatLevel.NEWEST)) {
      loseEachFrame(node, driver, fault, operations);
    }
  }

  private static void loseEachFrame(
      FaultyLinkNode node, String driver, Fault fault, List<Operation> operations)
      throws SQLException {
    try (SqlSession session = node.open(driver)) {
      int rows = 0;
      for (Operation operation : operations) {
        boolean failed = true;
        for (int frame = 0; failed; frame++) {
          session.run("SET @n = 0");
          node.failAfter(frame, fault);
          rows += operation.run(session);
          failed = node.disarm();
          assertThat(session.run(COUNT)).as("frame %d", frame).isEqualTo(Integer.toString(rows));
        }
      }
    }
  }

  /** The value is out of range, so the reply has a warning. */
  private static int preparedInsert(SqlSession session) throws SQLException {
    try (PreparedStatement insert =
        session
            .connection()
            .prepareStatement(
                "INSERT IGNORE INTO t (v) VALUES (@n := @n + ?), (0)",
                Statement.RETURN_GENERATED_KEYS)) {
      insert.setInt(1, 500);
      assertThat(insert.executeUpdate()).isEqualTo(2);
      ResultSet keys = insert.getGeneratedKeys();
      assertThat(keys.next()).isTrue();
      assertThat(
              session.run(
                  "SELECT CONCAT_WS(' ', @n, ROW_COUNT(), @@warning_count > 0, LAST_INSERT_ID(), MAX(id) - 1) FROM t"))
          .isEqualTo("500 2 1 %1$d %1$d", keys.getLong(1));
    }
    return 2;
  }

  private static int implicitCommit(SqlSession session) throws SQLException {
    try (Statement statement = session.connection().createStatement()) {
      for (String sql : List.of("SET autocommit = 0", INSERT, "SET autocommit = 1")) {
        statement.execute(sql);
      }
      return 1;
    } catch (SQLException e) {
      requireLostTransaction(e);
      session.run("SET autocommit = 1");
      return 0;
    }
  }

  private static int batch(SqlSession session) throws SQLException {
    try (PreparedStatement insert =
        session.connection().prepareStatement("INSERT INTO t (v) VALUES (?)")) {
      for (int i = 0; i < 3; i++) {
        insert.setInt(1, i);
        insert.addBatch();
      }
      assertThat(insert.executeBatch()).containsExactly(1, 1, 1);
    }
    return 3;
  }

  /** The calls of a connection pool and a transaction template. */
  private static int pooledTransaction(SqlSession session) throws SQLException {
    Connection connection = session.connection();
    connection.setAutoCommit(false);
    session.run(INSERT, "SET @n = @n + 1");
    try {
      int rows = 1 + batch(session);
      assertThat(connection.isValid(60)).isTrue();
      connection.commit();
      return rows;
    } catch (SQLException e) {
      requireLostTransaction(e);
      connection.rollback();
      return 0;
    } finally {
      connection.setAutoCommit(true);
      assertThat(session.run("SELECT @n")).isEqualTo("1");
    }
  }

  private static void requireLostTransaction(SQLException error) throws SQLException {
    if (error.getErrorCode() != 1213) {
      throw error;
    }
    assertThat(error.getSQLState()).isEqualTo("40001");
    assertThat(error.getMessage()).contains("failover");
  }

  @Test
  void releasingASavepointLeavesTheLossToTheCommit() throws Exception {
    try (FaultyLinkNode node = start(FormatLevel.NEWEST);
        SqlSession session = node.open("mariadb")) {
      session.run("SET autocommit = 0", INSERT, "SAVEPOINT a");
      node.crash();
      session.run("RELEASE SAVEPOINT a");
      assertThat(session.fails(1213, "COMMIT")).contains("failover");
      assertThat(session.run(COUNT)).isEqualTo("0");
    }
  }

  @Test
  void aCommandWithoutACompleteReceiptIsNotRepeated() throws Exception {
    try (FaultyLinkNode node = start(FormatLevel.NEWEST)) {
      requireAtMostOnce(node, "CALL twice()");

      requireAtMostOnce(node, "CREATE TABLE copy%d LIKE t");
    }
  }

  @Test
  void nothingIsRepeatedBelowFormatLevel06() throws Exception {
    try (FaultyLinkNode node = start(FormatLevel.V0_5)) {
      assertThat(node.engine().receipts()).isEmpty();
      requireAtMostOnce(node, INSERT);
      requireDisconnection(node, "BEGIN");
    }
  }

  private static void requireAtMostOnce(FaultyLinkNode node, String sql) throws SQLException {
    int unknown = 0;
    boolean failed = true;
    for (int frame = 0; failed; frame++) {
      try (SqlSession session = node.open("mariadb");
          Statement statement = session.connection().createStatement()) {
        session.run("DELETE FROM t");
        node.failAfter(frame, Fault.BROKEN_LINK);
        try {
          statement.execute(sql.formatted(frame));
        } catch (SQLException e) {
          assertThat(e.getSQLState()).as("%s", e).matches("HY117|57P01");
          unknown++;
        }
        failed = node.disarm();
      }
      try (SqlSession session = node.open("mariadb")) {
        assertThat(session.run("SELECT COUNT(*) - COUNT(DISTINCT v) FROM t"))
            .as("%s, frame %d", sql, frame)
            .isEqualTo("0");
      }
    }
    assertThat(unknown).as(sql).isPositive();
  }

  @Test
  void stateThatOnlyTheNodeHadEndsTheConnection() throws Exception {
    try (FaultyLinkNode node = start(FormatLevel.NEWEST)) {
      requireDisconnection(node, "SET autocommit = 0", "LOCK TABLES t WRITE", INSERT);
      requireDisconnection(node, "XA START 'x'");
      requireDisconnection(node, "DO GET_LOCK('x', 10)");
      requireDisconnection(node, "BEGIN", "CREATE TEMPORARY TABLE t (v INT)", INSERT);
    }
  }

  private static void requireDisconnection(FaultyLinkNode node, String... statements)
      throws SQLException {
    try (SqlSession session = node.open("mariadb")) {
      session.run(statements);
      node.failAfter(0, Fault.BROKEN_LINK);
      session.fails(node.engine().receipts().isPresent() ? 1053 : 1160, COUNT);
    }
  }

  /** The durable LSN may lie inside a group, which the successor's history then lacks. */
  @Test
  void ticketsNameTheEndOfACommitAndNotTheDurableLsn() throws Exception {
    try (FaultyLinkNode node = start(FormatLevel.NEWEST)) {
      LogPosition before = node.engine().visiblePosition();
      node.engine().kernel().flushAndCheckpoint();
      LogPosition ticket = node.engine().receipts().orElseThrow().position();
      assertThat(ticket.lsn()).isBetween(before.lsn(), node.engine().visiblePosition().lsn());
    }
  }

  /** As after the promotion of a standby that lacked the end of the log. */
  @Test
  void aCommandFromAnotherHistoryHasNoKnownOutcome() throws Exception {
    try (FaultyLinkNode node = start(FormatLevel.NEWEST)) {
      Receipts receipts = node.engine().receipts().orElseThrow();
      LogPosition own = receipts.position();
      assertThat(receipts.find(2, 1, own, () -> false)).isEqualTo(Receipts.Missing.NOT_COMMITTED);
      assertThat(receipts.find(2, 1, new LogPosition(own.lsn(), own.timeline() + 1), () -> false))
          .isEqualTo(Receipts.Missing.UNKNOWN);
    }
  }
}
