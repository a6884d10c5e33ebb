package io.polarj.verify.sim.cluster;

import io.polarj.pfs.shortcircuit.LocalDisk;
import io.polarj.pfs.shortcircuit.ShortCircuitDevice;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.proxy.LinkSockets;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import io.polarj.sql.protocol.proxied.LinkServer;
import io.polarj.testbed.support.ProcessorUse;
import io.polarj.verify.sim.hooks.Hooks;
import io.polarj.verify.sim.os.Machine;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.sim.os.Tcp;
import io.polarj.verify.sim.rewrite.Redirect;
import io.polarj.verify.sim.rewrite.Rules;
import java.lang.foreign.Arena;
import java.lang.management.ThreadMXBean;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.net.SocketFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Every place where a simulated cluster differs from a real one, apart from threads and clocks. */
@NullMarked
public final class Substitutes {
  public static final Rules RULES =
      Rules.SYSTEM
          .and(
              List.of(
                  substitute("io/polarj/server/role/Networks", "forNode"),
                  substitute("io/polarj/server/proxy/ProxyRole", "acceptLinks"),
                  substitute("io/polarj/server/role/ShortCircuit", "forWriter"),
                  substitute("javax/net/SocketFactory", "createSocket"),
                  substitute("java/lang/foreign/Arena", "ofShared"),
                  substitute("java/lang/ProcessHandle", "pid").in("io/polarj/"),
                  substitute("java/lang/management/ThreadMXBean", "getCurrentThreadCpuTime"),
                  substitute("io/polarj/testbed/support/ProcessorUse", "now"),
                  // Statements allocate nothing and the heap is empty, so its guard stays idle.
                  Redirect.omit(
                      "com/sun/management/ThreadMXBean", "getCurrentThreadAllocatedBytes"),
                  Redirect.omit("java/lang/Runtime", "totalMemory"),
                  Redirect.omit("java/lang/Runtime", "freeMemory"),
                  Redirect.omit("io/polarj/platform/linux/TimeSlice", "shorten")))
          .withProcessFields(
              Set.of(
                  "io/polarj/engine/table/EntryQueue.QUEUED_BYTES",
                  "io/polarj/sql/memory/MemoryPool.HEAP",
                  "io/polarj/sql/operator/PartQueue.POOL",
                  "io/polarj/sql/session/cpu/ProcessorShare.PROCESS_QUEUE"));

  private static final Map<Machine, HostDisk> DISKS = new HashMap<>();
  private static final Map<String, String> MOVED_HOSTS = new HashMap<>();
  private static @Nullable Tcp connected;

  private Substitutes() {}

  private static Redirect substitute(String owner, String method) {
    return Redirect.of(owner, method, Substitutes.class);
  }

  static void connectTo(Tcp tcp) {
    connected = tcp;
  }

  static void attachDisk(StorageHost host) {
    DISKS.put(host.machine(), host.disk());
  }

  /** Sends the new JDBC connections for one machine to another, as a change in DNS would. */
  static void moveClients(Machine from, Machine to) {
    MOVED_HOSTS.put(from.address(), to.address());
  }

  private static Tcp tcp() {
    return Objects.requireNonNull(connected);
  }

  private static SimProcess process() {
    return ((SimOs) Hooks.os()).process();
  }

  public static Network forNode(Networks networks, ThreadLoop loop) {
    return new MessageNetwork(tcp(), process(), loop);
  }

  public static Runnable acceptLinks(
      ClusterIdentity identity, Networks networks, Address replication, LinkServer server) {
    SimProcess process = process();
    return tcp()
        .listen(
            process,
            LinkSockets.port(replication),
            socket -> NodeLinkEnd.serve(process, socket, server));
  }

  public static Optional<ShortCircuitDevice.Options> forWriter(
      Path data, ClusterIdentity identity, Settings settings) {
    Address chunkServer = identity.chunkServer(identity.localChunkServers().getFirst());
    return Optional.ofNullable(DISKS.get(process().machine()))
        .map(disk ->
            new ShortCircuitDevice.Options(
                List.of(new LocalDisk(chunkServer, disk.reader())),
                64 << 20,
                new RandomStream(process().pid())));
  }

  public static Socket createSocket(SocketFactory factory) throws SocketException {
    return new ClientSocket(tcp(), process(), host -> MOVED_HOSTS.getOrDefault(host, host));
  }

  /** The memory of a killed process is freed. */
  public static Arena ofShared() {
    Arena arena = Arena.ofShared();
    process()
        .onKill(() -> {
          if (arena.scope().isAlive()) {
            arena.close();
          }
        });
    return arena;
  }

  public static long pid(ProcessHandle handle) {
    return process().pid();
  }

  /** Computing takes no virtual time, so the machine is always idle. */
  public static ProcessorUse now() {
    return new ProcessorUse(System.nanoTime(), System.nanoTime(), 0);
  }

  /** Waiting counts as computing, so that long statements queue for a processor. */
  public static long getCurrentThreadCpuTime(ThreadMXBean threads) {
    return System.nanoTime();
  }
}
