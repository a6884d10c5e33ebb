package io.polarj.bench.storage;

import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.BlockDevices;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.storage.chunkserver.ChunkServer;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.disk.Outcome;
import io.polarj.storage.disk.Superblock;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.store.DiskFormatter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Three ChunkServers on files in one directory and a PolarSwitch, all in this JVM. The routes are
 * static, since PolarCtrl is not on the I/O path.
 */
final class StorageStack implements AutoCloseable {
  static final long CHUNK_BYTES = 1L << 30;
  private static final int NODES = 3;
  private static final long CLUSTER = 5;
  private static final long DEVICE_BYTES = 24L << 30;
  private static final int WAL_BYTES = 256 << 20;
  private static final long TIMEOUT_SECONDS = 60;

  private final ThreadLoop clientLoop = ThreadLoop.start("client");
  private final List<ThreadLoop> loops = new ArrayList<>();
  private final List<BlockDevice> devices = new ArrayList<>();
  private final List<ChunkServer> servers = new ArrayList<>();
  private final List<Network> networks = new ArrayList<>();
  private final List<GroupMember> members = new ArrayList<>();
  private final Path directory;
  private final Wiring wiring;
  private final RaftSettings raft;
  private final int chunks;
  private final Network client;
  private final PolarSwitch volume;

  /** How the nodes reach each other. */
  interface Wiring {
    Address address(int node);

    /** {@code node} 0 is the client. */
    Network network(int node, ThreadLoop loop);
  }

  /** Creates a server's disk in a new file of the given size. */
  @FunctionalInterface
  interface Disks {
    BlockDevice open(Path file, long bytes, ThreadLoop loop) throws IOException;

    /** The production block devices. */
    static Disks of(DeviceMode mode) {
      return (file, bytes, loop) -> BlockDevices.open(file, bytes, loop, mode);
    }
  }

  /** Connects the nodes by calls within this JVM. */
  static Wiring inProcess() {
    InProcessHub hub = new InProcessHub();
    return new Wiring() {
      @Override
      public Address address(int node) {
        return new Address("bench", node);
      }

      @Override
      public Network network(int node, ThreadLoop loop) {
        return new InProcessNetwork(hub, loop);
      }
    };
  }

  StorageStack(Path directory, Disks disks, int chunks, Wiring wiring, RaftSettings raft)
      throws Exception {
    this.directory = directory;
    this.chunks = chunks;
    this.wiring = wiring;
    this.raft = raft;
    client = wiring.network(0, clientLoop);
    for (int node = 1; node <= NODES; node++) {
      members.add(new GroupMember(node, wiring.address(node)));
    }
    for (int node = 1; node <= NODES; node++) {
      startNode(disks, node, ThreadLoop.start("node-" + node));
    }
    FixedRoutes routes = new FixedRoutes(1, List.copyOf(members), chunks, CHUNK_BYTES);
    for (GroupMember member : members) {
      routes.createChunks(member, clientLoop, client);
    }
    volume = openForWriting(routes);
  }

  PolarSwitch volume() {
    return volume;
  }

  private PolarSwitch openForWriting(FixedRoutes layout) throws Exception {
    return PolarSwitch.open(
            clientLoop,
            client,
            layout::routes,
            layout.info(),
            1,
            System.nanoTime() | 1,
            SwitchSettings.DEFAULT)
        .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private Path diskFile(int node) {
    return directory.resolve("disk-" + node);
  }

  private void startNode(Disks disks, int node, ThreadLoop loop) throws Exception {
    loops.add(loop);
    BlockDevice device = disks.open(diskFile(node), DEVICE_BYTES, loop);
    devices.add(device);
    DiskGeometry geometry = DiskGeometry.of(DEVICE_BYTES, WAL_BYTES, (64 << 10) + chunks * 8192L);
    StorageStack.<Superblock>await(
        loop,
        done ->
            new DiskFormatter(device).format(node * 7919L, CLUSTER, node, geometry, false, done));

    await(loop, newServer(node)::start);
  }

  private ChunkServer newServer(int node) {
    ChunkServerConfig config =
        ChunkServerConfig.of(
                CLUSTER, node, members.get(node - 1).address(), "host-" + node, List.of())
            .with(builder -> builder.raft = raft);
    ThreadLoop loop = loops.get(node - 1);
    networks.add(wiring.network(node, loop));
    ChunkServer server =
        new ChunkServer(
            config,
            loop,
            networks.get(node - 1),
            devices.get(node - 1),
            new RandomStream(System.nanoTime() + node));
    servers.add(server);
    return server;
  }

  static <T> void await(ThreadLoop loop, Consumer<Outcome<T>> start) throws Exception {
    CompletableFuture<T> future = new CompletableFuture<>();
    loop.execute(() ->
        start.accept((value, error) -> {
          if (error != null) {
            future.completeExceptionally(error);
          } else {
            future.complete(value);
          }
        }));
    future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() throws Exception {
    for (int node = 0; node < servers.size(); node++) {
      CompletableFuture<Void> closed = new CompletableFuture<>();
      ChunkServer server = servers.get(node);
      loops
          .get(node)
          .execute(() -> {
            server.close();
            closed.complete(null);
          });
      closed.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      networks.get(node).close();
      devices.get(node).close();
    }
    volume.close();
    client.close();
    loops.forEach(ThreadLoop::close);
    clientLoop.close();
  }
}
