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

  /** A node that is there after {@link #startSpare}, and is no member. */
  static final int SPARE = NODES + 1;

  private static final long DEVICE_BYTES = 8 << 20;

  /** So few entries are kept that a member that was away gets a full copy. */
  static final RaftSettings SHORT_LOG =
      RaftSettings.DEFAULT.with(draft -> {
        draft.heartbeatMillis = 150;
        draft.electionMinMillis = 1000;
        draft.electionMaxMillis = 2000;
        draft.window = 16;
        draft.acceptWindow = 32;
        draft.retainedEntries = 2;
        draft.trimBatch = 1;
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

  private final Consumer<ChunkServerConfig.Draft> settings;
  private final long deviceBytes;
  private long sequence;
  private int lives;

  VirtualCluster(Consumer<ChunkServerConfig.Draft> settings) {
    this(DEVICE_BYTES, settings);
  }

  VirtualCluster(long deviceBytes, Consumer<ChunkServerConfig.Draft> settings) {
    this.deviceBytes = deviceBytes;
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
            .with(draft -> draft.reserveBlocks = 4)
            .with(settings);
    networks[node] = copies.over(new InProcessNetwork(hub, loop));
    servers[node] =
        new ChunkServer(
            config, loop, networks[node], files[node], new RandomStream(node + 100L * lives++));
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
    throw new AssertionError("nobody leads");
  }

  private boolean led() {
    for (int node = 1; node <= NODES; node++) {
      if (servers[node] != null && servers[node].replica(CHUNK).status().serving()) {
        return true;
      }
    }
    return false;
  }

  /** A node that follows: the first or the second. */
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

  /** Asks the leader, whatever comes of it, and lets time pass. */
  void writeSlowly(long offset, byte[] payload, long nanos) {
    sequence++;
    links[leader()].send(new WriteRequest(CHUNK, 1, 8, sequence, 1, offset, payload));
    loop.advance(nanos);
  }

  WriteReply discard(long offset, int length) {
    sequence++;
    answers.clear();
    links[leader()].send(new DiscardRequest(CHUNK, 1, 8, sequence, sequence, offset, length));
    loop.advance(SECOND / 10);
    assertThat(answers).hasSize(1);
    return (WriteReply) answers.getFirst();
  }

  /** Asks the leader and gives it that time. */
  ReadReply read(long offset, int length, long nanos) {
    answers.clear();
    links[leader()].send(new ReadRequest(CHUNK, 1, offset, length));
    loop.advance(nanos);
    assertThat(answers).hasSize(1);
    return (ReadReply) answers.getFirst();
  }

  /** Everything applied reaches the blocks of all nodes, and followers hear what is decided. */
  void settle() {
    loop.advance(2 * SECOND);
    for (int node = 1; node <= NODES; node++) {
      if (servers[node] != null) {
        servers[node].disk().sync(error -> assertThat(error).isNull());
      }
    }
    loop.advance(SECOND);
  }

  /** Damages the byte of the chunk that stands on that node's disk. */
  void rot(int node, long offset) {
    long place = servers[node].disk().replica(CHUNK).blocks().placeOf((int) (offset / 65536));
    assertThat(place).isPositive();
    devices[node].flip(place + offset % 65536);
  }

  /** What stands on the disk, past every check. */
  byte[] raw(int node, long offset, int length) {
    long place = servers[node].disk().replica(CHUNK).blocks().placeOf((int) (offset / 65536));
    return devices[node].bytes(place + offset % 65536, length);
  }

  /** Damages the newest copy of the bytes in that node's log, at an offset in them. */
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
    return DiskGeometry.of(deviceBytes, 1 << 20, 64 << 10);
  }

  static Address address(int node) {
    return new Address("virtual", node);
  }
}
