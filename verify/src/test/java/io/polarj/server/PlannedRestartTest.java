package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Orderly stops of nodes and of the proxy, as proxied clients see them. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
final class PlannedRestartTest {
  private static final String PATIENT = "drain.timeout = 5m\nreplica.buffer.pool.size = 16M\n";

  @TempDir Path data;

  @Test
  void restartsOfNodeProcessesUnderLoadCauseNoError() throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, true, PATIENT);
        ProxiedLoad load = new ProxiedLoad(cluster);
        SqlSession session = cluster.open("mysql", "")) {
      String count = "SELECT COUNT(*) FROM t";
      String primaryId = session.run("/* FORCE_PRIMARY */ SELECT @@server_id");
      ProxiedCluster.await()
          .until(() ->
              !session.run("START TRANSACTION READ ONLY", "SELECT @@server_id").equals(primaryId));
      String snapshot = session.run(count);
      ProcessHandle replica = beginStop(cluster, "replica");
      load.awaitProgress();
      assertThat(session.run(count)).isEqualTo(snapshot);
      session.run("COMMIT");
      awaitRestart(cluster, replica, "replica");

      // The open transaction moves to the next primary.
      session.run("SET @v = 'kept'", "BEGIN", "INSERT INTO t (v) VALUES (@v)");
      ProcessHandle primary = cluster.pid("primary").flatMap(ProcessHandle::of).orElseThrow();
      load.awaitProgress();
      load.takeLongestPause();
      primary.destroy();
      awaitRestart(cluster, primary, "replica");
      session.run("COMMIT");
      load.awaitProgress();
      System.out.println("longest write pause: " + load.takeLongestPause().toMillis() + " ms");

      cluster.tool("reader", "remove", "primary").done();
      session.run("BEGIN", "INSERT INTO t (v) VALUES (@v)");
      ProcessHandle onlyNode = beginStop(cluster, "primary");
      session.run("COMMIT");
      awaitRestart(cluster, onlyNode, "primary");
      load.awaitProgress();
      assertThat(session.run("SELECT COUNT(*) FROM t WHERE v = @v")).isEqualTo("2");
    }
  }

  /** Sends SIGTERM, and returns once the node waits for a transaction. */
  private ProcessHandle beginStop(ProxiedCluster cluster, String role) throws Exception {
    ProcessHandle process = cluster.pid(role).flatMap(ProcessHandle::of).orElseThrow();
    process.destroy();
    ProxiedCluster.await().until(() -> Files.exists(data.resolve("log/stop.progress")));
    return process;
  }

  private static void awaitRestart(ProxiedCluster cluster, ProcessHandle stopping, String role) {
    ProxiedCluster.await().until(() -> !stopping.isAlive());
    ProxiedCluster.await()
        .until(() -> cluster.pid(role).filter(pid -> pid != stopping.pid()).isPresent());
  }

  @Test
  void aStoppingProxyLetsItsTransactionsFinish() throws Exception {
    ProxiedCluster cluster = new ProxiedCluster(data, 0, false, PATIENT);
    CompletableFuture<Void> stopped = null;
    try (SqlSession idle = cluster.open("mysql", "");
        SqlSession writer = cluster.open("mariadb", "")) {
      writer.run("BEGIN", "INSERT INTO t (v) VALUES ('one')");
      stopped = CompletableFuture.runAsync(cluster::close, Thread.ofPlatform()::start);

      ProxiedCluster.await().until(() -> !idle.connection().isValid(60));
      assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), cluster.proxyPort()))
          .isInstanceOf(ConnectException.class);
      assertThat(writer.run("INSERT INTO t (v) VALUES ('two')", "SELECT COUNT(*) FROM t"))
          .isEqualTo("2");
      writer.run("COMMIT");
      assertThatThrownBy(() -> writer.connection().createStatement().execute("DO 1"))
          .isInstanceOfSatisfying(
              SQLException.class, error -> assertThat(error.getSQLState()).matches("08000|57P01"));
    } finally {
      if (stopped == null) {
        cluster.close();
      } else {
        stopped.get();
      }
    }
  }
}
