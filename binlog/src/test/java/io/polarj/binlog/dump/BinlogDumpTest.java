package io.polarj.binlog.dump;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.polarj.binlog.MysqlBinlogFormat;
import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.StoredEvent;
import io.polarj.sql.protocol.RawClient;
import io.polarj.sql.protocol.ServerFixture;
import io.polarj.sql.protocol.SqlClient;
import io.polarj.sql.scheduler.EventScheduler;
import io.polarj.sql.value.gtid.GtidSet;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dump commands packet by packet, and the statements that the binary log gets. */
@Tag("slow")
class BinlogDumpTest {
  private static final int DUMP = 0x12;
  private static final int DUMP_GTID = 0x1e;
  private static final int NON_BLOCKING = 1;
  private static final String CHECKSUMS = "SET @source_binlog_checksum = 'CRC32'";

  @TempDir Path directory;
  private ServerFixture server;
  private SqlClient sql;

  @BeforeEach
  void start() throws IOException, SQLException {
    server = ServerFixture.start(directory, new MysqlBinlogFormat());
    sql = new SqlClient(server.port(), "root");
    sql.run("CREATE TABLE t (id INT PRIMARY KEY, v LONGBLOB)");
    server.turnOnBinlog();
  }

  @AfterEach
  void stop() throws SQLException {
    sql.close();
    server.close();
  }

  private static ByteBuf byPosition(String file, long offset, int flags) {
    return RawClient.command(DUMP)
        .writeIntLE((int) offset)
        .writeShortLE(flags)
        .writeIntLE(7)
        .writeBytes(file.getBytes(UTF_8));
  }

  private static ByteBuf byGtid(String executed, int flags) {
    byte[] set = GtidSet.parse(executed).encode();
    return RawClient.command(DUMP_GTID)
        .writeShortLE(flags)
        .writeIntLE(7)
        .writeIntLE(0)
        .writeLongLE(4)
        .writeIntLE(set.length)
        .writeBytes(set);
  }

  private RawClient request(ByteBuf command, String settings) throws IOException {
    RawClient consumer = RawClient.connect(server.port());
    consumer.run(settings);
    consumer.send(0, command);
    return consumer;
  }

  /**
   * The next packet: a GTID's number, an error, "end", or "other" with the type of any other event.
   */
  private static String next(RawClient consumer) throws IOException {
    ByteBuf packet = consumer.read();
    int marker = packet.readUnsignedByte();
    if (marker != 0) {
      return marker == 0xfe
          ? "end"
          : packet.readUnsignedShortLE() + " " + packet.skipBytes(6).toString(UTF_8);
    }
    StoredEvent event = new StoredEvent(0, ByteBufUtil.getBytes(packet));
    return event.type() == BinlogEvent.GTID ? "#" + event.transaction() : "other " + event.type();
  }

  /** The GTIDs up to the end or an error, which is the last element. */
  private static List<String> rest(RawClient consumer) throws IOException {
    List<String> received = new ArrayList<>();
    do {
      received.add(next(consumer));
    } while (received.getLast().matches("#.*|other .*"));
    received.removeIf(each -> each.startsWith("other"));
    return received;
  }

  private List<String> dump(ByteBuf command) throws IOException {
    try (RawClient consumer = request(command, CHECKSUMS)) {
      return rest(consumer);
    }
  }

  private String source() {
    return server.engine.binlog().files().getLast().source().toString();
  }

  /** Transactions 1 to 3 in the first file, 4 to 6 in the third. */
  private void writeThreeFiles() throws SQLException {
    for (int id = 1; id <= 6; id++) {
      sql.run("INSERT INTO t VALUES (" + id + ", '')");
      if (id == 3) {
        sql.run("FLUSH BINARY LOGS", "FLUSH LOGS");
      }
    }
    assertThat(sql.row("SHOW BINARY LOG STATUS"))
        .startsWith("binlog.000003")
        .endsWith(source() + ":1-6");
  }

  @Test
  void aConsumerGetsExactlyTheTransactionsThatItLacks() throws Exception {
    writeThreeFiles();
    for (int has = 0; has < 1 << 6; has++) {
      StringBuilder executed = new StringBuilder(new UUID(1, 1) + ":tag:1-9," + source());
      List<String> expected = new ArrayList<>();
      for (int number = 1; number <= 6; number++) {
        if ((has & 1 << (number - 1)) != 0) {
          executed.append(':').append(number);
        } else {
          expected.add("#" + number);
        }
      }
      expected.add("end");
      assertThat(dump(byGtid(executed.toString(), NON_BLOCKING)))
          .as("%s", executed)
          .isEqualTo(expected);
    }
    String second =
        sql.rows("SHOW BINLOG EVENTS").stream()
            .filter(row -> row.endsWith(":2'"))
            .findAny()
            .orElseThrow();
    assertThat(
            dump(
                byPosition("binlog.000001", Long.parseLong(second.split(" ", 3)[1]), NON_BLOCKING)))
        .containsExactly("#2", "#3", "#4", "#5", "#6", "end");
  }

  @Test
  void requestsThatCannotBeServedNameTheCause() throws Exception {
    writeThreeFiles();
    assertThat(dump(byPosition("binlog.000009", 4, 0)))
        .containsExactly("1236 Could not find first log file name in binary log index file");
    assertThat(dump(byPosition("binlog.000001", 3, 0)).getLast())
        .startsWith("1236")
        .endsWith("< 4");
    assertThat(dump(byPosition("binlog.000001", 0xffffffffL, 0)).getLast()).endsWith("> file size");
    assertThat(dump(byPosition("binlog.000001", 200, 0)))
        .containsExactly("1236 no valid event begins at position 200 of binlog.000001");
    assertThat(dump(byGtid(source() + ":1-8", 0)).getLast())
        .startsWith("1236 Replica has more GTIDs")
        .endsWith(":7-8");
    try (RawClient consumer = request(byGtid("", 0), "DO 1")) {
      assertThat(next(consumer)).startsWith("1236").contains("checksum");
    }
    assertThat(sql.error("PURGE BINARY LOGS TO 'binlog.000004'")).isEqualTo(1373);
    assertThat(sql.error("SHOW BINLOG EVENTS FROM 5")).isEqualTo(1220);
    sql.run("PURGE BINARY LOGS BEFORE NOW() - INTERVAL 1 DAY");
    assertThat(sql.rows("SHOW BINARY LOGS")).hasSize(3);
    sql.run("PURGE BINARY LOGS TO 'binlog.000002'");
    assertThat(sql.row("SELECT @@gtid_purged")).isEqualTo(source() + ":1-3");
    assertThat(dump(byGtid(source() + ":1", 0)).getLast())
        .startsWith("1236 Cannot replicate")
        .endsWith(":2-3");
    server.engine.binlog().turnOff();
    assertThat(dump(byGtid("", 0)).getLast()).startsWith("1236 Binary log is not open");
  }

  @Test
  void truncatedRequestsAreRefusedAndTheConnectionContinues() throws Exception {
    try (RawClient client = RawClient.connect(server.port())) {
      ByteBuf complete = byGtid(source() + ":1", 0);
      for (int length = 1; length < complete.readableBytes(); length++) {
        assertThat(client.call(complete.copy(0, length)).error()).isEqualTo(1835);
      }
      assertThat(client.call(complete.setLongLE(23, 1L << 40)).error()).isEqualTo(1773);
      assertThat(client.call(RawClient.command(0x15).writeIntLE(7).writeByte(200)).error())
          .isEqualTo(1835);
    }
  }

  @Test
  void readingAndBypassingTheLogNeedPrivileges() throws Exception {
    sql.run("CREATE USER plain", "GRANT ALL ON test.* TO plain");
    try (RawClient plain = RawClient.connect(server.port(), "plain", "test")) {
      assertThat(plain.call(byGtid("", 0)).error()).isEqualTo(1227);
      assertThat(plain.call(byPosition("", 4, 0)).error()).isEqualTo(1227);
      assertThat(plain.query("SET sql_log_bin = 0").error()).isEqualTo(1227);
    }
    assertThat(sql.error("DELETE FROM mysql.user WHERE user = 'plain'")).isEqualTo(1598);
    sql.run(
        "SET sql_log_bin = 0", "INSERT INTO t VALUES (1, '')", "CREATE TABLE u (a INT)", "BEGIN");
    assertThat(sql.error("SET sql_log_bin = 1")).isEqualTo(1694);
    assertThat(sql.row("SELECT @@gtid_executed")).endsWith(":1-2");
  }

  @Test
  void sessionThatAsksForStatementsCanChangeOnlyUnloggedRows() throws Exception {
    sql.run("SET binlog_format = STATEMENT", "CREATE TEMPORARY TABLE scratch SELECT 1");
    assertThat(sql.error("INSERT INTO t VALUES (1, '')")).isEqualTo(1665);
    assertThat(sql.error("SET GLOBAL binlog_format = MIXED")).isEqualTo(1235);
    sql.run("SET sql_log_bin = 0", "INSERT INTO t VALUES (1, '')");
    sql.run("SET sql_log_bin = 1, binlog_format = MIXED", "INSERT INTO t VALUES (2, '')");
    assertThat(sql.row("SELECT @@gtid_executed")).endsWith(":1");
  }

  @Test
  void anIdleConsumerGetsHeartbeatsUntilItsFileIsReset() throws Exception {
    try (RawClient consumer =
        request(byGtid("", 0), CHECKSUMS + ", @source_heartbeat_period = 1000000")) {
      assertThat(List.of(next(consumer), next(consumer), next(consumer), next(consumer)))
          .containsExactly("other 4", "other 15", "other 35", "other " + BinlogEvent.HEARTBEAT);
      sql.await("SELECT 1 FROM information_schema.processlist WHERE command = 'Binlog Dump GTID'");
      sql.run("RESET BINARY LOGS AND GTIDS", "INSERT INTO t VALUES (1, '')");
      assertThat(rest(consumer))
          .singleElement()
          .asString()
          .startsWith("1236 binlog.000001 was purged");
    }
    assertThat(sql.row("SELECT @@gtid_executed")).isEqualTo(source() + ":1");
  }

  @Test
  void aConsumerThatDisconnectsWhileIdleEndsItsSession() throws Exception {
    try (RawClient consumer = request(byGtid("", 0), CHECKSUMS)) {
      assertThat(next(consumer)).isEqualTo("other 4");
    }
    sql.await("SELECT 1 FROM information_schema.processlist HAVING COUNT(*) = 1");
  }

  @Test
  void aSlowConsumerDelaysNeitherCommitsNorExpiry() throws Exception {
    try (RawClient consumer = request(byGtid("", 0), CHECKSUMS)) {
      sql.run("INSERT INTO t VALUES (0, REPEAT('x', 17000000))");
      assertThat(List.of(next(consumer), next(consumer), next(consumer), next(consumer)))
          .endsWith("#1");
      // The row, which takes two packets, is larger than the buffers of the connection.
      sql.run(
          "FLUSH LOGS",
          "INSERT INTO t VALUES (1, '')",
          "FLUSH LOGS",
          "INSERT INTO t VALUES (2, '')");
      sql.run("SET GLOBAL polarj_binlog_size_max = 1048576");
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> !sql.row("SHOW BINARY LOGS").startsWith("binlog.000001"));
      sql.run("PURGE BINARY LOGS TO 'binlog.000003'");
      assertThat(rest(consumer))
          .singleElement()
          .asString()
          .startsWith("1236 binlog.000001 was purged");
    }
  }

  @Test
  void aConsistentSnapshotHasItsOwnPosition() throws Exception {
    sql.run("INSERT INTO t VALUES (1, '')");
    String before = sql.row("SHOW BINARY LOG STATUS");
    sql.run("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    try (SqlClient other = new SqlClient(server.port(), "root")) {
      other.run("INSERT INTO t VALUES (2, '')", "FLUSH LOGS");
    }
    assertThat(sql.row("SHOW BINARY LOG STATUS")).isEqualTo(before);
    sql.run("COMMIT");
    assertThat(sql.row("SELECT @@gtid_executed")).endsWith(":1-2");
  }

  private List<String> logged(String... statements) throws SQLException {
    sql.run("RESET MASTER");
    sql.run(statements);
    return sql.rows("SHOW BINLOG EVENTS").stream()
        .map(row -> row.split(" ", 6))
        .filter(
            row -> row[2].endsWith("_rows") || (row[2].equals("Query") && !row[5].equals("BEGIN")))
        .map(row ->
            row[2].equals("Query")
                ? row[5].replace("use `test`; ", "").replaceAll("\\$A\\$005\\$.{63}", "HASH")
                : row[2])
        .toList();
  }

  @Test
  void ddlIsWrittenSoThatMysqlCanRepeatIt() throws Exception {
    assertThat(
            logged(
                "CREATE TABLE a (engine INT, algorithm INT) ENGINE MyISAM",
                "ALTER TABLE a CHANGE algorithm copy INT, ALGORITHM = INPLACE, LOCK NONE",
                "ALTER TABLE a DROP engine, CHANGE copy engine TEXT, ENGINE = 'XENGINE'",
                "CREATE TABLE IF NOT EXISTS a (x INT)",
                "PREPARE s FROM 'CREATE VIEW v AS SELECT 1'",
                "EXECUTE s",
                "CREATE DEFINER = CURRENT_USER() PROCEDURE p() TRUNCATE a",
                "CALL p"))
        .containsExactly(
            "CREATE TABLE a (engine INT, algorithm INT) ENGINE InnoDB",
            "ALTER TABLE a CHANGE algorithm copy INT, ALGORITHM = DEFAULT, LOCK DEFAULT",
            "ALTER TABLE a DROP engine, CHANGE copy engine TEXT, ENGINE = InnoDB",
            "CREATE DEFINER=`root`@`localhost` VIEW v AS SELECT 1",
            "CREATE DEFINER = `root`@`localhost` PROCEDURE p() TRUNCATE a",
            "TRUNCATE a");
    assertThat(sql.error("ALTER TABLE t ADD u CHAR(36) DEFAULT (UUID())")).isEqualTo(1674);
  }

  @Test
  void temporaryTablesStayOutAndQueriesBecomeRows() throws Exception {
    String definition =
        " (\n  `n` int DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci";
    assertThat(
            logged(
                "CREATE TEMPORARY TABLE tmp (n INT)",
                "INSERT INTO tmp VALUES (1)",
                "CREATE TABLE a LIKE tmp",
                "CREATE TABLE b ENGINE = XENGINE SELECT * FROM tmp",
                "DROP TABLE IF EXISTS a, tmp, missing, b"))
        .containsExactly(
            "CREATE TABLE `a`" + definition,
            "CREATE TABLE `b`" + definition,
            "Write_rows",
            "DROP TABLE `a` /* generated by server */",
            "DROP TABLE `b` /* generated by server */");
  }

  @Test
  void theScheduleOfAnEventIsLoggedAsEvaluated() throws Exception {
    assertThat(
            logged(
                "SET @day = '2090-01-01'",
                "CREATE EVENT e ON SCHEDULE AT @day + INTERVAL (1) DAY COMMENT 'do' DO DO 1",
                "ALTER EVENT e ON SCHEDULE EVERY 1 HOUR STARTS @day"))
        .containsExactly(
            "CREATE DEFINER=`root`@`localhost` EVENT e ON SCHEDULE AT '2090-01-02 00:00:00' COMMENT 'do' DO DO 1",
            "ALTER DEFINER=`root`@`localhost` EVENT e ON SCHEDULE EVERY 1 HOUR STARTS '2090-01-01 00:00:00'");
  }

  @Test
  void passwordsAreLoggedAsHashes() throws Exception {
    assertThat(
            logged(
                "CREATE USER a IDENTIFIED BY 'secret', b IDENTIFIED WITH mysql_native_password BY 'secret'",
                "SET PASSWORD FOR a = 'other'"))
        .containsExactly(
            "CREATE USER a IDENTIFIED WITH 'caching_sha2_password' AS 'HASH', b IDENTIFIED WITH 'caching_sha2_password' AS 'HASH'",
            "ALTER USER a  IDENTIFIED WITH 'caching_sha2_password' AS 'HASH'");
  }

  @Test
  void anEventThatHasCompletedIsLoggedAsDropped() throws SQLException {
    try (EventScheduler scheduler = new EventScheduler(server.server, Runnable::run)) {
      sql.run("CREATE EVENT e ON SCHEDULE AT NOW() DO SELECT 1");
      scheduler.poll();
    }
    assertThat(sql.rows("SHOW BINLOG EVENTS").getLast()).contains("DROP EVENT").contains("`e`");
  }

  @Test
  void aServerWithoutThisModuleCannotBypassTheLog(@TempDir Path other) throws Exception {
    try (ServerFixture bare = ServerFixture.start(other);
        SqlClient client = new SqlClient(bare.port(), "root")) {
      client.run("CREATE TABLE t (id INT)", "INSERT INTO t VALUES (1)");
      bare.turnOnBinlog();
      assertThat(client.error("INSERT INTO t VALUES (1)")).isEqualTo(1235);
      assertThat(client.error("DROP TABLE t")).isEqualTo(1235);
    }
  }
}
