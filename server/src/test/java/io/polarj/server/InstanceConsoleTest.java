package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.admin.HistoryClient;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.RoleHosting;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.console.WebConsole;
import io.polarj.server.role.Networks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's routes for a further instance, from its creation to the reuse of its name. */
@Tag("heavy")
@NullMarked
final class InstanceConsoleTest {
  private final Path data;
  private final Path backups;

  InstanceConsoleTest(@TempDir Path data, @TempDir Path backups) throws IOException {
    this.data = data;
    this.backups = backups;
    PrivateFiles.write(
        data.resolve(Settings.FILE),
        Tool.SMALL
            + "replica.buffer.pool.size = 8M\nloop.idle = block\ntls.generate = never\nproxy = off");
  }

  private Cluster start() throws IOException {
    return new ClusterStart(data, 0, TestPorts.freeBase(), false)
        .run(_ -> {}, Optional.empty(), RoleHosting.THREADS);
  }

  private void run(String line) {
    Tool.run(line.split(" ", -1), "--data", data.toString()).done();
  }

  private InstanceRecord seen() {
    return new InstanceDirectory(data, "seen").read().orElseThrow();
  }

  /** Every route of the console that is about one instance, as the server lists them. */
  private List<String> paths(String method) {
    ClusterIdentity cluster = ClusterIdentity.require(data);
    Settings settings = Settings.read(data);
    return new WebConsole(
            data, cluster, settings, Networks.separate(cluster, settings), UnaryOperator.identity())
        .routes().keySet().stream()
            .filter(route -> route.startsWith(method + " /v1/") && !route.endsWith("/instances"))
            .filter(route -> !route.endsWith("/rules/plan")) // It needs a digest.
            .map(route -> route.substring(method.length() + 1))
            .toList();
  }

  @Test
  void anInstanceHasItsOwnViewsSleepsWhileWatchedAndLeavesNothingToANamesake() throws Exception {
    try (Cluster _ = start();
        CtlClient admin = CtlClient.local(data)) {
      run("instance create seen --set instance.sleep.after=1s --set backup.target=" + backups);
      String first = seen().scope();
      viewsAreSeparate(admin);
      watchingLetsItSleep(admin);

      run("instance delete seen --purge");
      run("instance create seen");
      for (String command : List.of("status --instance ", "instance set --protect ")) {
        run(command + seen().scope());
        assertThat(Tool.run((command + first).split(" ", -1), "--data", data.toString()).err())
            .contains("there is no");
      }
      assertThat(admin.text("/v1/history?instance=seen")).doesNotContain("of_seen", "Backup to");
      for (String path : paths("GET")) {
        assertThat(admin.find(path + "?instance=" + first)).as(path).isEmpty();
      }
      for (String path : paths("POST")) {
        for (String name : List.of(first, "")) {
          assertThatThrownBy(() -> admin.post(path, Map.of("instance", name)))
              .hasMessageContaining("purged");
        }
        assertThatThrownBy(
                () -> admin.post(path, CtlClient.JSON.createObjectNode().putNull("instance")))
            .hasMessageContaining("NAME@ID");
        assertThatThrownBy(() -> admin.post(path + "?instance=seen", Map.of()))
            .hasMessageContaining("in its body");
      }
      assertThat(admin.get("/v1/actions")).isEmpty();
      assertThat(admin.get("/v1/actions?instance=seen")).isEmpty();
      LongWait.until(
          "the history is deleted",
          () -> !Files.exists(data.resolve("console/instances/" + first)));
    }
  }

  private void viewsAreSeparate(CtlClient admin) throws SQLException {
    try (SqlSession sql =
            SqlSession.open(
                "jdbc:mariadb://127.0.0.1:" + seen().spec().primaryPort() + "/?user=root");
        HistoryClient reports = new HistoryClient(data.resolve("instances/seen"))) {
      sql.run(
          "CREATE DATABASE of_seen",
          "USE of_seen",
          "SET long_query_time = 0",
          "SELECT 1 AS slow_of_seen");
      reports.reportBackup("target_of_seen", false, "");
      LongWait.until(
          "a sample",
          () ->
              Stream.of("CREATE DATABASE of_seen", "slow_of_seen", "connections")
                  .allMatch(admin.text("/v1/history?instance=seen")::contains));
      assertThat(admin.text("/v1/backups?instance=seen")).contains(backups.toString());
      assertThat(admin.text("/v1/database?instance=seen")).contains("of_seen");
      for (String path : paths("GET")) {
        assertThat(admin.text(path)).as(path).doesNotContain("of_seen", backups.toString());
      }
      assertThat(threadNames()).contains("console-probe-seen");

      JsonNode node = admin.get("/v1/sessions?instance=seen").at("/nodes/0");
      admin.post(
          "/v1/sessions/kill",
          Map.of(
              "instance",
              seen().scope(),
              "node",
              node.get("node"),
              "incarnation",
              node.get("incarnation"),
              "connection",
              Long.valueOf(sql.run("SELECT CONNECTION_ID()"))));
      assertThatThrownBy(() -> sql.run("SELECT 7")).hasCauseInstanceOf(SQLException.class);
      assertThat(admin.text("/v1/history")).doesNotContain("KILL");
    }
  }

  /** Other tests share this JVM, so none of them may have an instance of the same name. */
  private static String threadNames() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .collect(Collectors.joining(" "));
  }

  private void watchingLetsItSleep(CtlClient admin) {
    List<String> views = paths("GET");
    Runnable watch = () -> views.forEach(path -> admin.get(path + "?instance=seen"));
    LongWait.until(
        "sleep",
        () -> {
          watch.run();
          return seen().state() == InstanceState.SLEEPING;
        });
    long generation = seen().generation();
    watch.run();
    for (String path : paths("POST")) {
      if (path.startsWith("/v1/actions/")) {
        assertThatThrownBy(() -> admin.post(path, Map.of("instance", "seen")))
            .hasMessageContaining("seen is sleeping");
      }
    }
    assertThat(admin.text("/v1/history?instance=seen"))
        .contains("CREATE DATABASE of_seen", "KILL of", "Instance seen is sleeping");
    assertThat(admin.text("/v1/health?instance=seen")).doesNotContain("no node");
    assertThat(admin.text("/metrics"))
        .contains(
            AlertRules.INSTANCE + "{database=\"seen\"} 0",
            "polarj_db_instance_sleeping{database=\"seen\"} 1",
            "polarj_db_backup_failed{database=\"seen\"} 1",
            "polarj_db_backup_failed 0")
        .doesNotContain("database=\"seen\",node");
    assertThat(threadNames()).doesNotContain("console-probe-seen");
    assertThat(seen().generation()).isEqualTo(generation);
  }
}
