package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.Settings;
import io.polarj.server.config.TopologyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Hosts on a bridge inside a {@link Sandbox}. Clients and tools have the bridge's own address, so
 * they outlive every host.
 */
final class TestSite {
  static final String SUBNET = "10.0.0.";
  static final String OUTSIDE = SUBNET + 254;
  static final String BRIDGE = "site";
  static final int PORT = 3406;
  static final Duration LIMIT = Duration.ofMinutes(4);
  private static final int LOG_LINES = 40;

  /**
   * Over a dozen JVMs share the processors. Failure detection of the database keeps its defaults.
   */
  static final String SHARED_MACHINE =
      """
      replica.buffer.pool.size = 16M
      loop.idle = block
      raft.election = 1s
      """;

  final List<TestHost> hosts = new ArrayList<>();
  final Path root;
  private Path bundles;
  private volatile boolean starting;
  private final long startNanos = System.nanoTime();

  TestSite(Path root) throws IOException, InterruptedException {
    this.root = root;

    Program.run("mount", "-t", "tmpfs", "none", "/run"); // for the names of the namespaces
    TestHost.ip("link set lo up");
    TestHost.ip("link add " + BRIDGE + " address 02:00:00:00:00:fe type bridge");
    TestHost.ip("addr add " + OUTSIDE + "/24 dev " + BRIDGE);
    TestHost.ip("link set " + BRIDGE + " up");
  }

  /** Connects another machine, which has no data directory yet. */
  TestHost addHost() throws IOException, InterruptedException {
    TestHost host = new TestHost(hosts.size() + 1, root);
    hosts.add(host);
    return host;
  }

  /** Writes the bundles of a new cluster on all hosts. {@code settings} has one on each line. */
  void init(String settings) throws IOException {
    bundles = Files.createTempDirectory(root, "bundles");
    init(hosts, Tool.asOptions(Tool.SMALL + SHARED_MACHINE + settings));
  }

  /** Runs {@code polarj init} on this cluster's directory, for these new hosts. */
  void init(List<TestHost> added, String... options) {
    List<String> line = new ArrayList<>(List.of("init", "--dir", bundles.toString()));
    added.forEach(host -> line.add(host.name + "=" + host.address));
    Tool.run(line.toArray(String[]::new), options).done();
  }

  /** Replaces the first match in the topology, and writes the bundles again. */
  void editTopology(String regex, String replacement) throws IOException {
    Path file = bundles.resolve(TopologyFile.FILE);
    String text = Files.readString(file);
    assertThat(text).containsPattern(regex);
    PrivateFiles.write(file, text.replaceFirst(regex, replacement));
    init(List.of());
  }

  /** Copies each host's bundle to its data directory. */
  void install(List<TestHost> some) throws IOException, InterruptedException {
    for (TestHost host : some) {
      Program.run("cp", "-aT", bundles.resolve(host.name).toString(), host.data.toString());
    }
  }

  void start(List<TestHost> some) throws IOException, InterruptedException {
    starting = true;
    for (TestHost host : some) {
      host.start();
    }
    for (TestHost host : some) {
      host.awaitReady();
    }
    awaitHealthy(some.getFirst());
    starting = false;
  }

  boolean isStarting() {
    return starting;
  }

  /** A takeover can outlast a tool's patience on a slow machine, so the tool is repeated. */
  void awaitHealthy(TestHost via) {
    await("the cluster is healthy", () -> via.tool("host", "wait", "--timeout", "30").code() == 0);
  }

  JsonNode status(TestHost via) throws IOException {
    Tool[] last = new Tool[1];
    await(
        "a node takes writes",
        () -> {
          last[0] = via.tool("status", "--json");
          return last[0].code() == 0;
        });
    return new ObjectMapper().readTree(last[0].out());
  }

  TestHost primary(TestHost via) throws IOException {
    return hostOf(status(via).path("nodes"), "role", "primary");
  }

  TestHost activePolarCtrl(TestHost via) throws IOException {
    return hostOf(status(via).path("polarctrl"), "state", "active");
  }

  private TestHost hostOf(JsonNode rows, String field, String value) {
    String address =
        rows.valueStream()
            .filter(row -> row.path(field).asText().equals(value))
            .findFirst()
            .orElseThrow()
            .path("address")
            .asText();
    return hosts.stream()
        .filter(host -> address.startsWith(host.address + ":"))
        .findFirst()
        .orElseThrow();
  }

  void makePrimary(TestHost host) {
    await(
        host.name + " is the primary",
        () -> primary(host) == host || host.tool("switchover", "--to", host.node()).code() == 0);
  }

  List<TestHost> others(TestHost host) {
    return hosts.stream().filter(other -> other != host).toList();
  }

  String url(TestHost host, int port) {
    return "jdbc:mariadb://%s:%d/?user=root&password=%s"
        .formatted(host.address, port, settings().users().get("root"));
  }

  Settings settings() {
    return Settings.read(hosts.getFirst().data);
  }

  SqlSession sql(TestHost host) throws SQLException {
    return SqlSession.open(url(host, PORT));
  }

  void log(String message) {
    System.out.printf(
        "[%3d s] %s%n", Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(), message);
  }

  /** Prints the end of every log, because the directory is deleted after a failure too. */
  void printLogs() throws IOException {
    try (Stream<Path> files = Files.walk(root, 4)) {
      for (Path file :
          files.filter(path -> path.toString().matches(".*\\.(log|out)")).sorted().toList()) {
        List<String> lines = Files.readAllLines(file);
        System.out.println("--- " + root.relativize(file));
        lines
            .subList(Math.max(0, lines.size() - LOG_LINES), lines.size())
            .forEach(System.out::println);
      }
    }
  }

  static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .atMost(LIMIT)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(50))
        .until(condition);
  }
}
