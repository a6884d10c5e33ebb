package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.polarj.sql.protocol.auth.AuthPlugin;
import io.polarj.sql.protocol.packet.Capabilities;
import io.polarj.sql.protocol.reply.FieldType;
import io.polarj.sql.protocol.reply.ReplyWriter;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Protocol behavior that drivers rely on, checked packet by packet. */
class WireProtocolTest {
  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;
  @AutoClose private RawClient client;

  @BeforeEach
  void connect() throws IOException {
    client = RawClient.connect(server.port);
  }

  @BeforeAll
  static void start() throws Exception {
    server =
        ServerFixture.start(
            Files.createDirectory(directory.resolve("data")),
            AuthPlugin.NATIVE,
            SelfSigned.context(directory));
    server.services.globals().define("max_allowed_packet", 1L << 20);
  }

  @Test
  void statusFlagFollowsNoBackslashEscapes() throws IOException {
    assertThat(client.run("SET sql_mode = 'NO_BACKSLASH_ESCAPES'").status()).isEqualTo(0x202);
    assertThat(client.run("SELECT 1").status()).isEqualTo(0x202);
    assertThat(client.run("SET sql_mode = DEFAULT").status()).isEqualTo(0x002);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT 'first'; SELECT GET_LOCK('gate', 600)", "CALL gated()"})
  void aResultIsSentBeforeTheNextStatementRuns(String command) throws IOException {
    client.run(
        "CREATE PROCEDURE IF NOT EXISTS gated() BEGIN SELECT 'first'; SELECT GET_LOCK('gate', 600); END");
    try (RawClient holder = RawClient.connect(server.port)) {
      holder.run("DO GET_LOCK('gate', 600)");
      assertThat(client.run(command).values()).containsExactly("first");
    }
    assertThat(client.reply().values()).containsExactly("1");
  }

  @Test
  void anUnknownServerOptionIsRefusedAndChangesNothing() throws IOException {
    assertThat(client.call(RawClient.command(0x1b).writeShortLE(2)).error()).isEqualTo(1047);
    assertThat(client.run("DO 1; DO 2").status() & ReplyWriter.MORE_RESULTS).isNotZero();
  }

  @Test
  void statusFlagReportsATableScan() throws IOException {
    client.run("CREATE TABLE scanned (id INT PRIMARY KEY, k INT, v INT, KEY (k))");
    client.run("INSERT INTO scanned VALUES (1, 1, 1), (2, 2, 2), (3, 3, 3)");
    for (String scan :
        List.of(
            "SELECT * FROM scanned",
            "SELECT * FROM scanned ORDER BY v DESC LIMIT 1",
            "SELECT * FROM scanned a JOIN scanned b ON a.v = b.v WHERE a.id = 1",
            "UPDATE scanned SET v = 0 WHERE v = 9",
            "DELETE FROM scanned WHERE v = 9",
            "DO (SELECT MAX(v) FROM scanned)")) {
      assertThat(client.run(scan).status()).as(scan).isEqualTo(0x22);
    }
    for (String keyed :
        List.of(
            "SELECT 1",
            "SELECT COUNT(*), MAX(id) FROM scanned",
            "SELECT k FROM scanned",
            "SELECT * FROM scanned ORDER BY id LIMIT 1",
            "SELECT * FROM scanned WHERE id > 1")) {
      assertThat(client.run(keyed).status()).as(keyed).isEqualTo(0x02);
    }
  }

  @Test
  void aKilledConnectionGetsNoReply() throws IOException {
    String id = client.run("SELECT CONNECTION_ID()").values().getFirst();
    String sleeping =
        "SELECT ID FROM information_schema.PROCESSLIST WHERE INFO LIKE 'SELECT SLEEP%' AND ID = "
            + id;
    client.send(0, RawClient.command(0x03).writeBytes("SELECT SLEEP(600)".getBytes(UTF_8)));
    try (RawClient killer = RawClient.connect(server.port)) {
      await().atMost(Duration.ofMinutes(2)).until(() -> !killer.run(sleeping).values().isEmpty());
      killer.run("KILL " + id);
    }
    assertThatThrownBy(client::read).isInstanceOf(IOException.class);
  }

  @Test
  void statusFlagReportsASlowQuery() throws IOException {
    client.run("SET long_query_time = 0");
    assertThat(client.run("SELECT 1").status()).isEqualTo(0x802);
    client.run("SET long_query_time = 3600");
    assertThat(client.run("SELECT 1").status()).isEqualTo(0x002);
  }

  @Test
  void preparedStatementsAreListedWithoutPasswordsAndOnlyToTheirUser() throws IOException {
    String list =
        "SELECT CONCAT_WS(' ', STATEMENT_ID, STATEMENT_NAME, SQL_TEXT)"
            + " FROM performance_schema.prepared_statements_instances WHERE OWNER_THREAD_ID = "
            + client.run("SELECT CONNECTION_ID()").values().getFirst();
    int id = client.prepare("SELECT ?");
    client.run("PREPARE named FROM 'CREATE USER u IDENTIFIED BY ''hidden'' ACCOUNT LOCK'");
    assertThat(client.run(list).values())
        .containsExactlyInAnyOrder(
            id + " SELECT ?", "0 named CREATE USER u IDENTIFIED BY <secret>");

    client.run("CREATE USER onlooker");
    client.run("GRANT SELECT ON performance_schema.* TO onlooker");
    try (RawClient other = RawClient.connect(server.port, "onlooker", "")) {
      assertThat(other.run(list).values()).isEmpty();
    }

    client.send(0, RawClient.command(0x19).writeIntLE(id));
    client.run("DEALLOCATE PREPARE named");
    assertThat(client.run(list).values()).isEmpty();
  }

  @Test
  void driverEscapesBoundStringsUnderNoBackslashEscapes() throws SQLException {
    try (var connection =
            DriverManager.getConnection(server.mariadbUrl("useServerPrepStmts=false"));
        var set = connection.createStatement();
        var select = connection.prepareStatement("SELECT ?")) {
      set.execute("SET sql_mode = 'NO_BACKSLASH_ESCAPES'");
      select.setString(1, "O'Brien\\");
      try (ResultSet rows = select.executeQuery()) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getString(1)).isEqualTo("O'Brien\\");
      }
    }
  }

  @Test
  void sqlModeAppliesToTheRestOfAMultiStatementQuery() throws IOException {
    client.run("SET sql_mode = 'NO_BACKSLASH_ESCAPES'; SELECT 'a\\'; SELECT 'b'");
    assertThat(client.reply().values()).containsExactly("a\\");
    assertThat(client.reply().values()).containsExactly("b");
  }

  @Test
  void invalidLongDataFailsAtExecuteAndStoresNothing() throws IOException {
    client.run("CREATE TABLE pieces (b LONGBLOB)");
    int insert = client.prepare("INSERT INTO pieces VALUES (?)");
    assertThat(executeWithLongData(insert, 0, 300_000, 300_000, 300_000, 300_000, 5))
        .isEqualTo(1105);
    assertThat(executeWithLongData(insert, 0, 5, 2_000_000)).isEqualTo(1105);
    assertThat(executeWithLongData(insert, 1, 5)).isEqualTo(1210);
    assertThat(executeWithLongData(insert, 0, 3, 4)).isZero();
    assertThat(client.run("SELECT LENGTH(b) FROM pieces").values()).containsExactly("7");
  }

  private int executeWithLongData(int id, int parameter, int... pieces) throws IOException {
    for (int bytes : pieces) {
      client.send(
          0,
          RawClient.command(RawClient.LONG_DATA)
              .writeIntLE(id)
              .writeShortLE(parameter)
              .writeZero(bytes));
    }
    ByteBuf execute =
        RawClient.command(RawClient.EXECUTE).writeIntLE(id).writeByte(0).writeIntLE(1);
    return client.call(execute.writeByte(0).writeByte(1).writeShortLE(FieldType.BLOB)).error();
  }

  @Test
  void placeholdersAreLimitedTo65535() throws IOException {
    String sql = "SELECT 1 IN (?" + ",?".repeat(65_534);
    assertThat(client.prepare(sql + ")")).isPositive();
    assertThat(
            client
                .call(
                    RawClient.command(RawClient.PREPARE).writeBytes((sql + ",?)").getBytes(UTF_8)))
                .error())
        .isEqualTo(1390);
  }

  @Test
  void queryOfOnlyCommentsGetsOk() throws IOException {
    for (String sql :
        List.of(
            "-- a; remark",
            "--",
            "# remark\n",
            "/* remark */;",
            "/*!99999 DROP TABLE t */",
            "/*M!999999\\- sandbox */")) {
      assertThat(client.query(sql).error()).as(sql).isZero();
    }
    assertThat(client.query(" ").error()).isEqualTo(1065);
    assertThat(client.query("SELECT 1 /* unterminated").error()).isEqualTo(1064);
  }

  @Test
  void sslRequestAndClientHelloMayArriveTogether() throws Exception {
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
    Socket socket =
        new PrefixingSocket(RawClient.frame(1, RawClient.login(Capabilities.SSL).slice(0, 32)));
    try (RawClient plain = new RawClient(socket)) {
      plain.read();
      RawClient encrypted =
          new RawClient(
              tls.getSocketFactory().createSocket(socket, "localhost", server.port, true));
      encrypted.send(2, RawClient.login(Capabilities.SSL));
      assertThat(encrypted.reply().error()).isZero();
      assertThat(encrypted.run("SELECT 7").values()).containsExactly("7");
    }
  }

  /** Sends a prefix in the same TCP write as the first data. */
  private static final class PrefixingSocket extends Socket {
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

    PrefixingSocket(byte[] prefix) throws IOException {
      super(InetAddress.getLoopbackAddress(), server.port);
      pending.writeBytes(prefix);
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
      return new FilterOutputStream(super.getOutputStream()) {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          pending.write(bytes, offset, length);
          pending.writeTo(out);
          pending.reset();
        }
      };
    }
  }

  @Test
  void stalledPacketEndsTheConnectionAfterNetReadTimeout() throws IOException {
    client.run("SET net_read_timeout = 1");
    client.write(new byte[] {9, 0, 0, 0, RawClient.QUERY});
    assertThatThrownBy(client::read).isInstanceOf(EOFException.class);
  }

  @Test
  void releaseClosesTheConnectionAfterTheCommit() throws IOException {
    client.run("CREATE TABLE released (n INT)");
    client.run("SET completion_type = 'RELEASE', autocommit = 0");
    client.run("ROLLBACK NO RELEASE");
    client.run("INSERT INTO released VALUES (1)");
    client.run("COMMIT");
    assertThatThrownBy(client::read).isInstanceOf(EOFException.class);
    try (RawClient other = RawClient.connect(server.port)) {
      assertThat(other.run("SELECT n FROM released").values()).containsExactly("1");
    }
  }

  @Test
  void maxConnectionsTakesEffectAtOnce() throws IOException {
    client.run("SET GLOBAL max_connections = 1");
    try (RawClient _ = RawClient.connect(server.port); // Takes the administrator's slot.
        RawClient refused =
            new RawClient(new Socket(InetAddress.getLoopbackAddress(), server.port))) {
      refused.read();
      refused.send(1, RawClient.login(0));
      assertThat(refused.reply().error()).isEqualTo(1040);
    } finally {
      client.run("SET GLOBAL max_connections = DEFAULT");
    }
  }

  @Test
  void prepareAboveTheLimitIsCountedNeitherAsPreparedNorAsClosed() throws IOException {
    client.run("SET GLOBAL max_prepared_stmt_count = 0");
    try {
      assertThat(client.call(RawClient.command(RawClient.PREPARE).writeByte('x')).error())
          .isEqualTo(1461);
      client.send(0, RawClient.command(0x19).writeIntLE(0)); // Connector/J's COM_STMT_CLOSE
      assertThat(
              client
                  .run(
                      "SELECT variable_value FROM performance_schema.session_status"
                          + " WHERE variable_name IN ('Com_stmt_close', 'Com_stmt_prepare') ORDER BY variable_name")
                  .values())
          .containsExactly("0", "0");
    } finally {
      client.run("SET GLOBAL max_prepared_stmt_count = DEFAULT");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anIdleClientIsToldWhyItIsDisconnected(boolean compressed) throws IOException {
    try (RawClient idle = RawClient.connect(server.port, "root", "test", compressed)) {
      idle.run("SET wait_timeout = 1");
      assertThat(idle.reply().error()).isEqualTo(4031);
    }
  }

  @Test
  void syntaxErrorIgnoresTheWhiteSpaceAroundTheStatement() throws IOException {
    assertThat(client.query("\nINSERT INTO t VALUES\n").message()).endsWith("near '' at line 1");
    client.send(0, RawClient.command(0x1b).writeShortLE(1)); // COM_SET_OPTION: single statements
    client.read();
    assertThat(client.query("DO 1;\n DO 2 ").message()).endsWith("near 'DO 2' at line 2");
  }

  @Test
  void pingRestartsTheIdleTimeInTheProcessList() throws IOException {
    try (RawClient idle = RawClient.connect(server.port)) {
      String time =
          "SELECT time FROM information_schema.processlist WHERE id = "
              + idle.run("SELECT CONNECTION_ID()").values().getFirst();
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> !client.run(time).values().contains("0"));

      // Without a restart, the time could never return to zero.
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() ->
              idle.call(RawClient.command(0x0e)).error() == 0 // COM_PING
                  && client.run(time).values().contains("0"));
    }
  }

  @Test
  void setGlobalValidatesAndChangesNothingOnFailure() throws IOException {
    String valid = "SET GLOBAL wait_timeout = 77, ";
    assertThat(client.query(valid + "time_zone = 'Nowhere'").error()).isEqualTo(1298);
    assertThat(client.query(valid + "partial_revokes = ON").error()).isEqualTo(1235);
    assertThat(client.query(valid + "xa_detach_on_prepare = 0").error()).isEqualTo(1235);
    assertThat(client.query(valid + "sql_mode = 'PAD_CHAR_TO_FULL_LENGTH'").error())
        .isEqualTo(1235);
    assertThat(client.run("SELECT @@global.wait_timeout").values()).containsExactly("28800");
  }

  /** JDBC drivers rewrite these escapes and insist on UTF-8, so the corpus cannot test them. */
  @Test
  void odbcLiteralsAndLatin1TextReachTheServer() throws IOException {
    assertThat(
            client
                .run("SELECT {t '1:02:03'} + 0 WHERE {d '2020-1-2'} = {ts '2020-01-02 00:00:00'}")
                .values())
        .containsExactly("10203");
    client.run("SET NAMES latin1");
    assertThat(client.run("SELECT CHAR_LENGTH('é') AS n").values()).containsExactly("2");
  }
}
