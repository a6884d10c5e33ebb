package io.polarj.server.cluster;

import io.polarj.pfs.polarswitch.ring.SwitchDaemon;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.node.NodeSpec;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.route.DescriptorHandoff;
import io.polarj.storage.store.DiskOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Every role in a process of its own, with real sockets between them; this process keeps them
 * running.
 */
final class ProcessCluster implements Cluster {
  /** Extra heap for a database node: the copies made of a statement that fills a 64 MiB packet. */
  private static final long STATEMENT_HEAP_BYTES = 640L << 20;

  private final ArrayDeque<RoleProcess> running = new ArrayDeque<>();
  private final List<String> endpoints = new ArrayList<>();
  private final Path data;
  private final Path logs;
  private final Settings settings;
  private HangWatch switchWatch;
  private NodeSupervisor nodes;

  private ProcessCluster(Path data, Settings settings) throws IOException {
    this.data = data;
    this.settings = settings;
    this.logs = Files.createDirectories(data.resolve("log"));
  }

  static ProcessCluster start(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      Ports ports,
      Consumer<Networks> prepareVolume,
      Consumer<String> progress) {
    ProcessCluster processes;
    try {
      processes = new ProcessCluster(data, settings);
    } catch (IOException e) {
      throw new StartException("cannot create the log directory in " + data + ": " + e, e);
    }
    try {
      processes.run(cluster, ports, prepareVolume, progress);
      return processes;
    } catch (RuntimeException e) {
      processes.close();
      throw e;
    }
  }

  private void run(
      ClusterIdentity cluster,
      Ports ports,
      Consumer<Networks> prepareVolume,
      Consumer<String> progress) {
    progress.accept("polarctrl");
    await(role("polarctrl", 0, 0, List.of("polarctrl")));
    progress.accept("chunkservers");
    List<RoleProcess> storage = new ArrayList<>();
    for (int node = 1; node <= cluster.chunkServers(); node++) {
      storage.add(
          role(
              "chunkserver-" + node,
              DiskOptions.blockMemory(settings.diskBytes()),
              0,
              List.of("chunkserver", "--node", String.valueOf(node))));
    }
    storage.forEach(this::await);
    if (settings.switchDaemon()) {
      progress.accept("polarswitch");
      RoleProcess daemon = role("polarswitch", 0, 0, List.of("polarswitch"));
      await(daemon);
      Path socket = settings.switchSocket(data);
      switchWatch = HangWatch.start("polarswitch", daemon, () -> SwitchDaemon.alive(socket));
    }
    Networks networks = Networks.separate(cluster, settings);
    prepareVolume.accept(networks);
    nodes =
        new NodeSupervisor(
            cluster,
            networks,
            ports,
            new DescriptorHandoff(cluster.polarCtrl()),
            (spec, onExit) -> launchNode(spec, ports, onExit));
    endpoints.addAll(nodes.start(progress));
  }

  private Role launchNode(NodeSpec spec, Ports ports, LongConsumer onExit) {
    List<String> arguments =
        new ArrayList<>(
            spec.number() == 0
                ? List.of("primary")
                : List.of("replica", "--node", "" + spec.number(), "--own-port", "" + spec.port()));
    arguments.addAll(
        List.of("--port", "" + ports.primary(), "--read-only-port", "" + ports.readOnlyPrimary()));
    arguments.addAll(List.of("--supervised", "true"));
    long poolBytes =
        settings.primaryEngine().bufferPoolBytes() + settings.replicaEngine().bufferPoolBytes();
    RoleProcess process =
        new RoleProcess(
            spec.name(), command(STATEMENT_HEAP_BYTES, poolBytes, arguments), logs, onExit);
    try {
      process.awaitReady();
      return process;
    } catch (RuntimeException e) {
      process.close();
      throw e;
    }
  }

  private RoleProcess role(String name, long dataHeap, long poolBytes, List<String> arguments) {
    RoleProcess started = new RoleProcess(name, command(dataHeap, poolBytes, arguments), logs);
    running.push(started);
    return started;
  }

  /**
   * The command line of a role's process.
   *
   * @param dataHeap what its data may take of the heap, beside what every role has
   * @param poolBytes its buffer pool, outside of the heap
   */
  private List<String> command(long dataHeap, long poolBytes, List<String> arguments) {
    List<String> all = new ArrayList<>(List.of("role"));
    all.addAll(arguments);
    all.addAll(List.of("--data", data.toString()));
    long heap = settings.processHeap();
    List<String> options =
        List.of(
            "-Xmx" + (heap + dataHeap >> 20) + "m",
            "-XX:MaxNewSize=" + (heap / 3 >> 20) + "m", // garbage gets no more room than elsewhere
            "-XX:+UseSerialGC",
            "-XX:MaxDirectMemorySize=" + ((poolBytes + heap + (512L << 20)) >> 20) + "m",
            "-Dpolarj.log.dir=" + logs);
    return JavaCommand.of(options, all);
  }

  private void await(RoleProcess process) {
    endpoints.add(process.awaitReady());
  }

  @Override
  public List<String> endpoints() {
    return List.copyOf(endpoints);
  }

  @Override
  public void close() {
    if (nodes != null) {
      nodes.close();
    }
    if (switchWatch != null) {
      switchWatch.close();
    }
    while (!running.isEmpty()) {
      running.pop().close();
    }
  }
}
