package io.polarj.tools.sim.cluster;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.node.DatabaseNode;
import io.polarj.server.node.NodeEnvironment;
import io.polarj.server.role.Networks;
import io.polarj.storage.chunkserver.ChunkServer;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.store.DiskFormatter;
import io.polarj.tools.history.SqlPort;
import io.polarj.tools.sim.os.Machine;
import io.polarj.tools.sim.os.SimProcess;
import io.polarj.tools.sim.os.Tcp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A machine with a ChunkServer, a database node and a proxy, each in a process of its own. */
@NullMarked
final class Host {
  private static final Logger LOG = LoggerFactory.getLogger(Host.class);
  private static final long RESTART_NANOS = 1_000_000_000;

  enum Role {
    CHUNKSERVER,
    NODE,
    PROXY
  }

  private final Tcp tcp;
  private final Machine machine;
  private final ClusterIdentity cluster;
  private final Settings settings;
  private final RandomStream random;
  private final HostDisk disk;
  private final Map<Role, SimProcess> processes = new EnumMap<>(Role.class);
  private boolean formatted;

  Host(Tcp tcp, Machine machine, ClusterIdentity cluster, Settings settings, RandomStream random) {
    this.tcp = tcp;
    this.machine = machine;
    this.cluster = cluster;
    this.settings = settings;
    this.random = random;
    disk = new HostDisk(random.split("disk"));
  }

  Machine machine() {
    return machine;
  }

  ClusterIdentity cluster() {
    return cluster;
  }

  HostDisk disk() {
    return disk;
  }

  String nodeName() {
    return cluster.hosts().self().node();
  }

  SqlPort proxy() {
    return new SqlPort(machine.address(), SimProxy.PORT, "");
  }

  /** The role's most recent process. */
  SimProcess process(Role role) {
    return Objects.requireNonNull(processes.get(role));
  }

  void cutPower() {
    machine.cutPower();
    disk.losePower();
  }

  /** Starts the role unless it runs. */
  void start(Role role) {
    SimProcess previous = processes.get(role);
    if (!machine.hasPower() || (previous != null && previous.alive())) {
      return;
    }
    SimProcess process = machine.start(role.name().toLowerCase(Locale.ROOT));
    processes.put(role, process);
    switch (role) {
      case CHUNKSERVER -> process.loop().execute(() -> runChunkServer(process));
      case NODE -> process.spawn("main", () -> runNode(process));
      case PROXY -> process.loop().execute(() -> new SimProxy(tcp, process, cluster, settings));
    }
  }

  private void runChunkServer(SimProcess process) {
    int number = cluster.localChunkServers().getFirst();
    BlockDevice device = disk.open(process);
    ChunkServer server =
        new ChunkServer(
            ChunkServerConfig.of(
                    cluster.clusterId(),
                    number,
                    cluster.chunkServer(number),
                    machine.name(),
                    List.of(cluster.polarCtrl()))
                .with(config -> {
                  config.raft = settings.raft();
                  config.disk = settings.diskOptions();
                  config.scrub = settings.scrub();
                  config.copyBytesPerSecond = settings.copyRate();
                }),
            process.loop(),
            new MessageNetwork(tcp, process, process.loop()),
            device,
            null,
            new RandomStream(random.nextLong()));
    Runnable serve = () -> server.start((_, error) -> requireNo(error));
    if (formatted) {
      serve.run();
      return;
    }
    formatted = true;
    DiskGeometry geometry = DiskGeometry.of(HostDisk.BYTES, settings.walBytes(), 1 << 20);
    new DiskFormatter(device, null)
        .format(
            random.nextLong(),
            cluster.clusterId(),
            number,
            geometry,
            false,
            (_, error) -> {
              requireNo(error);
              serve.run();
            });
  }

  private static void requireNo(@Nullable IOException error) {
    if (error != null) {
      throw new UncheckedIOException("the disk does not open", error);
    }
  }

  private void runNode(SimProcess process) {
    Path data = Path.of(machine.name());
    int port = cluster.primaryPort();
    try {
      DatabaseNode.create(
              new NodeEnvironment(
                  data,
                  cluster,
                  settings,
                  Networks.separate(cluster, settings),
                  ThreadLoop.start("loop", IdleMode.BLOCK),
                  new NodeSpec(nodeName(), cluster.hosts().self().id(), port + 1, port, true),
                  arguments -> arguments,
                  new SpillSpace(data.resolve("spill"), Long.MAX_VALUE)))
          .join();
    } catch (StartException e) {
      LOG.warn("the node did not start, and is restarted", e);
      machine.kernel().execute(process::kill);
      machine.kernel().schedule(RESTART_NANOS, () -> start(Role.NODE));
    }
  }

  @Override
  public String toString() {
    return machine.name();
  }
}
