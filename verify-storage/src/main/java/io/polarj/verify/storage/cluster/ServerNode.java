package io.polarj.verify.storage.cluster;

import io.polarj.pfs.shortcircuit.LocalDisk;
import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.storage.chunkserver.ChunkServer;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.store.Disk;
import io.polarj.storage.store.DiskFormatter;
import io.polarj.storage.store.DiskReplica;
import io.polarj.verify.storage.fault.SimHost;
import io.polarj.verify.storage.history.Violation;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A ChunkServer on a host with one tiny disk. */
final class ServerNode implements SimHost.Program {
  static final long CLUSTER = 21;

  private final int id;
  private final ChunkServerConfig config;
  private final DiskGeometry geometry;
  private long diskId;
  private final Consumer<Violation> violations;
  private final boolean flushLies;
  private final SimHost host;
  private Consumer<SimHost> elected = _ -> {};
  private boolean led;
  private boolean formatted;
  private long checkpoints;
  private int flippedBits;
  private ChunkServer server;

  ServerNode(
      int id,
      SimFabric fabric,
      SimScheduler scheduler,
      RandomStream random,
      ChunkServerConfig config,
      DiskGeometry geometry,
      long logBytes,
      boolean flushLies,
      Consumer<Violation> violations) {
    this.id = id;
    this.config = config;
    this.geometry = geometry;
    this.diskId = random.split("disk id").nextLong();
    this.flushLies = flushLies;
    this.violations = violations;
    this.host =
        new SimHost(
            id, scheduler, fabric, random, geometry.deviceBytes(), logBytes, 1_500_000, this);
  }

  static Address address(int node) {
    return SimHost.address(node);
  }

  int id() {
    return id;
  }

  SimHost host() {
    return host;
  }

  /** The disk as a client on the same host sees it, even while the node is down. */
  LocalDisk localDisk() {
    return new LocalDisk(
        address(id),
        (offset, target) -> {
          target.copyFrom(
              MemorySegment.ofArray(host.image().peek(offset, (int) target.byteSize())));
          return true;
        });
  }

  /** Returns the number of flipped bits and stray writes. */
  long decayed() {
    return flippedBits + host.image().strays();
  }

  /** Returns the number of checkpoints across all restarts. */
  long checkpoints() {
    return checkpoints
        + (server == null || server.disk() == null ? 0 : server.disk().checkpoints());
  }

  /** Sets the listener that is called when a replica on this node becomes leader. */
  void onElection(Consumer<SimHost> listener) {
    elected = listener;
  }

  /** Calls the election listener if the node has become a leader. Polled periodically. */
  void observe() {
    boolean now = leads();
    if (now && !led) {
      elected.accept(host);
    }
    led = now;
  }

  /** Replaces the disk with an empty one and restarts the node. */
  void replaceDisk() {
    host.wipe();
    formatted = false;
    diskId++;
    host.start();
  }

  /** Returns null while the node is down or recovering. */
  ChunkServer server() {
    return server == null || server.disk() == null ? null : server;
  }

  RaftReplica replica(ChunkId chunk) {
    return server() == null ? null : server.replica(chunk);
  }

  /** Visits the current replicas. There are none while the node is down or recovering. */
  void eachReplica(BiConsumer<ChunkId, RaftReplica> action) {
    if (server() == null) {
      return;
    }
    for (DiskReplica stored : server.disk().replicas()) {
      ChunkId chunk = stored.info().chunk();
      RaftReplica replica = server.replica(chunk);
      if (replica != null) {
        action.accept(chunk, replica);
      }
    }
  }

  @Override
  public void boot(SimHost.Incarnation incarnation) {
    if (formatted) {
      incarnation.disk().ignoresFlush(flushLies);
      if (incarnation.log() != null) {
        incarnation.log().ignoresFlush(flushLies);
      }
      serve(incarnation);
      return;
    }
    new DiskFormatter(incarnation.disk(), incarnation.log())
        .format(
            diskId,
            CLUSTER,
            id,
            geometry,
            false,
            (made, error) -> {
              if (error != null) {
                violations.accept(new Violation("SIM", "node " + id + " is not formatted"));
              } else {
                formatted = true;
                serve(incarnation);
              }
            });
  }

  private void serve(SimHost.Incarnation incarnation) {
    ChunkServer starting =
        new ChunkServer(
            config,
            incarnation.loop(),
            incarnation.network(),
            incarnation.disk(),
            incarnation.log(),
            incarnation.random().split("server"));
    server = starting;
    starting.start((started, failure) -> {
      if (failure != null && !host.diskFailed()) {
        violations.accept(
            new Violation(
                "a disk opens after any crash", "node " + id + ": " + failure.getMessage()));
      }
    });
  }

  @Override
  public void died() {
    checkpoints = checkpoints();
    if (server != null) {
      server.close();
    }
    server = null;
  }

  @Override
  public boolean leads() {
    if (server() == null) {
      return false;
    }
    for (DiskReplica replica : server.disk().replicas()) { // hot path: avoid streams
      RaftReplica group = server.replica(replica.info().chunk());
      if (group != null && group.leads()) {
        return true;
      }
    }
    return false;
  }

  /** Only the data area. Other structures have no second copy or detect their own corruption. */
  @Override
  public long[] strayArea() {
    long bytes = geometry.blockCount() * DiskGeometry.BLOCK_BYTES;
    return new long[] {geometry.block(0), geometry.block(0) + bytes};
  }

  /** Flips a bit of a block if it is allocated and the node is up. */
  void rot(int chunk, int block, int at, int bit) {
    if (server() == null) {
      return;
    }
    for (DiskReplica replica : server.disk().replicas()) {
      long place = replica.info().chunk().index() == chunk ? replica.blocks().placeOf(block) : -1;
      if (place >= 0) {
        host.image().flipBit(place + at, bit);
        flippedBits++;
      }
    }
  }

  /**
   * Flips a bit of a logged payload that is not at the log's tail. Returns whether there was one.
   */
  boolean rotLog(int bit) {
    for (DiskReplica replica : server() == null ? List.<DiskReplica>of() : replicas()) {
      long place = replica.placeOfLoggedPayload();
      if (place >= 0) {
        host.logImage().flipBit(place, bit);
        return true;
      }
    }
    return false;
  }

  private List<DiskReplica> replicas() {
    return List.copyOf(server.disk().replicas());
  }

  /** Returns the generation of the node's replica, or -1 if it has none. */
  long generation(ChunkId chunk) {
    DiskReplica replica = server() == null ? null : server.disk().replica(chunk);
    return replica == null ? -1 : replica.info().generation();
  }

  /** Simulates a lost write: the sector gets different data with a valid checksum. */
  void loseWrite(ChunkId chunk, long offset) {
    byte[] old = new byte[Mount.SECTOR];
    Arrays.fill(old, (byte) 0x5a);
    host.loop()
        .execute(() ->
            server
                .disk()
                .replica(chunk)
                .blocks()
                .write(
                    offset,
                    old,
                    error -> {
                      if (error != null) {
                        violations.accept(
                            new Violation("SIM", "could not inject the stale sector: " + error));
                      }
                    }));
  }

  /** Reads directly from the replica, bypassing the group. */
  void read(ChunkId chunk, long offset, int length, Consumer<byte[]> done) {
    host.loop()
        .execute(() ->
            server
                .disk()
                .replica(chunk)
                .blocks()
                .read(offset, length, (bytes, error) -> done.accept(bytes)));
  }

  /** Returns whether the disk has allocated blocks that belong to no replica. */
  boolean leaks() {
    Disk disk = server.disk();
    disk.reclaim();
    long owned =
        disk.replicas().stream().mapToLong(replica -> replica.blocks().allocatedBlocks()).sum();
    return disk.totalBlocks() - disk.freeBlocks() > owned;
  }

  /** Reads a snapshot directly from the replica, bypassing the group. */
  void readSnapshot(ChunkId chunk, int snapshot, long offset, int length, Consumer<byte[]> done) {
    host.loop()
        .execute(() ->
            server
                .disk()
                .replica(chunk)
                .blocks()
                .read(snapshot, offset, length, (bytes, error) -> done.accept(bytes)));
  }
}
