package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.admin.CtlClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit logs of a primary and a replica behind the proxy. */
@NullMarked
@Tag("slow")
final class AuditClusterTest {
  private static final String CLIENT = "127.0.0.9";

  @Test
  void aProxiedSessionIsRecordedOnceAcrossAFailedLogAndASwitchover(@TempDir Path data)
      throws Exception {
    Path logs = Files.createDirectories(data.resolve("audit"));
    Path obstacle = Files.createDirectory(logs.resolve("replica-1-000001.jsonl"));
    try (ProxiedCluster cluster =
            new ProxiedCluster(data, 1, false, "audit.log = all\naudit.failure = refuse\n");
        CtlClient admin = CtlClient.local(data)) {
      try (SqlSession root = cluster.direct()) {
        root.run("CREATE USER app", "GRANT ALL ON shop.* TO app");
      }
      ProxiedCluster.await()
          .until(() -> admin.text("/metrics").contains("audit_failing{node=\"replica-1\"} 1"));
      ProxiedCluster.await().until(() -> cluster.status().findValue("audit_failing") != null);

      String url = "jdbc:mariadb://127.0.0.1:" + cluster.proxyPort() + "/shop?user=app";
      try (SqlSession app = SqlSession.open(url + "&localSocketAddress=" + CLIENT)) {
        String primary = app.run("SELECT @@server_id AS marked_refused");
        Files.delete(obstacle);
        ProxiedCluster.await().until(() -> !app.run("SELECT @@server_id").equals(primary));
        app.run("SELECT @@max_connections AS marked_redirected");
        cluster.tool("switchover").done();
        app.run("CREATE TABLE marked (n INT)");
      }
      ProxiedCluster.await().until(() -> read(logs, "replica-1").contains("logout"));
    }
    assertThat(read(logs, "primary"))
        .containsExactly(
            "start",
            "login",
            "SELECT @@server_id AS marked_refused",
            "SELECT @@max_connections AS marked_redirected",
            "detach",
            "stop");
    assertThat(read(logs, "replica-1"))
        .containsExactly("start", "CREATE TABLE marked (n INT)", "logout", "stop");
  }

  /** The node's start and stop, and the client's connection events and marked statements. */
  private static List<String> read(Path logs, String node) throws IOException {
    String text = Files.readString(logs.resolve(node + "-000001.jsonl"));
    List<String> found = new ArrayList<>();
    for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
      JsonNode record = CtlClient.JSON.readTree(line);
      String shown = record.get(record.has("statement") ? "statement" : "event").asText();
      boolean ofClient = record.path("address").asText().equals(CLIENT);
      if (shown.matches(ofClient ? "log.*|detach|.*marked.*" : "start|stop")) {
        found.add(shown);
      }
    }
    return found;
  }
}
