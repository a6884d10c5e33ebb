package io.polarj.testbed.storage;

import io.polarj.pfs.polarswitch.FencedDevice;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.role.ChunkServerRole;
import io.polarj.server.role.Networks;
import io.polarj.testbed.campaign.ActiveFault;
import io.polarj.testbed.site.RoleJvm;
import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.support.ProcessorUse;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** PolarCtrl and ChunkServers as processes on loopback, with one raw volume and no database. */
@NullMarked
public final class StorageCluster implements AutoCloseable {
  public static final int MIN_SERVERS = 3;

  private static final List<String> BENCHMARK_JVM =
      List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:MaxDirectMemorySize=896m");

  public record Layout(int servers, long volumeBytes, long chunkBytes) {}

  public interface Benchmark {
    void run(StorageCluster cluster) throws IOException, InterruptedException;
  }

  private final Path data;
  private final Layout layout;
  private final ClusterIdentity identity;
  private final RoleJvm polarCtrl;
  private final RoleJvm polarSwitch;
  private final List<RoleJvm> servers = new ArrayList<>();
  private final ClusterState state;
  private @Nullable TrialVolume volume;

  /** PolarCtrl has the port, and those of the ChunkServers follow. */
  public StorageCluster(
      Path data, int port, Layout layout, Map<String, String> settings, List<String> jvmOptions)
      throws IOException {
    this.data = data;
    this.layout = layout;
    Map<String, String> all = new TreeMap<>(settings);
    all.putIfAbsent("chunkservers", String.valueOf(layout.servers()));
    all.putIfAbsent("volume.size", String.valueOf(layout.volumeBytes()));
    all.putIfAbsent("chunk.size", String.valueOf(layout.chunkBytes()));
    Settings.read(Workspace.configure(data, all)); // validates before any process starts
    identity =
        new ClusterIdentity(new SecureRandom().nextLong() | 1, "127.0.0.1", port, layout.servers());
    identity.write(data);
    polarCtrl = new RoleJvm("polarctrl", data, jvmOptions, "polarctrl");
    polarSwitch = new RoleJvm("polarswitch", data, jvmOptions, "polarswitch");
    for (int node = 1; node <= layout.servers(); node++) {
      servers.add(
          new RoleJvm(
              "chunkserver-" + node,
              data,
              jvmOptions,
              "chunkserver",
              "--node",
              String.valueOf(node)));
    }
    state = new ClusterState(identity);
  }

  /** Gives the benchmark a temporary cluster, which it has yet to start. */
  public static void measure(
      Workspace.OnLoopback workspace,
      Layout layout,
      Map<String, String> settings,
      Benchmark benchmark)
      throws IOException, InterruptedException {
    workspace.use(root -> {
      try (StorageCluster cluster =
          new StorageCluster(
              root, workspace.port(), layout, workspace.settings(settings), BENCHMARK_JVM)) {
        benchmark.run(cluster);
        System.out.println(ProcessorUse.loadAverage());
      }
    });
  }

  public void start() throws IOException {
    RoleJvm.startAll(roles());
    volume = TrialVolume.create(this, layout.volumeBytes(), layout.chunkBytes());
  }

  Path data() {
    return data;
  }

  ClusterIdentity identity() {
    return identity;
  }

  public ClusterState state() {
    return state;
  }

  public TrialVolume volume() {
    return Objects.requireNonNull(volume, "the cluster has not been started");
  }

  /** The networks for a client in this process, with the transport that the roles use. */
  Networks networks() {
    return Networks.separate(identity, Settings.read(data));
  }

  /** Starts the PolarSwitch daemon, and opens the volume through it. */
  public FencedDevice openThroughDaemon() throws IOException {
    RoleJvm.startAll(List.of(polarSwitch));
    Settings settings = Settings.read(data);
    return volume().open(Networks.throughDaemon(identity, settings, settings.switchSocket(data)));
  }

  RoleJvm polarCtrl() {
    return polarCtrl;
  }

  public RoleJvm polarSwitch() {
    return polarSwitch;
  }

  public RoleJvm server(int node) {
    return servers.get(node - 1);
  }

  List<RoleJvm> servers() {
    return List.copyOf(servers);
  }

  /** PolarCtrl and the ChunkServers. */
  public List<RoleJvm> roles() {
    return Stream.concat(Stream.of(polarCtrl), servers.stream()).toList();
  }

  /** Kills a ChunkServer and destroys its disk. It returns with a new one when the fault ends. */
  public ActiveFault wipe(int node) throws IOException {
    server(node).kill();
    Path disk = ChunkServerRole.diskFile(data, node);
    Directories.delete(disk);
    PrivateFiles.write(disk.resolveSibling(KnownDisks.FORMAT_REQUEST), "");
    return () -> RoleJvm.startAll(List.of(server(node)));
  }

  @Override
  public void close() {
    try (state) {
      if (volume != null) {
        volume.close();
      }
    } finally {
      polarSwitch.kill();
      roles().forEach(RoleJvm::kill);
    }
  }
}
