package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Proxied sessions while the primary changes. Campaigns also kill and freeze real processes. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("exclusive")
@Tag("nightly")
final class ProxyFailoverTest {
  private static final String PRIMARY = "/* FORCE_PRIMARY */ SELECT @@server_id";
  private static final String PATIENT = "drain.timeout = 5m\n";
  private static final String BIG_TEMPORARY_TABLE =
      "CREATE TEMPORARY TABLE big (id INT PRIMARY KEY AUTO_INCREMENT, v TEXT)"
          + " SELECT REPEAT('x', 50000) AS v FROM (VALUES ROW(1), ROW(2), ROW(3)) AS three";

  @TempDir Path data;

  @Test
  void sessionsKeepTheirStateThroughASwitchover() throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, false, PATIENT);
        SqlSession session =
            cluster.open("mysql", "&useCursorFetch=true&emulateUnsupportedPstmts=false");
        SqlSession waiter = cluster.open("mariadb", "");
        SqlSession reader = cluster.open("mariadb", "")) {
      String before = session.run(PRIMARY);
      String id = session.run("SELECT CONNECTION_ID()");
      reader.run("START TRANSACTION READ ONLY", "SELECT COUNT(*) FROM t");
      session.run(
          BIG_TEMPORARY_TABLE,
          "SET sql_require_primary_key = ON, optimizer_switch = 'mrr=off'",
          "DO GET_LOCK('leader', 0)",
          "PREPARE named FROM 'SELECT CONCAT(@v, @@time_zone, LAST_INSERT_ID())'",
          "INSERT INTO t VALUES (NULL, 'one')");
      PreparedStatement set = session.connection().prepareStatement("SET @v = ?, time_zone = ?");
      set.setString(1, "kept");
      set.setString(2, "+02:00");
      set.execute();
      PreparedStatement query =
          session.connection().prepareStatement("SELECT id FROM big WHERE id > ?");
      query.setFetchSize(1);
      query.setInt(1, 0);
      ResultSet cursor = query.executeQuery();
      assertThat(cursor.next()).isTrue();
      CompletableFuture<String> waiting = waiter.start("SELECT GET_LOCK('leader', 600)");

      cluster.tool("switchover").done();

      assertThat(session.run("EXECUTE named")).isEqualTo("kept+02:001");
      session.fails(3750, "CREATE TABLE keyless (a INT)");
      assertThat(session.run("SELECT @@optimizer_switch")).contains(",mrr=off,");
      set.setString(1, "moved");
      set.execute();
      assertThat(session.run("SELECT @v")).isEqualTo("moved");
      assertThat(List.of(cursor.next(), cursor.next())).containsOnly(true);
      assertThat(cursor.getInt(1)).isEqualTo(3);
      assertThat(session.run(PRIMARY)).isNotEqualTo(before);
      assertThat(
              session.run(
                  "INSERT INTO big (v) VALUES ('')",
                  "SELECT CONCAT_WS(' ', COUNT(*), SUM(LENGTH(v))) FROM big"))
          .isEqualTo("4 150000");
      query.setInt(1, 3);
      assertThat(query.executeQuery().next()).isTrue();
      assertThat(reader.run("SELECT COUNT(*) FROM t")).isEqualTo("0");
      assertThat(reader.run("SELECT IS_USED_LOCK('leader')")).isEqualTo(id);
      assertThat(waiting).isNotDone();
      assertThat(session.run("SELECT RELEASE_LOCK('leader')")).isEqualTo("1");
      assertThat(waiting.get()).isEqualTo("1");
    }
  }

  @Test
  void switchoversUnderLoadCauseNoError() throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, 2, false, PATIENT);
        ProxiedLoad load = new ProxiedLoad(cluster);
        SqlSession idle = cluster.open("mysql", "")) {
      String count = "SELECT COUNT(*) FROM t";
      String snapshot = idle.run("BEGIN", "INSERT INTO t (v) VALUES ('carried')", count);
      load.awaitProgress();
      for (int round = 0; round < 2; round++) {
        cluster.tool("switchover").done();
        load.awaitProgress();
      }
      assertThat(idle.run(count)).isEqualTo(snapshot);
      assertThat(idle.run("COMMIT", count + " WHERE v = 'carried'")).isEqualTo("1");
    }
  }

  @Test
  void eventsAndPersistedVariablesMoveWithThePrimary() throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, false, PATIENT);
        SqlSession session = cluster.open("mariadb", "")) {
      session.run(
          "CREATE TABLE runs (node BIGINT, claimed DATETIME)",
          "CREATE EVENT e ON SCHEDULE EVERY 1 SECOND DO INSERT INTO runs SELECT @@server_id, last_executed FROM information_schema.events",
          "SET PERSIST read_only = ON");
      String nodes = "SELECT COUNT(DISTINCT node) FROM runs";
      ProxiedCluster.await().until(() -> session.run(nodes).equals("1"));
      cluster.tool("switchover").done();
      ProxiedCluster.await().until(() -> session.run(nodes).equals("2"));
      assertThat(session.run("SELECT COUNT(*) - COUNT(DISTINCT claimed) FROM runs")).isEqualTo("0");
      assertThat(session.run("SELECT CONCAT(@@read_only, @@super_read_only)")).isEqualTo("10");
    }
  }

  static List<String> faults() {
    return Boolean.getBoolean("polarj.campaign")
        ? List.of("fence", "KILL", "STOP")
        : List.of("fence");
  }

  @ParameterizedTest
  @MethodSource("faults")
  void sessionsSurviveAFailover(String fault) throws Exception {
    boolean processes = !fault.equals("fence");
    try (ProxiedCluster cluster =
            new ProxiedCluster(
                data, 1, processes, fault.equals("STOP") ? Tool.DETECTS_FREEZES : "");
        SqlSession idle = cluster.open("mysql", "");
        SqlSession inTransaction = cluster.open("mariadb", "");
        SqlSession bulky = cluster.open("mariadb", "")) {
      idle.run("SET @v = 7", "CREATE TEMPORARY TABLE small SELECT 8 AS n", "DO GET_LOCK('l', 0)");
      inTransaction.run("BEGIN", "INSERT INTO t (v) VALUES ('lost')", "SET @inside = 5");
      bulky.run(BIG_TEMPORARY_TABLE);
      idle.run("CALL dbms_rule.refuse('shop', 'DELETE FROM t')");
      startEvents(cluster);
      Optional<ProcessHandle> victim =
          processes ? signalPrimary(cluster, fault) : fencePrimary(cluster);
      try {

        ProxiedCluster.await().until(() -> !bulky.connection().isValid(60));
        assertThat(idle.connection().isValid(60)).isTrue();
        idle.run("INSERT INTO t (v) SELECT CONCAT(@v, n, RELEASE_LOCK('l')) FROM small");
        assertThat(idle.run("SELECT GROUP_CONCAT(v) FROM t")).isEqualTo("781");
        idle.fails(1227, "DELETE FROM t");
        assertThat(inTransaction.connection().isValid(60)).isTrue();
        assertThat(inTransaction.fails(1213, "COMMIT")).contains("failover");
        assertThat(inTransaction.run("SELECT @inside")).isEqualTo("5");
        assertEventsContinueWithoutRepeats(cluster);
      } finally {
        victim.ifPresent(ProcessHandle::destroyForcibly);
      }
    }
  }

  /** Returns when a recurring event has run, and a one-time event is in the middle of its body. */
  private static void startEvents(ProxiedCluster cluster) throws Exception {
    try (SqlSession session = cluster.direct()) {
      session.run(
          "CREATE TABLE runs (name CHAR(4), claimed DATETIME)",
          "CREATE PROCEDURE log (event CHAR(4)) INSERT INTO runs SELECT event, last_executed FROM information_schema.events WHERE event_name = event",
          "CREATE EVENT tick ON SCHEDULE EVERY 1 SECOND DO CALL log('tick')",
          "CREATE EVENT once ON SCHEDULE AT NOW() + INTERVAL 1 SECOND ON COMPLETION PRESERVE DO BEGIN CALL log('once'); DO SLEEP(600); END");
      ProxiedCluster.await()
          .until(() -> session.run("SELECT COUNT(DISTINCT name) FROM runs").equals("2"));
    }
  }

  private static void assertEventsContinueWithoutRepeats(ProxiedCluster cluster) throws Exception {
    try (SqlSession session = cluster.direct()) {
      String recovered = session.run("SELECT NOW()");
      String later = "SELECT COUNT(*) > 1 FROM runs WHERE claimed > '" + recovered + "'";
      ProxiedCluster.await().until(() -> session.run(later).equals("1"));
      assertThat(session.run("SELECT COUNT(*) FROM runs WHERE name = 'once'")).isEqualTo("1");
      assertThat(session.run("SELECT COUNT(*) - COUNT(DISTINCT name, claimed) FROM runs"))
          .isEqualTo("0");
    }
  }

  private static Optional<ProcessHandle> signalPrimary(ProxiedCluster cluster, String signal)
      throws Exception {
    long pid = cluster.pid("primary").orElseThrow();
    Optional<ProcessHandle> process = ProcessHandle.of(pid);
    assertThat(new ProcessBuilder("kill", "-" + signal, "" + pid).start().waitFor()).isZero();
    return process;
  }

  /** Takes the volume away, so that the primary resigns without draining. */
  private Optional<ProcessHandle> fencePrimary(ProxiedCluster cluster) throws Exception {
    try (RemoteCtrl remote = RemoteCtrl.open(data)) {
      long volume = remote.ctrl().findVolume(ClusterIdentity.VOLUME).id();
      long epoch = remote.ctrl().acquireWriter(volume, "operator", true).epoch();
      ProxiedCluster.await()
          .until(() -> {
            remote.ctrl().renewWriter(volume, "operator", epoch);
            return cluster.tool("status").code() == 1;
          });
      remote.ctrl().releaseWriter(volume, "operator", epoch);
    }
    return Optional.empty();
  }
}
