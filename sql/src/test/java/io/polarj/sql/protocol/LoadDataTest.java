package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.polarj.sql.protocol.packet.Capabilities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How LOAD DATA gets its file. The corpus covers formats and conversions. */
class LoadDataTest {
  private static final String LOAD =
      "LOAD DATA LOCAL INFILE 'f' REPLACE INTO TABLE t FIELDS TERMINATED BY '::' ENCLOSED BY '\"' LINES TERMINATED BY '\\r\\n'";
  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(Files.createDirectory(directory.resolve("data")));
  }

  @AutoClose private RawClient root;

  @BeforeEach
  void createTable() throws IOException {
    root = RawClient.connect(server.port);
    root.run("DROP TABLE IF EXISTS t");
    root.run("CREATE TABLE t (id INT PRIMARY KEY, s TEXT)");
  }

  private static RawClient uploader() throws IOException {
    RawClient client = new RawClient(new Socket(InetAddress.getLoopbackAddress(), server.port));
    client.read();
    client.send(1, RawClient.login(Capabilities.LOCAL_FILES));
    client.reply();
    return client;
  }

  /** Sends one byte per packet, without the packet that ends the file. */
  private static void begin(RawClient client, String content) throws IOException {
    begin(client, LOAD, content);
  }

  private static void begin(RawClient client, String sql, String content) throws IOException {
    client.send(0, RawClient.command(RawClient.QUERY).writeBytes(sql.getBytes(UTF_8)));
    assertThat(ByteBufUtil.hexDump(client.read())).isEqualTo("fb66");
    int sequence = 2;
    for (byte value : content.getBytes(UTF_8)) {
      client.send(sequence++, Unpooled.buffer().writeByte(value));
    }
  }

  private static RawClient.Reply load(RawClient client, String content) throws IOException {
    begin(client, content);
    return client.call(Unpooled.buffer());
  }

  /** Sends one byte per packet, and returns the statement's error and its warnings. */
  private static String diagnostics(String clauses, String content) throws IOException {
    try (RawClient client = uploader()) {
      String sql = "LOAD DATA LOCAL INFILE 'f' REPLACE INTO TABLE t FIELDS TERMINATED BY ',' ";
      begin(client, sql + clauses, content);
      String error = client.call(Unpooled.buffer()).message();
      client.run("GET DIAGNOSTICS CONDITION 1 @first = MESSAGE_TEXT");
      return error + client.run("SELECT COALESCE(@first, '')").values().getFirst();
    }
  }

  @Test
  void lineEndsThatContradictTheStatementAreNamed() throws IOException {
    Map<String, String> ends = Map.of("LF", "\n", "CRLF", "\r\n", "CR", "\r");
    for (String inFile : ends.keySet()) {
      String end = ends.get(inFile);
      String remedy = "'" + end.replace("\r", "\\r").replace("\n", "\\n") + "'";
      for (String stated : ends.keySet()) {
        for (String content : List.of("id,s;1,a;2,b;", "id,s;1,\"a\";2,\"b\"")) {
          String clauses =
              "ENCLOSED BY '\"' LINES TERMINATED BY '" + ends.get(stated) + "' IGNORE 1 LINES";
          String reported = diagnostics(clauses, content.replace(";", end));
          if (stated.equals(inFile)) {
            assertThat(reported).doesNotContain("end");
          } else {
            assertThat(reported)
                .contains("end with %s, but the statement expects %s.".formatted(inFile, stated))
                .contains("LINES TERMINATED BY " + remedy);
          }
        }
      }
    }
  }

  @Test
  void mixedLineEndsAreNamedButLineEndsWithinValuesAreNot() throws IOException {
    assertThat(diagnostics("", "1,a\n2,b\r\n")).contains("Row 2 ends with CRLF");
    assertThat(diagnostics("ENCLOSED BY '\"'", "1,a\n2,\"b\"\r\n"))
        .contains("Row 2 ends with CRLF");
    assertThat(diagnostics("ENCLOSED BY '\"'", "1,\"a\r\nb\r\"\n2,b\\r\n3,c\rd\n"))
        .doesNotContain("end");
    assertThat(diagnostics("LINES TERMINATED BY '\\r\\n'", "1,a\nb\r\n")).doesNotContain("end");
  }

  @Test
  void delimitersAndCharactersMaySpanPackets() throws IOException {
    try (RawClient client = uploader()) {
      assertThat(load(client, "1::\"€\"\"\r\n\"\r\n2::a:\\tb\r\n").error()).isZero();
    }
    assertThat(root.run("SELECT s FROM t ORDER BY id").values())
        .containsExactly("€\"\r\n", "a:\tb");
  }

  @Test
  void rowsAreStoredAsTheyArriveAndRolledBackIfTheClientDisconnects() throws IOException {
    root.run("SET SESSION TRANSACTION ISOLATION LEVEL READ UNCOMMITTED");
    try (RawClient client = uploader()) {
      begin(client, "1::a\r\n2::");
      while (root.run("SELECT id FROM t").values().isEmpty()) {
        assertThat(
                root.run("SELECT id FROM information_schema.processlist WHERE info LIKE 'LOAD%'")
                    .values())
            .isNotEmpty();
      }
    }
    assertThat(root.run("SELECT id FROM t FOR UPDATE").values()).isEmpty();
  }

  @Test
  void errorNamesRowAndColumnAndKeepsTheConnection() throws IOException {
    try (RawClient client = uploader()) {
      assertThat(load(client, "1::a\r\nx::b\r\n3::c\r\n").message())
          .contains("column 'id' at row 2");
      assertThat(client.run("SELECT id FROM t").values()).isEmpty();
    }
    root.run("SET GLOBAL max_allowed_packet = 1024");
    try (RawClient client = uploader()) {
      assertThat(load(client, "1::\"" + "x".repeat(2000)).message())
          .contains("column 's' at row 1", "max_allowed_packet");
    } finally {
      root.run("SET GLOBAL max_allowed_packet = DEFAULT");
    }
  }

  @Test
  void bothSidesMustAllowLocalFiles() throws IOException {
    assertThat(root.query(LOAD).error()).isEqualTo(3948);
    root.run("SET GLOBAL local_infile = OFF");
    try (RawClient client = uploader()) {
      assertThat(client.query(LOAD).error()).isEqualTo(3948);
    } finally {
      root.run("SET GLOBAL local_infile = ON");
    }
  }

  @Test
  void bothDriversSendAFile() throws IOException, SQLException {
    Path file =
        Files.write(
            directory.resolve("rows"),
            IntStream.range(0, 5000).mapToObj(i -> i + "\t" + "x".repeat(50)).toList());
    for (String url :
        List.of(server.mariadbUrl(""), server.mysqlUrl("allowLoadLocalInfile=true"))) {
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        statement.execute("TRUNCATE t");
        assertThat(statement.executeUpdate("LOAD DATA LOCAL INFILE '" + file + "' INTO TABLE t"))
            .isEqualTo(5000);
        assertThat(root.run("SELECT SUM(LENGTH(s)) FROM t").values()).containsExactly("250000");
      }
    }
  }

  @Test
  void serverFilesAreConfinedToTheirDirectory() throws IOException {
    Path allowed = Files.createDirectory(directory.resolve("import"));
    Path inside = Files.writeString(allowed.resolve("rows"), "1\ta\n");
    Path outside = Files.writeString(directory.resolve("import-other"), "2\tb\n");
    Files.createSymbolicLink(allowed.resolve("link"), outside);
    assertThat(serverLoad(inside)).isEqualTo(1290);
    server.services.globals().define("secure_file_priv", allowed.toString());
    for (String name : List.of(outside.toString(), "../import-other", "../absent", "link")) {
      assertThat(serverLoad(name)).as(name).isEqualTo(1290);
    }
    assertThat(serverLoad("absent")).isEqualTo(29);
    assertThat(serverLoad(allowed)).isEqualTo(29);
    assertThat(serverLoad(inside)).isZero();
    assertThat(serverLoad("rows")).isEqualTo(1062);
    assertThat(root.run("SELECT s FROM t").values()).containsExactly("a");
  }

  private int serverLoad(Object file) throws IOException {
    return root.query("LOAD DATA INFILE '" + file + "' INTO TABLE t").error();
  }
}
