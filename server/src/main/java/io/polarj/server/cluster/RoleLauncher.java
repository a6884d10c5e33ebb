package io.polarj.server.cluster;

import io.polarj.pfs.polarswitch.ring.SwitchDaemon;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.node.NodeSpec;
import io.polarj.storage.store.DiskOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Starts a host's roles as supervised processes, and stops them in reverse order. */
final class RoleLauncher implements AutoCloseable {
  /** Extra heap for a database node: the copies made of a statement that fills a 64 MiB packet. */
  private static final long STATEMENT_HEAP_BYTES = 640L << 20;

  private final ArrayDeque<AutoCloseable> running = new ArrayDeque<>();
  private final Path data;
  private final Path logs;
  private final Settings settings;

  RoleLauncher(Path data, Settings settings) {
    this.data = data;
    this.settings = settings;
    try {
      this.logs = Files.createDirectories(data.resolve("log"));
    } catch (IOException e) {
      throw new StartException("cannot create the log directory in " + data + ": " + e, e);
    }
  }

  RoleProcess polarCtrl() {
    return start("polarctrl", 0, List.of("polarctrl"));
  }

  /** Starts the ChunkServers and, if configured, PolarSwitch. Returns their descriptions. */
  List<String> startStorage(ClusterIdentity cluster, Consumer<String> progress) {
    List<RoleProcess> servers = new ArrayList<>();
    if (cluster.chunkServers() > 0) {
      progress.accept("chunkservers");
    }
    for (int node : cluster.localChunkServers()) {
      servers.add(
          start(
              "chunkserver-" + node,
              DiskOptions.blockMemory(settings.diskBytes()),
              List.of("chunkserver", "--node", String.valueOf(node))));
    }
    List<String> descriptions = new ArrayList<>();
    servers.forEach(server -> descriptions.add(server.awaitReady()));
    if (settings.switchDaemon()) {
      progress.accept("polarswitch");
      RoleProcess daemon = start("polarswitch", 0, List.of("polarswitch"));
      descriptions.add(daemon.awaitReady());
      Path socket = settings.switchSocket(data);
      running.push(HangWatch.start("polarswitch", daemon, () -> SwitchDaemon.alive(socket)));
    }
    return descriptions;
  }

  /** Starts a database node and waits until it serves. The caller stops it. */
  RoleProcess node(NodeSpec spec, Ports ports, LongConsumer onExit) {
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
    return ready(process);
  }

  /** Starts the proxy and waits until it listens. The caller stops it, before the nodes. */
  RoleProcess proxy(int port) {
    List<String> arguments = List.of("proxy", "--own-port", String.valueOf(port));
    RoleProcess process =
        new RoleProcess("proxy", command(STATEMENT_HEAP_BYTES, 0, arguments), logs);
    return ready(process);
  }

  private static RoleProcess ready(RoleProcess process) {
    try {
      process.awaitReady();
      return process;
    } catch (RuntimeException e) {
      process.close();
      throw e;
    }
  }

  /** Starts {@code polarj role} with these arguments, until this launcher is closed. */
  RoleProcess start(String name, long dataHeap, List<String> arguments) {
    RoleProcess started = new RoleProcess(name, command(dataHeap, 0, arguments), logs);
    running.push(started);
    return started;
  }

  /**
   * The command line of a role's process.
   *
   * @param dataHeap heap for its data, in addition to {@code process.heap}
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
            "-XX:MaxNewSize=" + (heap / 3 >> 20) + "m", // the same for every role
            "-XX:+UseSerialGC",
            "-XX:MaxDirectMemorySize=" + ((poolBytes + heap + (512L << 20)) >> 20) + "m",
            "-D" + Background.OWN_GROUP + "=true");
    return JavaCommand.of(options, all);
  }

  @Override
  public void close() {
    EmbeddedCluster.stop(running);
  }
}
