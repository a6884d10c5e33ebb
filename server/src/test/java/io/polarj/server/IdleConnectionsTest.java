package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import io.polarj.sql.protocol.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An idle connection has no thread and only its sockets, and otherwise behaves like any other. */
@NullMarked
final class IdleConnectionsTest {
  /** Covers the spare pollers, and the files and sockets that a node opens meanwhile. */
  private static final int OTHER_DESCRIPTORS = 200;

  private final List<RawClient> clients = new ArrayList<>();

  @TempDir Path data;

  @AfterEach
  void disconnect() throws IOException {
    for (RawClient client : clients) {
      client.close();
    }
  }

  @Test
  @Tag("slow")
  void idleSessionsKeepTheirStateAndObeyKillAndTimeouts() throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, false, "")) {
      for (int port : List.of(cluster.port(), cluster.proxyPort())) {
        disconnect();
        clients.clear();
        long before = count(ProcessHandle.current().pid(), "fd");
        connect(port, 200);
        RawClient killed = clients.removeLast();
        RawClient expiring = clients.removeLast();
        killed.run("BEGIN");
        killed.run("INSERT INTO t VALUES (" + port + ", 'killed')");
        String id = killed.run("SELECT CONNECTION_ID()").values().getFirst();
        awaitNoConnectionThread();
        // This process has both ends of each socket.
        assertThat(count(ProcessHandle.current().pid(), "fd") - before)
            .isLessThan(2 * 200 + OTHER_DESCRIPTORS);

        clients.getFirst().run("KILL " + id);
        clients.getFirst().run("INSERT INTO t VALUES (" + port + ", 'has the lock')");
        expiring.run("SET wait_timeout = 1");
        assertThat(expiring.read().getUnsignedShortLE(1)).isEqualTo(4031);
        for (RawClient ended : List.of(killed, expiring)) {
          assertThatThrownBy(() -> ended.run("DO 0")).isInstanceOf(IOException.class);
          ended.close();
        }
        checkState();
      }

      awaitNoConnectionThread();
      cluster.tool("switchover").done();
      awaitNoConnectionThread();
      checkState();
    }
  }

  /** A thread and a poller for each session would need 40,000 open files. */
  @Test
  @Tag("nightly")
  void tenThousandIdleSessionsMoveWithinOneProcess() throws Exception {
    int sessions = 10_000;
    int port = TestPorts.freeBase();
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL + "max.connections = 12000\n");
    tool("up", "--detach", "--readers", "1", "--port", "" + port);
    try {
      long pid = Long.parseLong(Files.readString(data.resolve("polarj.pid")).strip());
      tool("sql", "-e", "CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY)");
      connect(port + 99, sessions);
      RawClient holder = clients.getLast();
      holder.run("BEGIN");
      holder.run("INSERT INTO t VALUES (1)");
      Program.run("prlimit", "--pid", "" + pid, "--nofile=" + (sessions + 2000) + ":");

      for (int round = 0; round < 2; round++) {
        tool("switchover");
        checkState();
      }

      holder.run("COMMIT");
      assertThat(holder.run("SELECT id FROM t").values()).containsExactly("1");
    } finally {
      tool("down");
    }
  }

  private void tool(String... words) {
    Tool.run(words, "--data", data.toString()).done();
  }

  /** The proxy has three sockets per client here, which must fit a limit of 20,000 open files. */
  @Test
  @Tag("nightly")
  void thousandsOfIdleSessionsOfASeparateProxySurviveAFailover() throws Exception {
    int sessions = Integer.getInteger("polarj.connections", 4000);
    try (ProxiedCluster cluster = new ProxiedCluster(data, 1, true, "max.connections = 12000\n")) {
      connect(cluster.proxyPort(), sessions);
      long primary = cluster.pid("primary").orElseThrow();
      long replica = cluster.pid("replica").orElseThrow();
      awaitFewThreads(primary, sessions);
      assertThat(count(primary, "fd")).isLessThan(sessions + 3L * OTHER_DESCRIPTORS);

      ProcessHandle.of(primary).orElseThrow().destroyForcibly();
      checkState();
      clients.getFirst().run("INSERT INTO t (v) VALUES ('after the failover')");
      awaitFewThreads(replica, sessions);
    }
  }

  private void connect(int port, int sessions) throws IOException {
    for (int i = 0; i < sessions; i++) {
      clients.add(RawClient.connect(port, "root", "shop", /* compressed= */ i % 2 == 1));
      clients.getLast().run("SET @number = " + i);
    }
  }

  private void checkState() throws IOException {
    for (int i = 0; i < clients.size(); i++) {
      assertThat(clients.get(i).run("SELECT @number").values()).containsExactly("" + i);
    }
  }

  private static void awaitNoConnectionThread() {
    LongWait.until(
        "no thread waits for a connection",
        () ->
            Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .noneMatch(frame -> frame.getClassName().endsWith(".MovableLoop")));
  }

  private static void awaitFewThreads(long pid, int sessions) {
    LongWait.until("the threads have ended", () -> count(pid, "task") < sessions / 10);
  }

  private static long count(long pid, String directory) throws IOException {
    try (Stream<Path> entries = Files.list(Path.of("/proc", "" + pid, directory))) {
      return entries.count();
    }
  }
}
