package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The console's routes and the database metrics on an embedded cluster that requires a token. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleTest {
  private static final String TOKEN = "0123456789abcdef";

  private final HttpClient http = HttpClient.newHttpClient();
  private Path data;
  private EmbeddedPolarJ cluster;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    data = directory;
    Files.writeString(
        data.resolve(Settings.FILE),
        Tool.SMALL
            + "replica.buffer.pool.size = 16M\nfailover.timeout = 0\nslow.query.log = on\nslow.query.time = 0\nctrl.http.token = "
            + TOKEN);
    cluster = EmbeddedPolarJ.start(data, 1);
  }

  @AfterAll
  void stop() {
    http.close();
    cluster.close();
  }

  private HttpResponse<String> send(String method, String path, String token, String body)
      throws Exception {
    return http.send(
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + ClusterIdentity.read(data).adminPort() + path))
            .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private void awaitText(String path, String... expected) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(send("GET", path, TOKEN, "").body())
                .contains(expected)
                .doesNotContain("private"));
  }

  @Test
  void tokenProtectsEveryRouteAndLocalToolsSendIt() throws Exception {
    for (String path :
        List.of(
            "/",
            "/console/chart.umd.js",
            "/metrics",
            "/v1/database",
            "/v1/backups",
            "/v1/cluster")) {
      assertThat(send("GET", path, "wrong", "").statusCode()).as(path).isEqualTo(401);
      assertThat(send("GET", path, TOKEN, "").statusCode()).as(path).isEqualTo(200);
    }
    assertThat(send("POST", "/v1/actions/switchover", "wrong", "").statusCode()).isEqualTo(401);
    Tool.run("ctl", "nodes", "--data", data.toString()).done();
    assertThat(Settings.read(data).listing()).doesNotContain(TOKEN);
  }

  @Test
  void invalidActionsStartNothing() throws Exception {
    for (String body :
        List.of(
            "{\"to\": \"--help\"}",
            "{\"to\": \"primary\"}",
            "{\"node\": \"replica-1\"}",
            "[]",
            "{")) {
      assertThat(send("POST", "/v1/actions/switchover", TOKEN, body).statusCode())
          .as(body)
          .isEqualTo(400);
    }
    assertThat(send("POST", "/v1/actions/backup", TOKEN, "").body()).contains("backup.target");
    assertThat(send("GET", "/v1/actions/add-reader", TOKEN, "").statusCode()).isEqualTo(404);
    assertThat(send("GET", "/v1/actions", TOKEN, "").body()).isEqualTo("[]");
  }

  @Test
  void statementsAndLockWaitsAreReportedWithoutTheirValues() throws Exception {
    try (SqlSession holder = SqlSession.open(cluster.jdbcUrl("shop"));
        SqlSession waiter = SqlSession.open(cluster.jdbcUrl("shop"))) {
      holder.run(
          "CREATE TABLE t (k VARCHAR(20) PRIMARY KEY)", "BEGIN", "INSERT t VALUES ('private')");
      CompletableFuture<String> delete = waiter.start("DELETE FROM t WHERE k = 'private'");
      awaitText(
          "/v1/database",
          "INSERT t VALUES (...)",
          "DELETE FROM t WHERE k = ?",
          "\"blockers\":[" + holder.run("SELECT CONNECTION_ID()") + "]");
      holder.run("COMMIT");
      delete.join();
    }
    awaitText(
        "/metrics",
        "polarj_ctrl_chunks",
        "polarj_db_up{node=\"replica-1\"} 1.0",
        "polarj_db_commands_total{command=\"delete\",node=\"primary\"} 1.0",
        "polarj_db_innodb_row_lock_waits_total{node=\"primary\"} 1.0",
        "# TYPE polarj_db_threads_connected gauge",
        "polarj_db_statement_duration_seconds_bucket{node=\"primary\",le=\"+Inf\"}");
    assertThat(data.resolve("log/primary-slow.log"))
        .content()
        .contains("k = 'private';")
        .containsPattern("Lock_time: (?!0.000000)");
  }
}
