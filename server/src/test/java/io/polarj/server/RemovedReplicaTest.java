package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.cluster.TopologySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long {@code polarj reader remove} lasts in each topology. */
@NullMarked
@Tag("exclusive")
@Tag("nightly")
final class RemovedReplicaTest {
  @TempDir Path root;
  private final Map<Integer, Cluster> running = new ConcurrentHashMap<>();

  @AfterEach
  void stopAll() {
    Stream.of(1, 2, 3).map(running::remove).filter(Objects::nonNull).forEach(Cluster::close);
  }

  @Test
  void onSeveralHostsItLastsUntilTheReplicaIsAdded() throws Exception {
    String[] init = {
      "init",
      "--dir",
      root.toString(),
      "--port",
      "" + TestPorts.baseForSeveralHosts(),
      "h1=127.0.0.1",
      "h2=127.0.0.2",
      "h3=127.0.0.3"
    };
    Tool.run(
            init,
            Tool.asOptions(Tool.SMALL_SIZES + "replica.buffer.pool.size = 16M\nloop.idle = block"))
        .done();
    start(1, 2, 3);
    makePrimary(1);
    tool(1, "reader", "remove", "node-3").done();

    makePrimary(2);
    restart(3);
    tool(3, "host", "wait", "--local").done();
    assertThat(nodes()).containsExactlyInAnyOrder("node-1", "node-2");
    restart(2); // The primary's host.
    assertThat(nodes()).doesNotContain("node-3");

    assertThat(tool(1, "reader", "add").done().out()).startsWith("node-3");
    restart(3);
    LongWait.until("node-3 has returned", () -> nodes().size() == 3);

    makePrimary(1);
    Objects.requireNonNull(running.remove(3)).close();
    CompletableFuture<Tool> removal =
        CompletableFuture.supplyAsync(
            () -> tool(1, "reader", "remove", "node-3"), work -> Thread.ofPlatform().start(work));
    start(3);
    removal.get(LongWait.LIMIT.toSeconds(), TimeUnit.SECONDS).done();
    restart(3);
    assertThat(nodes()).containsExactlyInAnyOrder("node-1", "node-2");
  }

  @Test
  void onOneHostItOutlastsTheRestartsOfRolesButNotOfTheCluster() throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(data(1), 2, true, "")) {
      cluster.tool("reader", "remove", "replica-2").done();
      for (String role : List.of("polarctrl", "primary")) {
        ProcessHandle victim = process(role).orElseThrow();
        victim.destroyForcibly();
        LongWait.until(
            role + " has restarted",
            () ->
                process(role).filter(next -> next.pid() != victim.pid()).isPresent()
                    && cluster.tool("host", "wait").code() == 0);
        assertThat(nodes()).containsExactlyInAnyOrder("primary", "replica-1");
        assertThat(processes("replica")).hasSize(1);
      }
    }
    running.put(1, new ClusterStart(data(1), 2, TestPorts.freeBase(), false).run(_ -> {}));
    assertThat(nodes()).containsExactlyInAnyOrder("primary", "replica-1", "replica-2");
  }

  private Optional<ProcessHandle> process(String role) {
    return processes(role).findAny();
  }

  /** The children of this JVM that were started in the role. */
  private Stream<ProcessHandle> processes(String role) {
    return ProcessHandle.current()
        .children()
        .filter(child -> arguments(child).containsAll(List.of(role, data(1).toString())));
  }

  /** {@code ProcessHandle.info} omits the arguments of a long command line. */
  private static List<String> arguments(ProcessHandle process) {
    try {
      return List.of(Files.readString(Path.of("/proc/" + process.pid() + "/cmdline")).split("\0"));
    } catch (IOException _) {
      return List.of(); // It has ended.
    }
  }

  private List<String> nodes() throws IOException {
    return new ObjectMapper()
        .readTree(tool(1, "status", "--json").out())
        .path("nodes")
        .findValuesAsText("name");
  }

  private void makePrimary(int host) {
    LongWait.until(
        "h" + host + " is the primary",
        () -> tool(1, "switchover", "--to", "node-" + host).err().contains("already the primary"));
  }

  private void restart(int host) throws Exception {
    Objects.requireNonNull(running.remove(host)).close();
    start(host);
  }

  private void start(Integer... hosts) throws Exception {
    CompletableFuture.allOf(
            Stream.of(hosts)
                .map(host ->
                    CompletableFuture.runAsync(
                        () -> running.put(host, launch(host)),
                        work -> Thread.ofPlatform().start(work)))
                .toArray(CompletableFuture[]::new))
        .get(LongWait.LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private Cluster launch(int host) {
    TopologySource bundle = TopologySource.file(data(host), Optional.empty(), Optional.empty());
    return new ClusterStart(data(host), bundle, false, Optional.empty()).run(_ -> {});
  }

  private Path data(int host) {
    return root.resolve("h" + host);
  }

  private Tool tool(int host, String... line) {
    return Tool.run(line, "--data", data(host).toString());
  }
}
