package io.polarj.sql.protocol;

import io.polarj.platform.clock.SystemClock;
import io.polarj.sql.audit.AuditLog.OnFailure;
import io.polarj.sql.audit.TestAudit;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.protocol.auth.Accounts;
import io.polarj.sql.protocol.auth.AuthPlugin;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.session.SessionServices;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** A server with its own audit log on a fixture's database, and a session of root. */
@NullMarked
final class AuditedNode implements AutoCloseable {
  final TestAudit audit;
  final SessionRegistry sessions;
  final MySqlServer server;
  final int port;
  final RawClient root;

  AuditedNode(ServerFixture fixture, String classes, OnFailure onFailure, String... setup)
      throws IOException {
    audit = new TestAudit(classes, onFailure);
    sessions = new SessionRegistry(audit.log);
    server =
        new MySqlServer(
            new ServerContext(
                new SessionServices(
                    fixture.engine, new GlobalVariables(), sessions, SystemClock.INSTANCE, 0),
                new SqlEngine(fixture.engine, ServerInfo.NONE),
                Accounts.of(Map.of("root", "", "ann", "secret")),
                AuthPlugin.NATIVE,
                null,
                null));
    port = server.listen(new Listener("127.0.0.1", 0, false));
    root = RawClient.connect(port);
    for (String sql : setup) {
      root.run(sql);
    }
    audit.flush();
  }

  List<String> records(String... fields) throws IOException {
    return TestAudit.show(audit.flush(), fields);
  }

  /** Runs the statements as root, and returns all records since the previous call. */
  List<String> after(String... statements) throws IOException {
    for (String sql : statements) {
      root.query(sql);
    }
    return records("depth", "event", "statement", "parameters", "error");
  }

  /** Logs in without a password, disconnects, and returns the error code. */
  int logIn(byte[] user) throws IOException {
    int before = sessions.size();
    try (RawClient client = new RawClient(new Socket(InetAddress.getLoopbackAddress(), port))) {
      client.read();
      client.send(1, RawClient.login(0).writerIndex(32).writeBytes(user).writeZero(3));
      return client.reply().error();
    } finally {
      awaitSessions(before);
    }
  }

  void awaitSessions(int count) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(2))
        .until(() -> sessions.size() == count);
  }

  @Override
  public void close() throws IOException {
    root.close();
    server.close();
  }
}
