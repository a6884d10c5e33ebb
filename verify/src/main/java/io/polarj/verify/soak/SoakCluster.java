package io.polarj.verify.soak;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Archive;
import io.polarj.testbed.site.LocalHost;
import io.polarj.testbed.site.ProcessProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A one-process cluster in a child JVM, which keeps the clients out of its measurements. */
final class SoakCluster implements AutoCloseable {
  static final String HOST = "127.0.0.1";

  private static final int REPLICAS = 2;
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** Every cache and log is small enough to cycle within minutes. */
  private static final Map<String, String> SETTINGS =
      Map.ofEntries(
          Map.entry("volume.size", "2G"),
          Map.entry("chunk.size", "256M"),
          Map.entry("disk.size", "4G"),
          Map.entry("disk.wal.size", "32M"),
          Map.entry("lognode.size", "64M"),
          Map.entry("buffer.pool.size", "16M"),
          Map.entry("replica.buffer.pool.size", "8M"),
          Map.entry("redo.file.size", "4M"),
          Map.entry("redo.age.max", "16M"),
          Map.entry("binlog", "on"),
          Map.entry("binlog.retention", "90s"),
          Map.entry("read.consistency", "strict"),
          // Each sample pauses the process for a full collection.
          Map.entry("raft.election", "1500ms"),
          Map.entry("failover.timeout", "20s"));

  /**
   * With a fixed, resident heap and a trimmed C heap, resident memory changes only with native
   * memory in use. The last two options keep dead objects and idle soft references out of the
   * heap's size.
   */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xms768m",
          "-Xmx768m",
          "-XX:+AlwaysPreTouch",
          "-XX:MaxDirectMemorySize=6g",
          "-XX:TrimNativeHeapInterval=5000",
          "-XX:MarkSweepDeadRatio=0",
          "-XX:SoftRefLRUPolicyMSPerMB=50");

  private final Path root;
  private final int port;
  private final Archive archive;
  private final LocalHost host;

  SoakCluster(Path root, int port, Map<String, String> overrides) throws IOException {
    this.root = root;
    this.port = port;
    archive = Archive.in(root);
    Map<String, String> settings = new TreeMap<>(SETTINGS);
    settings.putAll(overrides);
    Map.of("backup.archive", archiveDirectory(), "proxy.port", proxyPort())
        .forEach((key, value) -> {
          if (settings.put(key, value.toString()) != null) {
            throw new StartException(
                "the soak run chooses " + key + " itself; remove it from --set");
          }
        });
    host = new LocalHost(root, settings, JVM_OPTIONS, "--port=" + port, "--readers=" + REPLICAS);
  }

  void start() throws IOException {
    host.start();
    host.awaitReady();
    System.out.println("the cluster runs as process " + host.handle().pid());
  }

  void stop() {
    host.stop();
  }

  @Override
  public void close() {
    host.close();
  }

  List<String> loggedErrors() {
    return host.allOutput()
        .filter(line ->
            line.startsWith("error: ")
                || line.contains(" ERROR [")
                || line.startsWith("Exception in thread"))
        .toList();
  }

  Path data() {
    return host.data();
  }

  Path archiveDirectory() {
    return archive.directory();
  }

  Archive archive() {
    return archive;
  }

  ProcessProbe probe() {
    return new ProcessProbe(host.handle(), root.resolve("probe.out"));
  }

  int proxyPort() {
    return port + 99;
  }

  Endpoint primary() {
    return endpoint(port);
  }

  Endpoint replica(int number) {
    return endpoint(port + 1 + number % REPLICAS);
  }

  Endpoint proxy() {
    return endpoint(proxyPort());
  }

  List<Endpoint> endpoints() {
    return List.of(primary(), replica(0), replica(1), proxy());
  }

  private static Endpoint endpoint(int port) {
    return new Endpoint(
        "jdbc:mariadb://%s:%s/soak?socketTimeout=%s&connectTimeout=%<s"
            .formatted(HOST, port, LIMIT.toMillis()),
        "root",
        "",
        true);
  }
}
