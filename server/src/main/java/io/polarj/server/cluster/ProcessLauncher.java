package io.polarj.server.cluster;

import io.polarj.logstore.page.PageSettings;
import io.polarj.pfs.polarswitch.ring.SwitchDaemon;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.route.DescriptorHandoff;
import io.polarj.server.route.Handoff;
import io.polarj.storage.store.DiskOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** Runs each role as a {@link RoleProcess}, with real sockets between them. */
final class ProcessLauncher implements Launcher {
  /** Extra heap for a node or proxy: the copies made of a statement that fills a 64 MiB packet. */
  private static final long STATEMENT_HEAP_BYTES = 640L << 20;

  /** The serial collector costs the least CPU, but its full collections grow with the heap. */
  private static final long MAX_SERIAL_HEAP_BYTES = 2L << 30;

  /** A ChunkServer's heap allows its disk to grow to this size, whatever the settings say. */
  private static final long GROWN_DISK_BYTES = 16L << 40;

  private final Path data;
  private final Path logs;
  private final Settings settings;
  private final Networks networks;
  private final Handoff handoff;
  private final int logMembers;

  ProcessLauncher(Path data, ClusterIdentity cluster, Settings settings) {
    this.data = data;
    this.settings = settings;
    networks = Networks.separate(cluster, settings);
    handoff = new DescriptorHandoff(cluster.polarCtrl());
    logMembers = LogMemberSpec.local(cluster).size();
    try {
      logs = Files.createDirectories(data.resolve("log"));
    } catch (IOException e) {
      throw new StartException("cannot create the log directory in " + data + ": " + e, e);
    }
  }

  @Override
  public Role launch(RoleSpec spec, LongConsumer onExit) {
    RoleProcess process =
        new RoleProcess(
            spec.name(), command(spec), logs, spec instanceof RoleSpec.Node ? onExit : null);
    try {
      process.awaitReady();
    } catch (RuntimeException e) {
      process.close();
      throw e;
    }
    return spec instanceof RoleSpec.PolarSwitch
        ? Watchdog.start(
            spec.name(), process, () -> SwitchDaemon.alive(settings.switchSocket(data)))
        : process;
  }

  private List<String> command(RoleSpec spec) {
    long dataHeap =
        switch (spec) {
          case RoleSpec.ChunkServer _ ->
              DiskOptions.heapBytes(Math.max(settings.diskBytes(), GROWN_DISK_BYTES));
          case RoleSpec.LogMember _ -> 2 * PageSettings.DEFAULT.maxPendingBytes();
          case RoleSpec.Node _, RoleSpec.Proxy _ -> STATEMENT_HEAP_BYTES;
          case RoleSpec.PolarCtrl _, RoleSpec.PolarSwitch _ -> 0;
        };
    long poolBytes =
        spec instanceof RoleSpec.Node
            ? settings.primaryEngine().bufferPoolBytes()
                + settings.replicaEngine().bufferPoolBytes()
            : 0;
    long heap = settings.processHeap();
    List<String> options =
        new ArrayList<>(heapOptions(heap, dataHeap + MemoryPlan.heapForPools(poolBytes)));
    options.add("-XX:MaxDirectMemorySize=" + ((poolBytes + heap + (512L << 20)) >> 20) + "m");
    options.add("-D" + Background.OWN_GROUP + "=true");
    if (spec instanceof RoleSpec.LogMember) {
      options.addAll(compilerOptions(logMembers, Runtime.getRuntime().availableProcessors()));
    }
    List<String> arguments = new ArrayList<>(List.of("role"));
    arguments.addAll(spec.arguments());
    arguments.addAll(List.of("--data", data.toString()));
    return JavaCommand.of(options, arguments);
  }

  static List<String> heapOptions(long baseBytes, long roleBytes) {
    String limit = "-Xmx" + ((baseBytes + roleBytes) >> 20) + "m";
    return baseBytes + roleBytes > MAX_SERIAL_HEAP_BYTES
        ? List.of(limit, "-XX:+UseG1GC")
        : List.of(limit, "-XX:+UseSerialGC", "-XX:MaxNewSize=" + ((baseBytes / 3) >> 20) + "m");
  }

  /**
   * Each log node and page server compiles the same code for itself. Where they far outnumber the
   * processors, their optimizing compilers would delay commits and failovers for minutes.
   */
  static List<String> compilerOptions(int logMembers, int processors) {
    return logMembers > 2 * processors
        ? List.of("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=160m")
        : List.of();
  }

  @Override
  public Networks networks() {
    return networks;
  }

  @Override
  public Handoff handoff() {
    return handoff;
  }
}
