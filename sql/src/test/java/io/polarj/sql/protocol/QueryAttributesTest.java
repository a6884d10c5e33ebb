package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.mysql.cj.jdbc.JdbcStatement;
import io.netty.buffer.ByteBuf;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.protocol.packet.Capabilities;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The attributes that clients send with a statement. The texts are those of MySQL 8.4. */
@NullMarked
class QueryAttributesTest {
  private static final List<Map.Entry<Object, String>> VALUES =
      List.of(
          Map.entry("två", "två"),
          Map.entry((byte) -1, "-1"),
          Map.entry((short) 300, "300"),
          Map.entry(Long.MIN_VALUE, "-9223372036854775808"),
          Map.entry(1.1f, "1.100000023841858"),
          Map.entry(1e20, "1e20"),
          Map.entry(new BigDecimal("1.5"), "1.5"),
          Map.entry(LocalDate.of(2024, 2, 29), "2024-02-29"),
          Map.entry(Duration.ofMinutes(-1501), "-25:01:00.000000"),
          Map.entry(LocalDateTime.of(2024, 2, 29, 1, 2, 3), "2024-02-29 01:02:03.000000"),
          Map.entry(
              OffsetDateTime.parse("2024-02-29T01:02:03.5-03:30"),
              "2024-02-29 01:02:03.500000-3:30"));

  @AutoClose private static ServerFixture server;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory);
  }

  private static @Nullable String value(PreparedStatement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery()) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachAttributeIsFoundAfterThoseOfOtherTypes(boolean binary) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(server.mysqlUrl("useServerPrepStmts=" + binary));
        PreparedStatement read =
            connection.prepareStatement("SELECT mysql_query_attribute_string(?)")) {
      JdbcStatement attributes = read.unwrap(JdbcStatement.class);
      attributes.setAttribute("nothing", null);
      for (int i = 0; i < VALUES.size(); i++) {
        attributes.setAttribute("a" + i, VALUES.get(i).getKey());
      }
      for (int i = 0; i < VALUES.size(); i++) {
        read.setString(1, "A" + i);
        assertThat(value(read)).isEqualTo(VALUES.get(i).getValue());
      }
      read.setString(1, "nothing");
      assertThat(value(read)).isNull();
      read.setString(1, "a0");
      attributes.clearAttributes();
      assertThat(value(read)).isNull();
    }
  }

  @Test
  void statementWithoutPlaceholdersHasAttributesFromFormatLevel06(@TempDir Path directory)
      throws Exception {
    try (ServerFixture older = ServerFixture.start(directory, FormatLevel.V0_5)) {
      assertThat(traceOn(older)).isNull();
      older.engine.raiseFormatLevel(FormatLevel.V0_6);
      assertThat(traceOn(older)).isEqualTo("7");
    }
  }

  private static @Nullable String traceOn(ServerFixture node) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(node.mysqlUrl("useServerPrepStmts=true"));
        PreparedStatement read =
            connection.prepareStatement("SELECT mysql_query_attribute_string('trace')")) {
      read.unwrap(JdbcStatement.class).setAttribute("trace", 7);
      return value(read);
    }
  }

  @Test
  void truncatedAttributesAreRefusedAndTheConnectionContinues() throws IOException {
    byte[] block = {1, 1, 0, 1, (byte) 0xfe, 0, 1, 'a', 2, 'x', 'y'};
    try (RawClient client =
        RawClient.connect(server.port, "root", "test", Capabilities.QUERY_ATTRIBUTES)) {
      for (int length = 0; length < block.length; length++) {
        ByteBuf truncated = RawClient.command(RawClient.QUERY).writeBytes(block, 0, length);
        assertThat(client.call(truncated).error()).as("%d bytes", length).isEqualTo(1835);
      }
      ByteBuf complete =
          RawClient.command(RawClient.QUERY)
              .writeBytes(block)
              .writeBytes("DO 1; SELECT mysql_query_attribute_string('a')".getBytes(UTF_8));
      assertThat(client.call(complete).error()).isZero();
      assertThat(client.reply().values()).containsExactly("xy");
    }
  }
}
