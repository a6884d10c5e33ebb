package io.polarj.tools.trial;

import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.ChunkServerRole;
import io.polarj.server.role.Networks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * PolarCtrl and ChunkServers as processes on loopback sockets, without a database. They exit when
 * this object is closed or this process exits.
 */
final class StorageProcesses implements AutoCloseable {
  private static final String HOST = "127.0.0.1";

  private final Path data;
  private final ClusterIdentity cluster;
  private final RoleJvm polarCtrl;
  private final TreeMap<Integer, RoleJvm> servers = new TreeMap<>();
  private final RoleJvm polarSwitch;
  private final Thread shutdownHook = new Thread(this::killAll, "end-processes");

  private StorageProcesses(Path data, ClusterIdentity cluster, List<String> jvmOptions)
      throws IOException {
    this.data = data;
    this.cluster = cluster;
    Path logs = Files.createDirectories(data.resolve("log"));
    this.polarCtrl = role("polarctrl", jvmOptions, List.of("polarctrl"), logs);
    this.polarSwitch = role("polarswitch", jvmOptions, List.of("polarswitch"), logs);
    for (int node = 1; node <= cluster.chunkServers(); node++) {
      List<String> arguments = List.of("chunkserver", "--node", String.valueOf(node));
      servers.put(node, role("chunkserver-" + node, jvmOptions, arguments, logs));
    }
  }

  private RoleJvm role(String name, List<String> jvmOptions, List<String> arguments, Path logs) {
    List<String> options = new ArrayList<>(jvmOptions);
    options.add("-Dpolarj.log.dir=" + logs);
    List<String> all = new ArrayList<>(List.of("role"));
    all.addAll(arguments);
    all.addAll(List.of("--data", data.toString()));
    return new RoleJvm(name, options, all, logs);
  }

  /**
   * Starts a new cluster in an empty directory.
   *
   * @param port PolarCtrl's port. The ChunkServers' ports follow, and the admin API is at port +
   *     81.
   */
  static StorageProcesses start(
      Path data, int servers, int port, Map<String, String> settings, List<String> jvmOptions) {
    try {
      Files.createDirectories(data);
      ClusterIdentity cluster =
          new ClusterIdentity(new SecureRandom().nextLong() | 1, HOST, port, servers);
      cluster.write(data);
      StringBuilder text = new StringBuilder("chunkservers = " + servers + "\n");
      settings.forEach((key, value) -> text.append(key).append(" = ").append(value).append('\n'));
      Files.writeString(data.resolve(Settings.FILE), text.toString());
      Settings.read(data); // validate before starting any process
      StorageProcesses processes = new StorageProcesses(data, cluster, jvmOptions);
      try {
        processes.startAll();
        return processes;
      } catch (RuntimeException e) {
        processes.close();
        throw e;
      }
    } catch (IOException e) {
      throw new StartException("cannot write to " + data + ": " + e.getMessage(), e);
    }
  }

  private void startAll() {
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    polarCtrl.start();
    servers.values().forEach(RoleJvm::start);
    polarCtrl.awaitReady();
    servers.values().forEach(RoleJvm::awaitReady);
  }

  /** The networks for a client in this process, with the transport that the roles use. */
  Networks networks() {
    return Networks.separate(cluster, Settings.read(data));
  }

  /** Like {@link #networks}, but through the PolarSwitch daemon, which must be running. */
  Networks networksThroughDaemon() {
    Settings settings = Settings.read(data);
    return Networks.throughDaemon(cluster, settings, settings.switchSocket(data));
  }

  ClusterIdentity cluster() {
    return cluster;
  }

  RoleJvm polarCtrl() {
    return polarCtrl;
  }

  /** The daemon's process. The caller must start it. */
  RoleJvm polarSwitch() {
    return polarSwitch;
  }

  RoleJvm server(int node) {
    return servers.get(node);
  }

  List<Integer> nodes() {
    return List.copyOf(servers.keySet());
  }

  List<RoleJvm> all() {
    List<RoleJvm> all = new ArrayList<>(servers.values());
    all.add(polarCtrl);
    return all;
  }

  /** Destroys what a killed ChunkServer had on its disk. Its next start formats one at once. */
  void wipe(int node) {
    Path disk = ChunkServerRole.diskFile(data, node);
    delete(disk);
    try {
      PrivateFiles.write(disk.resolveSibling(KnownDisks.FORMAT_REQUEST), "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void killAll() {
    polarSwitch.close();
    all().forEach(RoleJvm::close);
  }

  @Override
  public void close() {
    killAll();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException e) {
      return; // the JVM is already shutting down
    }
  }

  static void delete(Path directory) {
    try {
      Directories.delete(directory);
    } catch (IOException e) {
      throw new StartException("cannot remove " + directory + ": " + e.getMessage(), e);
    }
  }
}
