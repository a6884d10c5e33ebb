package io.polarj.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.Settings;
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
 * Hosts on a bridge inside a {@link Sandbox}. Clients, tools and PolarCtrl's database have the
 * bridge's own address, so they outlive every host.
 */
final class TestSite {
  static final String SUBNET = "10.0.0.";
  static final String OUTSIDE = SUBNET + 254;
  static final String BRIDGE = "site";
  static final int PORT = 3406;
  static final Duration LIMIT = Duration.ofMinutes(4);
  private static final int LOG_LINES = 40;

  /** A dozen JVMs share the processors. Failure detection of the database keeps its defaults. */
  private static final String SHARED_MACHINE =
      """

      replica.buffer.pool.size = 16M
      loop.idle = block
      raft.election = 1s
      """;

  final List<TestHost> hosts = new ArrayList<>();
  final Path root;
  final Path topology;
  final PostgresServer postgres;
  private final long startNanos = System.nanoTime();

  TestSite(Path root) throws IOException, InterruptedException {
    this.root = root;
    topology = root.resolve("topology.conf");
    Program.run("mount", "-t", "tmpfs", "none", "/run"); // for the names of the namespaces
    TestHost.ip("link set lo up");
    TestHost.ip("link add " + BRIDGE + " address 02:00:00:00:00:fe type bridge");
    TestHost.ip("addr add " + OUTSIDE + "/24 dev " + BRIDGE);
    TestHost.ip("link set " + BRIDGE + " up");
    postgres = new PostgresServer(root.resolve("postgres"), OUTSIDE);
  }

  TestHost addHost() throws IOException, InterruptedException {
    TestHost host = new TestHost(hosts.size() + 1, root);
    hosts.add(host);
    Tool.run("certs", "--dir", root.resolve("ca").toString(), host.name + "=" + host.address)
        .done();
    install(host);
    return host;
  }

  /** Prepares an empty data directory with the host's certificates. */
  void install(TestHost host) throws IOException, InterruptedException {
    PrivateFiles.createDirectories(host.data);
    Program.run(
        "cp",
        "-a",
        root.resolve("ca").resolve(host.name).toString(),
        host.data.resolve("security").toString());
  }

  /** Writes the topology, with a section for each host that ends with its entry of {@code more}. */
  void writeTopology(String common, String... more) throws IOException {
    StringBuilder text = new StringBuilder(common).append(SHARED_MACHINE);
    for (TestHost host : hosts) {
      text.append(
          "[host %s]\nid = %d\naddress = %s\n%s\n"
              .formatted(host.name, host.id, host.address, more[host.id - 1]));
    }
    PrivateFiles.write(topology, text.toString());
  }

  void start(List<TestHost> some) throws IOException, InterruptedException {
    for (TestHost host : some) {
      host.start(topology);
    }
    for (TestHost host : some) {
      host.awaitReady();
    }
    awaitHealthy(some.getFirst());
  }

  /** A takeover can outlast a tool's patience on a slow machine, so the tool is repeated. */
  void awaitHealthy(TestHost via) {
    await("the cluster is healthy", () -> via.tool("host", "wait", "--timeout", "30").code() == 0);
  }

  JsonNode status(TestHost via) throws IOException {
    Tool[] last = new Tool[1];
    await("a node takes writes", () -> (last[0] = via.tool("status", "--json")).code() == 0);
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
    try (Stream<Path> files = Files.walk(root, 3)) {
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
