package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mysql.cj.jdbc.JdbcConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.polarj.sql.protocol.auth.AuthPlugin;
import io.polarj.sql.protocol.packet.Capabilities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The choice of the authentication method, and require_secure_transport. */
@Tag("slow")
class LoginTest {
  private static final int AUTH_SWITCH = 0xfe;
  private static final int COM_CHANGE_USER = 0x11;
  private static final List<String> METHODS =
      List.of("mysql_native_password", "caching_sha2_password", "sha256_password");

  @TempDir Path directory;

  private ServerFixture start(AuthPlugin greeting) throws Exception {
    return ServerFixture.start(
        Files.createDirectory(directory.resolve("data")), greeting, SelfSigned.context(directory));
  }

  private static Connection connect(
      ServerFixture server, String options, String user, String password) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mysql://127.0.0.1:" + server.port + "/?" + options, user, password);
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheCorrectPasswordWorksWhicheverMethodComesFirst(AuthPlugin greeting) throws Exception {
    try (ServerFixture server = start(greeting)) {
      for (String method : METHODS) {
        String options =
            "allowPublicKeyRetrieval=true&sslMode=DISABLED&defaultAuthenticationPlugin=" + method;
        try (Connection connection = connect(server, options, "ann", ServerFixture.PASSWORD)) {
          JdbcConnection open = connection.unwrap(JdbcConnection.class);
          open.changeUser("root", "");
          open.changeUser("ann", ServerFixture.PASSWORD);
          assertThatThrownBy(() -> open.changeUser("ann", ""))
              .hasMessageContaining("Access denied");
        }
        connect(server, options, "root", "").close();
        for (String wrong : List.of("", "wrong")) {
          assertThatThrownBy(() -> connect(server, options, "ann", wrong))
              .hasMessageContaining("Access denied");
        }
      }
    }
  }

  /** MySQL's C client names its own method and sends no answer if the greeting has another. */
  @ParameterizedTest
  @EnumSource
  void emptyFirstAnswerOfAnotherMethodIsNotAnEmptyPassword(AuthPlugin greeting) throws Exception {
    String other = (greeting == AuthPlugin.SHA2 ? AuthPlugin.NATIVE : AuthPlugin.SHA2).pluginName();
    try (ServerFixture server = start(greeting);
        RawClient client =
            new RawClient(new Socket(InetAddress.getLoopbackAddress(), server.port))) {
      client.read();
      client.send(1, response("", other));

      ByteBuf request = client.read();
      assertThat((int) request.readUnsignedByte()).isEqualTo(AUTH_SWITCH);
      assertThat(request.toString(US_ASCII)).startsWith(other + "\0");
    }
  }

  /** MariaDB's JDBC driver answers every greeting by the native method. */
  @Test
  void aNativeFirstAnswerIsJudgedWithoutASwitch() throws Exception {
    try (ServerFixture server = start(AuthPlugin.SHA2);
        RawClient client =
            new RawClient(new Socket(InetAddress.getLoopbackAddress(), server.port))) {
      client.read();
      client.send(1, response("x".repeat(20), AuthPlugin.NATIVE.pluginName()));
      assertThat(client.read().toString(US_ASCII)).contains("Access denied");
    }
  }

  private static ByteBuf response(String answer, String method) {
    return Unpooled.buffer()
        .writeIntLE(Capabilities.PROTOCOL_41 | Capabilities.PLUGIN_AUTH)
        .writeIntLE(0)
        .writeByte(255)
        .writeZero(23)
        .writeBytes(("ann\0" + (char) answer.length() + answer + method + "\0").getBytes(US_ASCII));
  }

  @Test
  void changeUserKeepsTheNonceOfTheGreeting() throws Exception {
    try (ServerFixture server = ServerFixture.start(directory);
        RawClient client =
            new RawClient(new Socket(InetAddress.getLoopbackAddress(), server.port))) {
      String greeting = client.read().toString(US_ASCII);
      client.send(1, RawClient.login(0));
      assertThat(client.reply().error()).isZero();

      client.send(0, RawClient.command(COM_CHANGE_USER).writeBytes("ann\0\0\0".getBytes(US_ASCII)));

      String nonce = client.read().toString(US_ASCII).split("\0", -1)[1];
      assertThat(greeting).contains(nonce.substring(0, 8), nonce.substring(8));
    }
  }

  @Test
  void secureTransportRefusesNewLoginsWithoutTls() throws Exception {
    try (ServerFixture server = start(AuthPlugin.NATIVE);
        RawClient root = RawClient.connect(server.port);
        Connection earlier = connect(server, "sslMode=DISABLED", "root", "")) {
      root.run("SET GLOBAL require_secure_transport = ON");

      assertThatThrownBy(() -> connect(server, "sslMode=DISABLED", "root", ""))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getErrorCode()).isEqualTo(3159));
      assertThatThrownBy(() -> earlier.unwrap(JdbcConnection.class).changeUser("root", ""))
          .hasMessageContaining("insecure transport");
      try (Connection secure = connect(server, "sslMode=REQUIRED", "root", "")) {
        secure.unwrap(JdbcConnection.class).changeUser("ann", ServerFixture.PASSWORD);
      }
      root.run("SET GLOBAL require_secure_transport = OFF");
      connect(server, "sslMode=DISABLED", "root", "").close();
    }
  }

  @Test
  void secureTransportCannotBeRequiredWithoutACertificate() throws IOException {
    try (ServerFixture server = ServerFixture.start(directory);
        RawClient root = RawClient.connect(server.port)) {
      assertThat(root.query("SET GLOBAL require_secure_transport = ON").error()).isEqualTo(3160);
    }
  }
}
