package io.polarj.server.embedded;

import io.polarj.pfs.mount.ClusterAddress;
import io.polarj.pfs.mount.RemoteVolume;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.PortBlock;
import io.polarj.server.config.ChunkSize;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A whole cluster inside the caller's JVM, on free loopback ports. It is meant for tests:
 *
 * <pre>{@code
 * try (var cluster = EmbeddedPolarJ.start(directory);
 *     var connection = DriverManager.getConnection(cluster.jdbcUrl("shop"))) {
 *   ...
 * }
 * }</pre>
 *
 * <p>A new directory without a {@code polarj.conf} gets one with small sizes.
 */
public final class EmbeddedPolarJ implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedPolarJ.class);
  private static final String SMALL_SETTINGS =
      """
      volume.size = 512M
      chunk.size = 64M
      disk.size = 2G
      disk.wal.size = 16M
      buffer.pool.size = 32M
      replica.buffer.pool.size = 16M
      redo.file.size = 4M
      redo.age.max = 32M
      """;

  private final Path directory;
  private final Cluster cluster;
  private final String host;
  private final PortBlock ports;
  private final int replicas;

  private EmbeddedPolarJ(Path directory, PortBlock ports, int replicas) {
    this.directory = directory;
    this.cluster = new ClusterStart(directory, replicas, ports.base(), false).run(_ -> {});
    this.host = DataDirectory.readSqlAddress(directory).host();
    this.ports = ports;
    this.replicas = replicas;
  }

  /** Starts a primary without read replicas. */
  public static EmbeddedPolarJ start(Path directory) throws IOException {
    return start(directory, 0);
  }

  /** Creates or reopens the cluster in {@code directory}, and returns when it serves. */
  public static synchronized EmbeddedPolarJ start(Path directory, int replicas) throws IOException {
    if (!Object.class
        .getModule()
        .isExported("jdk.internal.misc", EmbeddedPolarJ.class.getModule())) {
      throw new StartException(
          "PolarJ needs the JVM option --add-exports java.base/jdk.internal.misc=ALL-UNNAMED");
    }
    Path data = PrivateFiles.createDirectories(directory.toAbsolutePath());
    if (ClusterIdentity.read(data) == null && Files.notExists(data.resolve(Settings.FILE))) {
      KnownDisks.requireNoCluster(data);
      PrivateFiles.write(data.resolve(Settings.FILE), SMALL_SETTINGS);
    }
    PortBlock ports = PortBlock.reserve();
    try {
      return new EmbeddedPolarJ(data, ports, replicas);
    } catch (RuntimeException e) {
      ports.close();
      throw e;
    }
  }

  /** The primary's SQL port. Replica {@code n} listens on this port plus {@code n}. */
  public int port() {
    return ports.base();
  }

  /** A URL for user root on the primary. The first connection creates the database. */
  public String jdbcUrl(String database) {
    return url(port(), database) + "&createDatabaseIfNotExist=true";
  }

  /** A URL for user root on a read replica, numbered from 1. */
  public String replicaJdbcUrl(int replica, String database) {
    Objects.checkIndex(replica - 1, replicas);
    return url(port() + replica, database);
  }

  /** Creates a PolarFS volume with an empty file system and three copies of every chunk. */
  public void createVolume(String name, long bytes) throws IOException {
    ClusterAddress address = ClusterAddress.ofDataDirectory(directory);
    var layout = new RemoteVolume.NewVolume(bytes, ChunkSize.of(bytes), 3, 0, 0);
    String warning =
        RemoteVolume.make(name, address, RemoteVolume.tcp(address), "embedded", layout);
    if (!warning.isEmpty()) {
      LOG.warn("volume {}: {}", name, warning);
    }
  }

  @Override
  public void close() {
    try (ports) {
      cluster.close();
    }
  }

  private String url(int nodePort, String database) {
    if (!database.matches("(?U)[\\w$-]+")) {
      throw new IllegalArgumentException(
          "a database name in a URL may have only letters, digits, _, $ and -: " + database);
    }
    // Connector/J 4 would require a trusted certificate. Both drivers know this spelling.
    return "jdbc:mariadb://%s:%d/%s?user=root&sslMode=DISABLED".formatted(host, nodePort, database);
  }
}
