package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.cluster.TopologySource;
import io.polarj.server.config.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Stops the primary's host under writers on all three proxies. Their pause is short only if no step
 * waits for a timeout, so the test checks the order of the steps. {@code bench/restart.sh} measures
 * the pause.
 */
@NullMarked
@Tag("exclusive")
final class PlannedRestartTest {
  private static final List<Integer> HOSTS = List.of(1, 2, 3);
  private static final int PROXY_OFFSET = 99;
  private static final List<Logger> LOGGERS =
      Stream.of("io.polarj.server.node.DatabaseNode", "io.polarj.storage.chunkserver.Departure")
          .map(name -> (Logger) LoggerFactory.getLogger(name))
          .toList();

  @TempDir Path root;
  private final Map<Integer, Cluster> running = new ConcurrentHashMap<>();
  private final ExecutorService starts = Executors.newCachedThreadPool();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> recorder =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          events.add(event.getFormattedMessage());
        }
      };

  @BeforeEach
  void recordEvents() {
    recorder.start();
    for (Logger logger : LOGGERS) {
      logger.setLevel(Level.INFO);
      logger.addAppender(recorder);
    }
  }

  @AfterEach
  void stopAll() {
    for (Logger logger : LOGGERS) {
      logger.setLevel(null);
      logger.detachAppender(recorder);
    }
    starts.shutdownNow();
    starts.close();
    // Together, because whichever node is the primary needs the storage of another host to flush.
    try (ExecutorService stops = Executors.newCachedThreadPool()) {
      running.values().forEach(host -> stops.execute(host::close));
    }
  }

  @Test
  void storageLeavesOnlyAfterThePromotionAndHandsOverItsChunks() throws Exception {
    int port = TestPorts.freeBase();
    String[] init = {
      "init",
      "--dir",
      "" + root,
      "--port",
      "" + port,
      "h1=127.0.0.1",
      "h2=127.0.0.2",
      "h3=127.0.0.3"
    };
    Tool.run(init, Tool.asOptions(Tool.SMALL + TestSite.SHARED_MACHINE)).done();
    start(HOSTS);
    List<String> proxies = HOSTS.stream().map(host -> url(host, port + PROXY_OFFSET)).toList();
    TransferLoad load = new TransferLoad(proxies);
    try {
      for (int host : Boolean.getBoolean("polarj.campaign") ? HOSTS : List.of(1)) {
        start(HOSTS.stream().filter(each -> !running.containsKey(each)).toList());
        stopAsPrimary(host, load);
        try (SqlSession sql = SqlSession.open(proxies.get(host % HOSTS.size()))) {
          assertThat(load.verify(sql)).isPositive();
        }
      }
    } finally {
      load.stop();
    }
  }

  private void stopAsPrimary(int host, TransferLoad load) {
    TestSite.await("the cluster is healthy", () -> tool(host, "host", "wait").code() == 0);
    TestSite.await(
        "h" + host + " is the primary",
        () ->
            tool(host, "switchover", "--to", "node-" + host).err().contains("already the primary"));
    load.awaitEveryWriter();
    events.clear();
    long startNanos = System.nanoTime();
    Objects.requireNonNull(running.remove(host)).close();
    load.awaitEveryWriter();
    System.out.printf("h%d: writes paused for %s%n", host, load.longestGapAfter(startNanos));

    assertThat(String.join("\n", events))
        .containsPattern(
            "(?s)the promotion of node-\\d took \\d+ ms: election \\d+, fencing \\d+, mount \\d+,"
                + " redo scan \\d+ \\(\\d+ groups read, [^)]+ adopted\\), engine \\d+,"
                + " services \\d+, lease wait \\d+\n"
                + ".*node %d01: transferred the leadership".formatted(host));
  }

  private void start(List<Integer> hosts) throws Exception {
    for (Future<?> start : hosts.stream().map(this::launch).toList()) {
      start.get(TestSite.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  private Future<?> launch(int host) {
    TopologySource bundle =
        TopologySource.file(data(host), Optional.empty(), Optional.empty(), false);
    ClusterStart start = new ClusterStart(data(host), bundle, false, Optional.empty());
    return starts.submit(() -> running.put(host, start.run(_ -> {})));
  }

  private Path data(int host) {
    return root.resolve("h" + host);
  }

  private Tool tool(int host, String... line) {
    return Tool.run(line, "--data", data(host).toString());
  }

  private String url(int host, int port) {
    return "jdbc:mariadb://127.0.0.%d:%d/?user=root&password=%s"
        .formatted(host, port, Settings.read(data(1)).users().get("root"));
  }
}
