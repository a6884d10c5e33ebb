package io.polarj.storage.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.platform.net.Link;
import io.polarj.platform.random.RandomStream;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.fixture.SerialDevice;
import io.polarj.storage.fixture.StepLoop;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DiscardRequest;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.NodeHeartbeatReply;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.TransferLeadership;
import io.polarj.storage.protocol.VolumeLabel;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import io.polarj.storage.store.DiskFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** ChunkServers on slow disks in virtual time, for several volumes. The test plays PolarCtrl. */
@NullMarked
final class SharedPool {
  static final long MILLI = 1_000_000;
  static final int BLOCK = StorageLimits.BLOCK_BYTES;

  final StepLoop loop = new StepLoop();
  final List<ChunkServer> servers = new ArrayList<>();
  final List<SerialDevice> devices = new ArrayList<>();
  private final List<Link> links = new ArrayList<>();
  private final TreeMap<Long, Consumer<WriteReply>> pending = new TreeMap<>();
  private long sequence;

  SharedPool(int walMebibytes, int... diskMebibytes) {
    InProcessHub hub = new InProcessHub();
    InProcessNetwork client = new InProcessNetwork(hub, loop);
    for (int node = 1; node <= diskMebibytes.length; node++) {
      SerialDevice device = new SerialDevice(loop, (long) diskMebibytes[node - 1] << 20);
      devices.add(device);
      DiskGeometry geometry = DiskGeometry.of(device.size(), (long) walMebibytes << 20, 128 << 10);
      new DiskFormatter(device)
          .format(node, 1, node, geometry, false, (_, error) -> assertThat(error).isNull());
      pass(2000);
      ChunkServerConfig config =
          ChunkServerConfig.of(1, node, VirtualCluster.address(node), "host-" + node, List.of());
      servers.add(
          new ChunkServer(
              config, loop, new InProcessNetwork(hub, loop), device, new RandomStream(node)));
      servers.getLast().start((_, error) -> assertThat(error).isNull());
      pass(2000);
      links.add(
          client.connect(
              config.address(),
              (_, message) -> {
                if (message instanceof WriteReply reply) {
                  Objects.requireNonNull(pending.remove(reply.sequence())).accept(reply);
                }
              }));
    }
  }

  void pass(long millis) {
    loop.advance(millis * MILLI);
  }

  void share(boolean shared) {
    tellAll(new NodeHeartbeatReply(1, 0, List.of(), shared));
  }

  void tellAll(StorageMessage message) {
    links.forEach(link -> link.send(message));
    pass(2000);
  }

  /** The first of the nodes leads. */
  ChunkId create(ChunkId chunk, CreateChunk.Origin origin, int... nodes) {
    List<GroupMember> members =
        IntStream.of(nodes)
            .mapToObj(node -> new GroupMember(node, VirtualCluster.address(node)))
            .toList();
    VolumeLabel label = new VolumeLabel("v" + chunk.volume(), nodes.length);
    tellAll(new CreateChunk(0, chunk, 1L << 30, 1, members, label, 0, origin));
    tellAll(new TransferLeadership(0, chunk, nodes[0]));
    assertThat(servers.get(nodes[0] - 1).replica(chunk).leads()).isTrue();
    return chunk;
  }

  ChunkId create(int volume, int index, int... nodes) {
    return create(new ChunkId(volume, index), CreateChunk.Origin.NONE, nodes);
  }

  /** Retries until the write succeeds or lacks space. */
  void write(ChunkId chunk, int block, int bytes, Consumer<WriteReply> done) {
    pending.put(
        ++sequence,
        reply -> {
          if (reply.status() == Status.OK || reply.status() == Status.NO_SPACE) {
            done.accept(reply);
          } else {
            loop.schedule(5 * MILLI, () -> write(chunk, block, bytes, done));
          }
        });
    leader(chunk)
        .send(
            new WriteRequest(
                chunk, 1, 8, sequence, pending.firstKey(), (long) block * BLOCK, new byte[bytes]));
  }

  WriteReply write(ChunkId chunk, int block, int bytes) {
    List<WriteReply> replies = new ArrayList<>();
    write(chunk, block, bytes, replies::add);
    for (int step = 0; step < 10_000 && replies.isEmpty(); step++) {
      pass(2);
    }
    return replies.getFirst();
  }

  /** Writes so many bytes to each block from the first on, and returns how many had space. */
  int fill(ChunkId chunk, int first, int bytes) {
    int count = 0;
    while (write(chunk, first + count, bytes).status() == Status.OK) {
      count++;
    }
    return count;
  }

  void discard(ChunkId chunk, int first, int blocks) {
    pending.put(++sequence, reply -> assertThat(reply.status()).isEqualTo(Status.OK));
    leader(chunk)
        .send(
            new DiscardRequest(
                chunk,
                1,
                8,
                sequence,
                pending.firstKey(),
                (long) first * BLOCK,
                blocks * BLOCK,
                0));
    pass(200);
  }

  private Link leader(ChunkId chunk) {
    return links.get(
        IntStream.range(0, servers.size())
            .filter(
                i -> servers.get(i).replica(chunk) != null && servers.get(i).replica(chunk).leads())
            .findFirst()
            .orElse(0));
  }
}
