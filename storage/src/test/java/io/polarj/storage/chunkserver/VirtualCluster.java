package io.polarj.storage.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.fixture.MemoryDevice;
import io.polarj.storage.fixture.SmallHost;
import io.polarj.storage.fixture.StepLoop;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DiscardRequest;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.store.DiskFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Three ChunkServers in virtual time on disks in memory, one chunk, and a client. */
final class VirtualCluster {
  static final long SECOND = 1_000_000_000L;
  static final ChunkId CHUNK = new ChunkId(4, 2);
  static final long CHUNK_BYTES = 1 << 20;
  static final int NODES = 3;

  /** A node that {@link #startSpare} starts, which is not a member. */
  static final int SPARE = NODES + 1;

  private static final long DEVICE_BYTES = 8 << 20;

  /** Retains so few entries that a member that was down gets a full copy. */
  static final RaftSettings SHORT_LOG =
      RaftSettings.DEFAULT.with(builder -> {
        builder.heartbeatMillis = 150;
        builder.electionMinMillis = 1000;
        builder.electionMaxMillis = 2000;
        builder.window = 16;
        builder.acceptWindow = 32;
        builder.retainedEntries = 2;
        builder.trimBatch = 1;
      });

  final StepLoop loop = new StepLoop();
  final MemoryDevice[] devices = new MemoryDevice[SPARE + 1];

  /** Holds all disks as sparse files. */
  final SmallHost host = new SmallHost(loop, 1L << 40);

  private final BlockDevice[] files = new BlockDevice[SPARE + 1];
  final ChunkServer[] servers = new ChunkServer[SPARE + 1];
  private final InProcessHub hub = new InProcessHub();
  private final InProcessNetwork client = new InProcessNetwork(hub, loop);
  private final Network[] networks = new Network[SPARE + 1];
  final Link[] links = new Link[SPARE + 1];
  final List<Message> answers = new ArrayList<>();
  final CopyMeter copies = new CopyMeter();

  private final Consumer<ChunkServerConfig.Builder> settings;
  private final long deviceBytes;
  private final long chunkStateBytes;
  private long sequence;
  private int starts;

  VirtualCluster(Consumer<ChunkServerConfig.Builder> settings) {
    this(DEVICE_BYTES, settings);
  }

  VirtualCluster(long deviceBytes, Consumer<ChunkServerConfig.Builder> settings) {
    this(deviceBytes, 64 << 10, settings);
  }

  VirtualCluster(
      long deviceBytes, long chunkStateBytes, Consumer<ChunkServerConfig.Builder> settings) {
    this.deviceBytes = deviceBytes;
    this.chunkStateBytes = chunkStateBytes;
    this.settings = settings;
    for (int node = 1; node <= NODES; node++) {
      startWithNewDisk(node);
    }
    List<GroupMember> members = new ArrayList<>();
    for (int member = 1; member <= NODES; member++) {
      members.add(new GroupMember(member, address(member)));
    }
    for (int node = 1; node <= NODES; node++) {
      links[node].send(new CreateChunk(node, CHUNK, CHUNK_BYTES, 1, members));
    }
    loop.advance(10 * SECOND);
  }

  private void startWithNewDisk(int node) {
    devices[node] = new MemoryDevice(loop, deviceBytes);
    files[node] = host.hold(devices[node]);
    new DiskFormatter(files[node])
        .format(
            node, 1, node, geometry(), false, (superblock, error) -> assertThat(error).isNull());
    loop.run();
    start(node);
    links[node] = client.connect(address(node), (from, message) -> answers.add(message));
  }

  void startSpare() {
    startWithNewDisk(SPARE);
  }

  void start(int node) {
    ChunkServerConfig config =
        ChunkServerConfig.of(1, node, address(node), "host-" + node, List.of())
            .with(builder -> builder.reserveBlocks = 4)
            .with(settings);
    networks[node] = copies.over(new InProcessNetwork(hub, loop));
    servers[node] =
        new ChunkServer(
            config, loop, networks[node], files[node], new RandomStream(node + 100L * starts++));
    servers[node].start((server, error) -> assertThat(error).isNull());
    loop.run();
  }

  void stop(int node) {
    servers[node].close();
    networks[node].close();
    servers[node] = null;
  }

  int leader() {
    for (int wait = 0; wait < 100 && !led(); wait++) {
      loop.advance(SECOND / 20);
    }
    for (int node = 1; node <= NODES; node++) {
      if (servers[node] != null && servers[node].replica(CHUNK).status().serving()) {
        return node;
      }
    }
    throw new AssertionError("no leader");
  }

  private boolean led() {
    for (int node = 1; node <= NODES; node++) {
      if (servers[node] != null && servers[node].replica(CHUNK).status().serving()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the first (0) or second (1) running follower. */
  int follower(int number) {
    int seen = 0;
    for (int node = 1; node <= NODES; node++) {
      if (servers[node] != null && node != leader() && seen++ == number) {
        return node;
      }
    }
    throw new AssertionError("no follower " + number);
  }

  static byte[] page(int number, int bytes) {
    byte[] page = new byte[bytes];
    for (int i = 0; i < bytes; i++) {
      page[i] = (byte) (number * 17 + i / 4096 + i % 251 + 1);
    }
    return page;
  }

  void write(long offset, byte[] payload) {
    sequence++;
    answers.clear();
    links[leader()].send(new WriteRequest(CHUNK, 1, 8, sequence, sequence, offset, payload));
    loop.advance(SECOND / 10);
    assertThat(answers).hasSize(1);
    WriteReply reply = (WriteReply) answers.getFirst();
    assertThat(reply.status()).as(reply.message()).isEqualTo(Status.OK);
  }

  /** Sends a write to the leader and advances time, without checking the result. */
  void writeSlowly(long offset, byte[] payload, long nanos) {
    sequence++;
    links[leader()].send(new WriteRequest(CHUNK, 1, 8, sequence, 1, offset, payload));
    loop.advance(nanos);
  }

  Status patch(long offset, byte[] patch) {
    sequence++;
    answers.clear();
    links[leader()].send(new WriteRequest(CHUNK, 1, 8, sequence, sequence, offset, patch, 0, true));
    loop.advance(SECOND / 10);
    assertThat(answers).hasSize(1);
    return ((WriteReply) answers.getFirst()).status();
  }

  WriteReply discard(long offset, int length) {
    sequence++;
    answers.clear();
    links[leader()].send(new DiscardRequest(CHUNK, 1, 8, sequence, sequence, offset, length, 0));
    loop.advance(SECOND / 10);
    assertThat(answers).hasSize(1);
    return (WriteReply) answers.getFirst();
  }

  /** Sends a read to the leader and advances time. */
  ReadReply read(long offset, int length, long nanos) {
    answers.clear();
    links[leader()].send(new ReadRequest(CHUNK, 1, offset, length));
    loop.advance(nanos);
    assertThat(answers).hasSize(1);
    return (ReadReply) answers.getFirst();
  }

  /** Lets followers learn the commit index, and checkpoints every node. */
  void settle() {
    loop.advance(2 * SECOND);
    for (int node = 1; node <= NODES; node++) {
      if (servers[node] != null) {
        servers[node].disk().sync(error -> assertThat(error).isNull());
      }
    }
    loop.advance(SECOND);
  }

  /** Corrupts a byte of the chunk on the node's disk. */
  void rot(int node, long offset) {
    long place = servers[node].disk().replica(CHUNK).blocks().placeOf((int) (offset / 65536));
    assertThat(place).isPositive();
    devices[node].flip(place + offset % 65536);
  }

  /** Reads the node's disk directly, without verification. */
  byte[] raw(int node, long offset, int length) {
    long place = servers[node].disk().replica(CHUNK).blocks().placeOf((int) (offset / 65536));
    return devices[node].bytes(place + offset % 65536, length);
  }

  /** Corrupts the newest copy of the payload in the node's WAL, at the given offset. */
  void rotLog(int node, byte[] payload, int at) {
    DiskGeometry geometry = geometry();
    byte[] log = devices[node].bytes(geometry.walOffset(), (int) geometry.walBytes());
    for (int from = log.length - payload.length; from >= 0; from--) {
      if (Arrays.mismatch(log, from, from + payload.length, payload, 0, payload.length) < 0) {
        devices[node].flip(geometry.walOffset() + from + at);
        return;
      }
    }
    throw new AssertionError("these bytes are not in the log of node " + node);
  }

  private DiskGeometry geometry() {
    return DiskGeometry.of(deviceBytes, 1 << 20, chunkStateBytes);
  }

  static Address address(int node) {
    return new Address("virtual", node);
  }

  /** Stops all nodes before it starts any. */
  void restartAll() {
    for (int node = 1; node <= NODES; node++) {
      stop(node);
    }
    for (int node = 1; node <= NODES; node++) {
      start(node);
    }
  }
}
