package io.polarj.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A small cluster with its proxy and the table {@code shop.t}. */
final class ProxiedCluster implements Cluster {
  static final List<String> DRIVERS = List.of("mariadb", "mysql");

  private final Path data;
  private final int port = TestPorts.freeBase();
  private final List<String> startSteps = new CopyOnWriteArrayList<>();
  private final Cluster cluster;

  ProxiedCluster(Path data, int readers, boolean processes, String settings) throws Exception {
    this.data = Files.createDirectories(data);
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL + settings);
    cluster = new ClusterStart(data, readers, port, processes).run(startSteps::add);
    try (SqlSession session =
        SqlSession.open("jdbc:mariadb://127.0.0.1:" + proxyPort() + "/?user=root")) {
      session.run(
          "CREATE DATABASE shop",
          "CREATE TABLE shop.t (id INT PRIMARY KEY AUTO_INCREMENT, v VARCHAR(200))");
    }
  }

  static ConditionFactory await() {
    return Awaitility.await().atMost(Duration.ofMinutes(2)).pollInSameThread();
  }

  List<String> startSteps() {
    return startSteps;
  }

  int replicaPort(int number) {
    return port + number;
  }

  static String url(String driver, int port, String options) {
    return "jdbc:%s://127.0.0.1:%d/shop?user=root&sslMode=DISABLED&useServerPrepStmts=true&maxAllowedPacket=67108864%s"
        .formatted(driver, port, options);
  }

  int port() {
    return port;
  }

  int proxyPort() {
    return port + 99;
  }

  SqlSession open(String driver, String options) throws SQLException {
    return SqlSession.open(url(driver, proxyPort(), options));
  }

  SqlSession direct() throws SQLException {
    return SqlSession.open(url("mariadb", port, ""));
  }

  Tool tool(String... words) {
    return Tool.run(words, "--data", data.toString());
  }

  /** The process of a node that has this role now. */
  Optional<Long> pid(String role) throws IOException {
    return status()
        .path("nodes")
        .valueStream()
        .filter(node -> node.get("role").asText().equals(role))
        .map(node -> node.get("pid").asLong())
        .findAny();
  }

  JsonNode status() throws IOException {
    return new ObjectMapper().readTree(tool("status", "--json").out());
  }

  @Override
  public List<String> endpoints() {
    return cluster.endpoints();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
