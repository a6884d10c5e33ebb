package io.polarj.bench.storage;

import io.polarj.bench.storage.DisturbedNetwork.Disturbance;
import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimDisk;
import io.polarj.platform.sim.SimDiskImage;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetworkFaults;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.storage.chunkserver.ChunkServer;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.store.DiskFormatter;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * The production ChunkServers and a PolarSwitch in virtual time, with NVMe and RDMA latencies and
 * no CPU cost, which isolates the effect of the protocol. Deterministic.
 */
final class VirtualStack {
  private static final long CLUSTER = 5;
  private static final long CHUNK_BYTES = 64L << 20;
  private static final long DEVICE_BYTES = 512L << 20;
  private static final int WAL_BYTES = 64 << 20;
  private static final long DISK_NANOS = 15_000;
  private static final long WIRE_NANOS = 5_000;
  private static final long START_NANOS = 10_000_000_000L;
  private static final long DRAIN_NANOS = 500_000_000L;
  private static final int SIZE = 4096;

  private final SimScheduler scheduler = new SimScheduler(1);
  private final SimFabric fabric = new SimFabric(scheduler, new RandomStream(2), List.of());
  private final SimLoop clientLoop = scheduler.newLoop("client", 0);
  private final Network client = fabric.network(clientLoop, new Address("client", 1));
  private final FixedRoutes routes =
      new FixedRoutes(
          1,
          IntStream.rangeClosed(1, 3).mapToObj(n -> new GroupMember(n, address(n))).toList(),
          1,
          CHUNK_BYTES);
  private final PolarSwitch volume;

  VirtualStack(Disturbance disturbance, RaftSettings raft) {
    fabric.faults(new SimNetworkFaults(WIRE_NANOS, WIRE_NANOS, 0, 0, 0, 0));
    for (GroupMember member : routes.members()) {
      start(member, disturbance, raft);
    }
    for (GroupMember member : routes.members()) {
      create(member);
    }
    volume =
        await(
            PolarSwitch.open(
                clientLoop, client, routes::routes, routes.info(), 1, 77, SwitchSettings.DEFAULT));
    CompletableFuture<Void> led = new CompletableFuture<>();
    volume.write(0, Arena.ofAuto().allocate(SIZE, SIZE), IoCallback.completing(led));
    await(led);
  }

  private static Address address(int node) {
    return new Address("node" + node, 1);
  }

  private void start(GroupMember member, Disturbance disturbance, RaftSettings raft) {
    int node = member.node();
    SimLoop loop = scheduler.newLoop("node" + node, 0);
    RandomStream random = new RandomStream(100 + node);
    SimDisk disk = new SimDisk(new SimDiskImage(DEVICE_BYTES, random.split("image")), loop, random);
    disk.latency(DISK_NANOS);
    Network network = fabric.network(loop, member.address());
    ChunkServer server =
        new ChunkServer(
            ChunkServerConfig.of(CLUSTER, node, member.address(), "host-" + node, List.of())
                .with(builder -> builder.raft = raft),
            loop,
            new DisturbedNetwork(network, loop, disturbance, node),
            disk,
            random.split("server"));
    CompletableFuture<Void> started = new CompletableFuture<>();
    DiskGeometry geometry = DiskGeometry.of(DEVICE_BYTES, WAL_BYTES, 64 << 10);
    loop.execute(() ->
        new DiskFormatter(disk)
            .format(
                node * 7919L,
                CLUSTER,
                node,
                geometry,
                false,
                (formatted, failure) ->
                    server.start((self, error) ->
                        IoCallback.completing(started)
                            .completed(failure == null ? error : failure))));
    await(started);
  }

  private void create(GroupMember member) {
    CompletableFuture<Void> created = new CompletableFuture<>();
    clientLoop.execute(() ->
        client
            .connect(
                member.address(),
                (from, message) -> {
                  boolean ok = message instanceof ControlReply reply && reply.status() == Status.OK;
                  IoCallback.completing(created)
                      .completed(ok ? null : new IOException("create: " + message));
                })
            .send(new CreateChunk(1, routes.chunk(0), CHUNK_BYTES, 1, routes.members())));
    await(created);
  }

  private <T> T await(CompletableFuture<T> future) {
    long deadline = scheduler.nowNanos() + START_NANOS;
    while (!future.isDone() && scheduler.nowNanos() < deadline && scheduler.step()) {
      // each step advances virtual time
    }
    if (!future.isDone()) {
      throw new IllegalStateException("timed out after " + START_NANOS + " virtual ns");
    }
    return future.join();
  }

  /**
   * Keeps {@code depth} writes in flight, and returns the latencies of those within the interval.
   */
  Histogram write(int depth, long warmUpNanos, long nanos) {
    Histogram latency = new Histogram(3);
    long from = scheduler.nowNanos() + warmUpNanos;
    long end = from + nanos;
    for (int slot = 0; slot < depth; slot++) {
      new Lane(slot, depth, from, end, latency).next();
    }
    scheduler.runUntil(end + DRAIN_NANOS);
    return latency;
  }

  /** Issues sequential writes at offsets that no other lane uses. */
  private final class Lane {
    private final int slot;
    private final int depth;
    private final long from;
    private final long end;
    private final Histogram latency;
    private final RandomStream random;
    private final MemorySegment memory = Arena.ofAuto().allocate(SIZE, SIZE);

    Lane(int slot, int depth, long from, long end, Histogram latency) {
      this.slot = slot;
      this.depth = depth;
      this.from = from;
      this.end = end;
      this.latency = latency;
      this.random = new RandomStream(slot);
    }

    void next() {
      long begun = scheduler.nowNanos();
      if (begun >= end) {
        return;
      }
      long pages = CHUNK_BYTES / SIZE / depth;
      volume.write(
          (random.nextLong(pages) * depth + slot) * SIZE,
          memory,
          error -> {
            if (error != null) {
              throw new IllegalStateException("a write failed", error);
            }
            long now = scheduler.nowNanos();
            if (begun >= from && now <= end) {
              latency.recordValue(now - begun);
            }
            next();
          });
    }
  }
}
