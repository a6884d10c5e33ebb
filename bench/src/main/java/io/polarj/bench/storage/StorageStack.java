package io.polarj.bench.storage;

import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.pfs.shortcircuit.LocalDisk;
import io.polarj.pfs.shortcircuit.ShortCircuitDevice;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.BlockDevices;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.disk.UringDiskReader;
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
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.raft.BugInjector;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.store.DiskFormatter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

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
  private final FixedRoutes routes;
  private final Network client;
  private PolarSwitch volume;

  /** How the nodes reach each other. */
  interface Wiring {
    Address address(int node);

    /** {@code node} 0 is the client. */
    Network network(int node, ThreadLoop loop);
  }

  /** How event loops are shared. */
  enum Loops {
    /** One loop for the client and all servers. */
    ONE,
    /** One loop for the client, and one for all servers. */
    SERVERS_APART,
    /** A separate loop for the client and for each server. */
    ALL_APART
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

  StorageStack(Path directory, DeviceMode mode, Loops apart, int chunks) throws Exception {
    this(directory, Disks.of(mode), apart, chunks, inProcess(), RaftSettings.DEFAULT);
  }

  StorageStack(
      Path directory, Disks disks, Loops apart, int chunks, Wiring wiring, RaftSettings raft)
      throws Exception {
    this.directory = directory;
    this.chunks = chunks;
    this.wiring = wiring;
    this.raft = raft;
    client = wiring.network(0, clientLoop);
    for (int node = 1; node <= NODES; node++) {
      members.add(new GroupMember(node, wiring.address(node)));
    }
    ThreadLoop common = apart == Loops.ONE ? clientLoop : ThreadLoop.start("node-1");
    for (int node = 1; node <= NODES; node++) {
      boolean own = apart == Loops.ALL_APART && node > 1;
      startNode(disks, node, own ? ThreadLoop.start("node-" + node) : common);
    }
    routes = newVolume(1);
    volume = openForWriting(routes);
  }

  PolarSwitch volume() {
    return volume;
  }

  /** Creates another volume of the same size without opening it. Volume 1 already exists. */
  FixedRoutes newVolume(long number) throws Exception {
    FixedRoutes layout = new FixedRoutes(number, List.copyOf(members), chunks, CHUNK_BYTES);
    for (GroupMember member : members) {
      layout.createChunks(member, clientLoop, client);
    }
    return layout;
  }

  /** Creates and opens another volume, whose writer reads the first server's disk directly. */
  ShortCircuitDevice newShortCircuitVolume(long number) throws Exception {
    FixedRoutes layout = newVolume(number);
    PolarSwitch storage = openForWriting(layout);
    LocalDisk disk =
        new LocalDisk(wiring.address(1), new UringDiskReader(diskFile(1), Duration.ofSeconds(1)));
    ShortCircuitDevice device =
        new ShortCircuitDevice(
            storage,
            layout.info(),
            clientLoop,
            client,
            new ShortCircuitDevice.Options(
                List.of(disk), bytes(), new RandomStream(System.nanoTime()), BugInjector.NONE));
    device.allowFormats(FormatLevel.NEWEST);
    return device;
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

  /** Creates a network for another client. */
  Network network(ThreadLoop loop) {
    return wiring.network(0, loop);
  }

  /** Opens the volume read-only, as another host would. */
  PolarSwitch reader() throws Exception {
    return PolarSwitch.openReadOnly(
            clientLoop,
            client,
            routes::routes,
            routes.info(),
            System.nanoTime() | 1,
            SwitchSettings.DEFAULT)
        .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  long bytes() {
    return chunks * CHUNK_BYTES;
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
    networks.add(null);
    servers.add(null);
    await(loop, newServer(node)::start);
  }

  private ChunkServer newServer(int node) {
    ChunkServerConfig config =
        ChunkServerConfig.of(
                CLUSTER, node, members.get(node - 1).address(), "host-" + node, List.of())
            .with(builder -> builder.raft = raft);
    ThreadLoop loop = loops.get(node - 1);
    networks.set(node - 1, wiring.network(node, loop));
    ChunkServer server =
        new ChunkServer(
            config,
            loop,
            networks.get(node - 1),
            devices.get(node - 1),
            new RandomStream(System.nanoTime() + node));
    servers.set(node - 1, server);
    return server;
  }

  /** Simulates a crash of a node. Its disk stays open. */
  void kill(int node) throws Exception {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    loops
        .get(node - 1)
        .execute(() -> {
          servers.get(node - 1).close();
          networks.get(node - 1).close();
          closed.complete(null);
        });
    closed.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** Recovers a killed node from its disk, and returns when the node is listening. */
  void restart(int node) throws Exception {
    await(loops.get(node - 1), newServer(node)::start);
  }

  /** Runs a query on the loop of a node's server. */
  <T> T ask(int node, Function<ChunkServer, T> question) throws Exception {
    CompletableFuture<T> answer = new CompletableFuture<>();
    loops.get(node - 1).execute(() -> answer.complete(question.apply(servers.get(node - 1))));
    return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  ChunkId chunk(int index) {
    return routes.chunk(index);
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
    for (ThreadLoop loop : loops) {
      if (loop != clientLoop) {
        loop.close();
      }
    }
    clientLoop.close();
  }
}
