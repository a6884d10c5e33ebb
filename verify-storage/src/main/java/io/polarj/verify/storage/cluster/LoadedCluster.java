package io.polarj.verify.storage.cluster;

import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.config.MoveSettings;
import io.polarj.polarctrl.protocol.CtrlCodec;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.chunkserver.PeerCodec;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.codec.StorageCodec;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.store.DiskOptions;
import io.polarj.verify.storage.fault.Completions;
import io.polarj.verify.storage.fault.RunTrace;
import io.polarj.verify.storage.history.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * PolarCtrl, three ChunkServers and a client with {@link BulkWriters}, with the default timeouts of
 * production. After the faults of a run, every replica must hold exactly what was written.
 */
@NullMarked
final class LoadedCluster {
  private static final long MILLI = 1_000_000L;
  static final Address CLIENT = new Address("client", 1);
  private static final long TIMEOUT_NANOS = 60_000 * MILLI;
  static final int NODES = 3;
  private static final int CHUNKS = 2;
  private static final int CHUNK_BYTES = 2 << 20;
  static final int VOLUME_BYTES = CHUNKS * CHUNK_BYTES;
  private static final int WAL_BYTES = 1 << 20;

  private final long seed;
  private final RandomStream random;
  private final Runnable checkLatency;
  private final SimScheduler scheduler;
  private final SimFabric fabric;
  private final SimLoop loop;
  private final CtrlHost ctrlHost;
  private final List<ServerNode> nodes = new ArrayList<>();
  private final List<Violation> violations = new ArrayList<>();
  private final GroupWatch watch = new GroupWatch(nodes);
  private @Nullable VolumeInfo volume;
  private @Nullable BulkWriters writers;

  /**
   * Creates the hosts.
   *
   * @param smallNode the node whose disk cannot hold the whole volume, or 0
   * @param checkLatency runs after every event while a write is in flight
   */
  LoadedCluster(long seed, RandomStream random, int smallNode, Runnable checkLatency) {
    this.seed = seed;
    this.random = random;
    this.checkLatency = checkLatency;
    scheduler = new SimScheduler(seed);
    fabric =
        new SimFabric(
            scheduler,
            random.split("network"),
            List.of(new PeerCodec(), new StorageCodec(), new CtrlCodec()));
    loop = scheduler.newLoop("client", 0);
    for (int id = 1; id <= NODES; id++) {
      long dataBytes = id == smallNode ? VOLUME_BYTES * 3L / 4 : 2L * VOLUME_BYTES;
      nodes.add(
          new ServerNode(
              id,
              fabric,
              scheduler,
              random.split("node" + id),
              config(id),
              DiskGeometry.of(WAL_BYTES + (256 << 10) + dataBytes, WAL_BYTES, 64 << 10),
              0,
              false,
              violations::add));
    }
    boolean rebalances = random.chance(0.5);
    MoveSettings moves = new MoveSettings(0, 2, 4, rebalances, true, false, 0, 0, 200, 1_000);
    ctrlHost = new CtrlHost(scheduler, fabric, loop, moves);
  }

  private static ChunkServerConfig config(int id) {
    return ChunkServerConfig.of(
            ServerNode.CLUSTER, id, ServerNode.address(id), "host" + id, List.of(CtrlHost.ADDRESS))
        .with(builder -> {
          builder.reserveBlocks = 4;
          builder.maxDirtyBytes = 1 << 20;
          builder.copyBytesPerSecond = 1 << 20;
          builder.disk = new DiskOptions(WAL_BYTES, 256 << 10);
        });
  }

  /** Runs the faults, which must end healed. Failures are reported, never thrown. */
  LoadReport run(Runnable faults, Supplier<String> figures) {
    String violation = null;
    try {
      play(faults);
    } catch (Violation broken) {
      violation = broken.getMessage();
    } catch (RuntimeException crash) {
      StackTraceElement[] trace = crash.getStackTrace();
      violation = "crash: " + crash + (trace.length > 0 ? " at " + trace[0] : "");
    }
    String line =
        "%s seed=%d hash=%x virtual=%dms events=%d ops=%d %s"
            .formatted(
                violation == null ? "PASS" : "FAIL " + violation,
                seed,
                scheduler.traceHash(),
                nowNanos() / MILLI,
                scheduler.delivered(),
                writers == null ? 0 : writers.requests(),
                figures.get());
    RunTrace trace = new RunTrace(List.of(), List.of(), scheduler.probes(), 0);
    return new LoadReport(violation, scheduler.traceHash(), line, trace);
  }

  private void play(Runnable faults) {
    ctrlHost.start();
    nodes.forEach(node -> node.host().start());
    mount();
    writers().start();
    pass(500 * MILLI);
    faults.run();
    writers().stop();
    await("the writes end", writers()::idle);
    awaitCatchUp();
    nodes.forEach(this::checkContent);
    watch.checkAll();
  }

  long nowNanos() {
    return scheduler.nowNanos();
  }

  SimFabric fabric() {
    return fabric;
  }

  /** The client's loop. */
  SimLoop loop() {
    return loop;
  }

  CtrlHost ctrlHost() {
    return ctrlHost;
  }

  List<ServerNode> nodes() {
    return nodes;
  }

  BulkWriters writers() {
    return Objects.requireNonNull(writers);
  }

  private void mount() {
    SimNetwork network = fabric.network(loop, CLIENT);
    PolarCtrlClient ctrl = new PolarCtrlClient(loop, network, CtrlHost.ADDRESS, 1L << 50);
    pass(1_000 * MILLI);
    Completions.whenDone(
        loop,
        ctrl.createVolume("v", VOLUME_BYTES, CHUNK_BYTES, NODES)
            .thenCompose(made -> {
              volume = made.volume();
              return ctrl.acquireWriter(made.volume().id(), "writer", false);
            })
            .thenCompose(writer ->
                PolarSwitch.open(
                    loop,
                    network,
                    ctrl::routes,
                    Objects.requireNonNull(volume),
                    writer.epoch(),
                    1,
                    SwitchSettings.DEFAULT)),
        (device, error) -> {
          if (error != null) {
            violations.add(new Violation("the volume is mounted", error.toString()));
          } else {
            device.waitForStorage();
            int sectors = VOLUME_BYTES / Mount.SECTOR;
            writers =
                new BulkWriters(loop, device, sectors, random.split("writers"), violations::add);
          }
        });
    await("the volume is mounted", () -> writers != null);
  }

  /** Waits until every replica votes and has applied everything committed a moment ago. */
  void awaitCatchUp() {
    await(
        "every node catches up",
        () -> {
          long[] committed = new long[CHUNKS];
          for (int chunk = 0; chunk < CHUNKS; chunk++) {
            for (ServerNode node : nodes) {
              RaftReplica replica = node.replica(chunk(chunk));
              if (replica != null) {
                committed[chunk] = Math.max(committed[chunk], replica.status().committed());
              }
            }
          }
          pass(300 * MILLI);
          return nodes.stream().allMatch(node -> hasApplied(node, committed));
        });
  }

  private boolean hasApplied(ServerNode node, long[] indexes) {
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      RaftReplica replica = node.replica(chunk(chunk));
      if (replica == null
          || !replica.members().votes(node.id())
          || replica.applied() < indexes[chunk]) {
        return false;
      }
    }
    return true;
  }

  private void checkContent(ServerNode node) {
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      List<byte[]> found = new ArrayList<>();
      node.read(chunk(chunk), 0, CHUNK_BYTES, found::add);
      await("a replica is read", () -> !found.isEmpty());
      int first = chunk * CHUNK_BYTES / Mount.SECTOR;
      int wrong = found.getFirst() == null ? first : writers().mismatch(first, found.getFirst());
      if (wrong >= 0) {
        throw new Violation(
            "S4 replicas hold what was written", "node " + node.id() + ", sector " + wrong);
      }
    }
  }

  private ChunkId chunk(int index) {
    return new ChunkId(Objects.requireNonNull(volume).id(), index);
  }

  private void await(String what, BooleanSupplier condition) {
    long deadline = scheduler.nowNanos() + TIMEOUT_NANOS;
    while (!condition.getAsBoolean()) {
      if (scheduler.nowNanos() > deadline) {
        throw new Violation("liveness", what + ": timed out" + states());
      }
      pass(20 * MILLI);
    }
  }

  void pass(long nanos) {
    long until = scheduler.nowNanos() + nanos;
    while (scheduler.nowNanos() < until && scheduler.step()) {
      watch.after(scheduler.latest());
      if (!violations.isEmpty()) {
        throw violations.getFirst();
      }
      if (writers != null && !writers.idle()) {
        checkLatency.run();
      }
    }
  }

  String states() {
    StringBuilder text = new StringBuilder();
    for (ServerNode node : nodes) {
      node.eachReplica((chunk, replica) ->
          text.append(
              "; chunk %d node %d %s".formatted(chunk.index(), node.id(), replica.status())));
    }
    return text.toString();
  }
}
