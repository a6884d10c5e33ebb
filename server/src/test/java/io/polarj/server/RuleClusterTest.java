package io.polarj.server;

import static io.polarj.server.ProxiedCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.admin.CtlClient;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Statement rules through the proxy, on a replica, in the console and across a switchover. */
@NullMarked
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class RuleClusterTest {
  private static final String READ = "SELECT @@server_id FROM t WHERE id = 1";
  private static final String RULES = " FROM information_schema.POLARJ_STATEMENT_RULES";

  private static final String SETTINGS = "drain.timeout = 5m\nbinlog = on\naudit.log = ddl\n";

  private static String call(String procedure, String sql, String more) {
    return "CALL dbms_rule.%s('shop', \"%s\"%s)".formatted(procedure, sql, more);
  }

  @Test
  void rulesHoldOnEveryNodeAndMoveWithThePrimary(@TempDir Path data) throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, false, SETTINGS);
        CtlClient console = CtlClient.local(data);
        SqlSession admin = cluster.open("mariadb", "");
        SqlSession app = cluster.open("mysql", "");
        PreparedStatement prepared = app.connection().prepareStatement(READ.replace("1", "?"))) {
      admin.run("INSERT t VALUES (1, 'a')");
      String primary = admin.run("/* FORCE_PRIMARY */ SELECT @@server_id");
      await().until(() -> !app.run(READ).equals(primary));
      prepared.setInt(1, 1);
      prepared.execute();

      String gtids = admin.run("SELECT @@gtid_executed");
      pinInTheConsole(console, admin.run("SELECT STATEMENT_DIGEST('" + READ + "')"));
      try (SqlSession replica =
          SqlSession.open(ProxiedCluster.url("mariadb", cluster.replicaPort(1), ""))) {
        replica.fails(1290, call("refuse", READ, ""));
        admin.run(call("refuse", READ, ""));
        replica.fails(1227, READ);
        assertThat(admin.run("SELECT @@gtid_executed")).isEqualTo(gtids);
        assertThat(replica.run("EXPLAIN " + READ)).contains("Statement rule");
        queuedReaderDoesNotDeadlockWithDdl(cluster, admin, replica);
      }
      Path audit = data.resolve("audit/primary-000001.jsonl");
      await()
          .untilAsserted(
              () -> assertThat(audit).content().contains("\"rule\"", "dbms_rule.refuse"));
      app.fails(1227, READ);
      assertThatThrownBy(prepared::execute).hasMessageContaining("refuses");
      assertThat(console.get("/v1/rules").findValues("rejected").getFirst().asInt()).isEqualTo(3);

      queuedWriteLeavesDuringASwitchover(cluster, admin);
      assertThat(admin.run("/* FORCE_PRIMARY */ SELECT @@server_id")).isNotEqualTo(primary);
      app.fails(1227, READ);
      admin.run(call("allow", READ, ""));
      assertThat(prepared.execute()).isTrue();
      assertThat(admin.run("SELECT MAX(HINTS)" + RULES)).contains("PRIMARY");
    }
  }

  private static void pinInTheConsole(CtlClient console, String digest) {
    JsonNode plan = console.get("/v1/rules/plan?schema=shop&digest=" + digest);
    for (Map<String, Object> invalid :
        List.<Map<String, Object>>of(
            Map.of("digest", "abc", "refused", true),
            Map.of("digest", digest, "refuse", true),
            Map.of("digest", digest, "maxRunning", 0),
            Map.of("digest", digest, "hints", "SET_VAR(sql_mode = ANSI)"))) {
      assertThatThrownBy(() -> console.post("/v1/rules", invalid))
          .hasMessageMatching(".*(send|rule).*");
    }
    assertThat(console.get("/v1/rules")).isEmpty();
    console.post(
        "/v1/rules", Map.of("schema", "shop", "digest", digest, "hints", plan.get("hints")));
    assertThat(console.text("/v1/database")).contains(digest, "commitNanos");
  }

  /** The running reader waits for DDL, which waits for the transaction of the queued reader. */
  private static void queuedReaderDoesNotDeadlockWithDdl(
      ProxiedCluster cluster, SqlSession admin, SqlSession holder) throws Exception {
    String count = "SELECT COUNT(*) FROM t";
    admin.run(call("limit_concurrency", count, ", 1"));
    holder.run("SET innodb_lock_wait_timeout = 600", "BEGIN", "SELECT v FROM t");
    try (SqlSession late =
        SqlSession.open(ProxiedCluster.url("mariadb", cluster.replicaPort(1), ""))) {
      CompletableFuture<String> ddl = admin.start("ALTER TABLE t ADD n INT");
      String pending =
          "SELECT COUNT(*) FROM performance_schema.metadata_locks WHERE LOCK_STATUS = 'PENDING'";
      await().until(() -> holder.run(pending).equals("1"));
      CompletableFuture<String> running = late.start(count);
      await().until(() -> holder.run(pending).equals("2"));
      assertThat(holder.run(count)).isEqualTo("1");
      holder.run("COMMIT");
      ddl.join();
      assertThat(running.join()).isEqualTo("1");
    }
    admin.run(call("drop_rule", count, ""));
  }

  /** The switchover waits for the running statement, but the queued one leaves before that ends. */
  private static void queuedWriteLeavesDuringASwitchover(ProxiedCluster cluster, SqlSession admin)
      throws Exception {
    String write = "INSERT t (v) VALUES (SLEEP(%d))";
    admin.run(call("limit_concurrency", write.formatted(0), ", 1"));
    try (SqlSession watcher = cluster.direct();
        SqlSession first = cluster.open("mariadb", "");
        SqlSession second = cluster.open("mariadb", "")) {
      String state = "SELECT MAX(CONCAT(RUNNING, QUEUED))" + RULES;
      String id = first.run("SELECT CONNECTION_ID()");
      watcher.run("BEGIN", "SELECT v FROM t");
      second.run("SET innodb_lock_wait_timeout = 600");
      CompletableFuture<String> running = first.start(write.formatted(600));
      await().until(() -> watcher.run(state).equals("10"));
      try (SqlSession impatient = cluster.open("mariadb", "")) {
        String sessions =
            "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE ID = "
                + impatient.run("SET innodb_lock_wait_timeout = 600", "SELECT CONNECTION_ID()");
        impatient.connection().setNetworkTimeout(Runnable::run, 200);
        assertThatThrownBy(() -> impatient.run(write.formatted(0))).hasMessageContaining("INSERT");
        await().until(() -> watcher.run(sessions).equals("0"));
      }
      CompletableFuture<String> queued = second.start(write.formatted(0));
      await().until(() -> watcher.run(state).equals("11"));

      CompletableFuture<Tool> switchover =
          CompletableFuture.supplyAsync(
              () -> cluster.tool("switchover"), work -> Thread.ofPlatform().start(work));
      await().until(() -> watcher.run(state).equals("10"));
      watcher.run("KILL QUERY " + id, "COMMIT");
      switchover.join().done();
      queued.join();
      await().until(running::isDone);
    }
    assertThat(admin.run("SELECT COUNT(*) FROM t WHERE v = '0'")).isEqualTo("1");
  }
}
