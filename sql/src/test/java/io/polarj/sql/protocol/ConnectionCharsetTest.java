package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.protocol.packet.PacketReader;
import io.polarj.sql.value.charset.TextCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that do not speak UTF-8, checked by the bytes on the wire. */
class ConnectionCharsetTest {
  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(directory);
  }

  private static RawClient login(Collation collation) throws IOException {
    RawClient client = new RawClient(new Socket(InetAddress.getLoopbackAddress(), server.port));
    client.read();
    client.send(1, RawClient.login(0).setByte(8, collation.id()));
    assertThat(client.reply().error()).isZero();
    return client;
  }

  /** A query with one byte for each character of the text. */
  private static ByteBuf bytes(String sql) {
    return RawClient.command(RawClient.QUERY).writeBytes(sql.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** The only value of a result in hexadecimal. */
  private static String received(RawClient client, String sql) throws IOException {
    client.send(0, bytes(sql));
    assertThat(client.read().getByte(0)).as(sql).isEqualTo((byte) 1);
    client.read();
    client.read();
    byte[] value = new PacketReader(client.read()).readLengthEncodedBytes();
    client.read();
    return HexFormat.of().formatHex(value);
  }

  @Test
  void aCachedPlanDescribesItsColumnsInTheCurrentCharacterSet() throws IOException {
    try (RawClient client = login(Collation.DEFAULT)) {
      for (String results : new String[] {"utf8mb4", "latin1", "utf8mb4", "latin1"}) {
        client.send(0, bytes("SET character_set_results = " + results));
        assertThat(client.reply().error()).isZero();
        client.send(
            0,
            RawClient.command(RawClient.QUERY)
                .writeBytes("SELECT @unset AS `é`".getBytes(StandardCharsets.UTF_8)));
        client.read();
        assertThat(ByteBufUtil.hexDump(client.read()))
            .contains(results.equals("latin1") ? "01e9" : "02c3a9");
        client.read();
        client.read();
        client.read();
      }
    }
  }

  @Test
  void latin1ClientStoresAndFindsAccentedText() throws IOException {
    try (RawClient client = login(Collation.LATIN1_SWEDISH_CI)) {
      client.run("CREATE TABLE drink (name VARCHAR(9), KEY (name))");
      assertThat(client.call(bytes("INSERT INTO drink VALUES ('café')")).error()).isZero();
      assertThat(received(client, "SELECT name FROM drink WHERE name = 'CAFÉ'"))
          .isEqualTo("636166e9");
      client.run("SET character_set_results = NULL");
      assertThat(received(client, "SELECT name FROM drink")).isEqualTo("636166c3a9");
      assertThat(server.engine.diagnostics().check()).isEmpty();
    }
  }

  @Test
  void invalidBytesAreRefusedInValuesAndNames() throws IOException {
    try (RawClient client = login(Collation.DEFAULT)) {
      client.run("CREATE TABLE memo (s VARCHAR(9), j JSON)");
      assertThat(client.call(bytes("INSERT INTO memo (s) VALUES ('café')")).error())
          .isEqualTo(1366);
      assertThat(client.call(bytes("INSERT INTO memo (j) VALUES ('\"é\"')")).error())
          .isEqualTo(1366);
      assertThat(client.call(bytes("CREATE TABLE café (a INT)")).error()).isEqualTo(1300);
      assertThat(client.run("SELECT COUNT(*) FROM memo").values()).containsExactly("0");
    }
  }

  @Test
  void setNamesAppliesToTheRestOfItsPacket() throws IOException {
    try (RawClient client = login(Collation.DEFAULT)) {
      client.run("SET NAMES latin1; SELECT CHAR_LENGTH('é')");
      assertThat(client.reply().values()).containsExactly("2");
    }
  }

  @Test
  void gbkLiteralsEndWhereDriversExpect() throws IOException {
    try (RawClient client = login(Collation.GBK_CHINESE_CI)) {
      assertThat(received(client, "SELECT '\277\\'")).as("0x5C as a second byte").isEqualTo("bf5c");
      assertThat(received(client, "SELECT '\241\\'")).as("an unassigned code").isEqualTo("a15c");
      assertThat(received(client, "SELECT '\\\277\\''"))
          .as("an escaped lead byte")
          .isEqualTo("bf27");
    }
  }

  @Test
  void binaryConnectionPassesBytesThrough() throws IOException {
    try (RawClient client = login(Collation.BINARY)) {
      client.run("CREATE TABLE raw (s CHAR(1) CHARSET latin1 COMMENT 'text')");
      assertThat(client.call(bytes("INSERT INTO raw VALUES ('é')")).error()).isZero();
      assertThat(received(client, "SELECT s FROM raw")).isEqualTo("e9");
      assertThat(client.run("SELECT CONCAT('a' = 'A', CHAR_LENGTH('é'))").values())
          .containsExactly("02");
    }
  }

  @Test
  void everyCodecRestoresArbitraryBytes() {
    byte[] bytes = new byte[50_000];
    new Random(1).nextBytes(bytes);
    for (CharacterSet charset : CharacterSet.values()) {
      TextCodec codec = TextCodec.of(charset);
      assertThat(Arrays.mismatch(codec.encode(codec.decode(bytes)), bytes))
          .as(charset.sqlName())
          .isEqualTo(-1);
    }
  }

  @Test
  void connectorJRoundTripsTextAndBlobs() throws SQLException {
    byte[] blob = new byte[2_000];
    new Random(2).nextBytes(blob);
    for (var sample :
        Map.of("GBK", "数据", "GB18030", "数😀", "Cp1251", "Київ", "SJIS", "表示", "Cp1252", "€é")
            .entrySet()) {
      for (boolean prepared : new boolean[] {false, true}) {
        String options = "characterEncoding=" + sample.getKey() + "&useServerPrepStmts=" + prepared;
        try (Connection connection = DriverManager.getConnection(server.mysqlUrl(options))) {
          connection
              .createStatement()
              .execute(
                  "CREATE TABLE IF NOT EXISTS trip (id INT PRIMARY KEY, s TEXT CHARSET gb18030, b BLOB)");
          PreparedStatement replace = connection.prepareStatement("REPLACE trip VALUES (1, ?, ?)");
          replace.setString(1, sample.getValue());
          replace.setBytes(2, blob);
          replace.execute();
          ResultSet row = connection.prepareStatement("SELECT s, b FROM trip").executeQuery();
          assertThat(row.next()).isTrue();
          assertThat(row.getString(1)).as(options).isEqualTo(sample.getValue());
          assertThat(row.getBytes(2)).as(options).isEqualTo(blob);
        }
      }
    }
  }

  @Test
  void parametersYieldToTheCollationOfAColumn() throws IOException {
    try (RawClient client = login(Collation.DEFAULT)) {
      client.run("CREATE TABLE label (s VARCHAR(9) COLLATE utf8mb4_unicode_ci) SELECT 'a' AS s");
      client.run(
          "PREPARE q FROM 'SELECT s FROM label WHERE s = ? OR s LIKE CONCAT(?) OR s IN (?, ?)'");
      client.run("SET @text = 'A '");
      assertThat(client.run("EXECUTE q USING @text, @none, @none, @none").values())
          .containsExactly("a");
    }
  }
}
