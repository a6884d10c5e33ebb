package io.polarj.sim.cluster;

import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.platform.loop.Probe;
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
import io.polarj.sim.fault.Completions;
import io.polarj.sim.fault.EnabledBugs;
import io.polarj.sim.fault.RunTrace;
import io.polarj.sim.fault.SimHost;
import io.polarj.sim.history.Violation;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.chunkserver.PeerCodec;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.codec.StorageCodec;
import io.polarj.storage.raft.InjectedBug;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.store.DiskOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Checks that a minority never stalls the majority. One ChunkServer of three is impaired while
 * {@link BulkWriters} outrun {@code copy.rate}, with the default timeouts of production.
 *
 * <ul>
 *   <li>Every write succeeds within one second. If the impaired node stops while it leads, the
 *       second starts after the time allowed for an election.
 *   <li>A node whose pauses are too short for an election stops leading.
 *   <li>If only the client cannot reach a leader, writes resume through a follower.
 *   <li>Once healed, the node catches up although the writers continue.
 *   <li>In the end, every replica holds exactly what was written.
 * </ul>
 */
public final class MinorityScenario {
  public static final int CHAOS_MILLIS = 4_000;

  private static final long MILLI = 1_000_000L;
  private static final long MAX_WRITE_NANOS = 1_000 * MILLI;
  private static final long ELECTION_NANOS = 1_500 * MILLI;
  private static final long RELAY_DETECTION_NANOS = 2_000 * MILLI;

  /** Outlasts a relay's period, after which the client tries the leader again. */
  private static final long UNREACHABLE_NANOS = 15_000 * MILLI;

  private static final Address CLIENT = new Address("client", 1);
  private static final long TIMEOUT_NANOS = 60_000 * MILLI;
  private static final int NODES = 3;
  private static final int CHUNKS = 2;
  private static final int CHUNK_BYTES = 2 << 20;
  private static final int VOLUME_BYTES = CHUNKS * CHUNK_BYTES;
  private static final int WAL_BYTES = 1 << 20;
  private static final long HEALTHY_DISK_NANOS = 200_000;
  private static final long STUTTER_TURN_NANOS = 50 * MILLI;

  /** The fault of the impaired node. Consecutive seeds cycle through the values. */
  public enum Impairment implements Probe {
    MINORITY_RESTARTS,
    MINORITY_PAUSES,
    MINORITY_FLAPS,
    MINORITY_SLOW_DISK,
    MINORITY_HUNG_DISK,
    MINORITY_FULL_DISK,
    MINORITY_NEW_DISK,
    MINORITY_STUTTERS,
    MINORITY_UNREACHABLE
  }

  /**
   * The result of a run.
   *
   * @param violation the violated invariant, or null
   */
  public record Report(String violation, long traceHash, String line, RunTrace trace) {}

  private final RandomStream random;
  private final SimScheduler scheduler;
  private final SimFabric fabric;
  private final SimLoop loop;
  private final Impairment impairment;
  private final List<ServerNode> nodes = new ArrayList<>();
  private final List<Violation> violations = new ArrayList<>();
  private final GroupWatch watch = new GroupWatch(nodes);
  private final ServerNode victim;
  private VolumeInfo volume;
  private BulkWriters writers;
  private long electedByNanos;
  private long longestWriteNanos;
  private long catchUpNanos;

  private MinorityScenario(long seed, Set<InjectedBug> injectedBugs) {
    random = new RandomStream(seed);
    scheduler = new SimScheduler(seed);
    fabric =
        new SimFabric(
            scheduler,
            random.split("network"),
            List.of(new PeerCodec(), new StorageCodec(), new CtrlCodec()));
    loop = scheduler.newLoop("client", 0);
    impairment = Impairment.values()[Math.floorMod(seed, Impairment.values().length)];
    int impaired = 1 + random.nextInt(NODES);
    for (int id = 1; id <= NODES; id++) {
      boolean small = id == impaired && impairment == Impairment.MINORITY_FULL_DISK;
      long dataBytes = small ? VOLUME_BYTES * 3L / 4 : 2L * VOLUME_BYTES;
      nodes.add(
          new ServerNode(
              id,
              fabric,
              scheduler,
              random.split("node" + id),
              config(id, injectedBugs),
              DiskGeometry.of(WAL_BYTES + (256 << 10) + dataBytes, WAL_BYTES, 64 << 10),
              0,
              false,
              violations::add));
    }
    victim = nodes.get(impaired - 1);
  }

  /** Runs the scenario. Failures of the system under test are reported, never thrown. */
  public static Report run(long seed, int chaosMillis, Set<InjectedBug> injectedBugs) {
    MinorityScenario scenario = new MinorityScenario(seed, injectedBugs);
    String violation = null;
    try {
      scenario.play(chaosMillis * MILLI);
    } catch (Violation broken) {
      violation = broken.getMessage();
    } catch (RuntimeException crash) {
      StackTraceElement[] trace = crash.getStackTrace();
      violation = "crash: " + crash + (trace.length > 0 ? " at " + trace[0] : "");
    }
    return scenario.report(seed, violation);
  }

  private static ChunkServerConfig config(int id, Set<InjectedBug> injectedBugs) {
    return ChunkServerConfig.of(
            ServerNode.CLUSTER, id, ServerNode.address(id), "host" + id, List.of(CtrlHost.ADDRESS))
        .with(builder -> {
          builder.reserveBlocks = 4;
          builder.maxDirtyBytes = 1 << 20;
          builder.copyBytesPerSecond = 1 << 20;
          builder.disk = new DiskOptions(WAL_BYTES, 256 << 10);
          builder.raft = builder.raft.with(raft -> raft.bugs = new EnabledBugs(injectedBugs));
        });
  }

  private void play(long chaosNanos) {
    boolean rebalances = random.chance(0.5);
    MoveSettings moves = new MoveSettings(0, 2, 4, rebalances, true, false, 0, 0, 200, 1_000);
    new CtrlHost(scheduler, fabric, loop, moves).start();
    nodes.forEach(node -> node.host().start());
    mount();
    writers.start();
    pass(500 * MILLI);
    loop.reached(impairment);
    impair(scheduler.nowNanos() + chaosNanos);
    long healed = scheduler.nowNanos();
    awaitCatchUp();
    catchUpNanos = scheduler.nowNanos() - healed;
    writers.stop();
    await("the writes end", writers::idle);
    awaitCatchUp();
    nodes.forEach(this::checkContent);
    watch.checkAll();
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
              return ctrl.acquireWriter(volume.id(), "writer", false);
            })
            .thenCompose(writer ->
                PolarSwitch.open(
                    loop,
                    network,
                    ctrl::routes,
                    volume,
                    writer.epoch(),
                    1,
                    SwitchSettings.DEFAULT)),
        (device, error) -> {
          if (error != null) {
            violations.add(new Violation("the volume is mounted", error.toString()));
          } else {
            int sectors = VOLUME_BYTES / Mount.SECTOR;
            writers =
                new BulkWriters(loop, device, sectors, random.split("writers"), violations::add);
          }
        });
    await("the volume is mounted", () -> writers != null);
  }

  /** Impairs the victim until {@code untilNanos} and then heals it. */
  private void impair(long untilNanos) {
    SimHost host = victim.host();
    long nanos = untilNanos - scheduler.nowNanos();
    switch (impairment) {
      case MINORITY_RESTARTS -> stopVictim(true, nanos);
      case MINORITY_PAUSES -> stopVictim(false, nanos);
      case MINORITY_FLAPS -> {
        while (scheduler.nowNanos() < untilNanos) {
          stopVictim(random.chance(0.3), (20 + random.nextLong(600)) * MILLI);
          pass((20 + random.nextLong(400)) * MILLI);
        }
      }
      case MINORITY_STUTTERS -> stutter(untilNanos);
      case MINORITY_UNREACHABLE -> cutClientFromLeader();
      case MINORITY_SLOW_DISK, MINORITY_HUNG_DISK -> {
        boolean hung = impairment == Impairment.MINORITY_HUNG_DISK;
        host.disk().latency(hung ? nanos : (10 * MILLI) << random.nextInt(6));
        pass(nanos);
        host.disk().latency(HEALTHY_DISK_NANOS);
      }
      case MINORITY_FULL_DISK -> {
        pass(nanos);
        loop.execute(() -> writers.shrinkTo(VOLUME_BYTES / Mount.SECTOR / 4));
      }
      case MINORITY_NEW_DISK -> {
        allowElection();
        victim.replaceDisk();
      }
    }
  }

  private void cutClientFromLeader() {
    ServerNode leader = nodes.stream().filter(ServerNode::leads).findFirst().orElse(victim);
    if (random.chance(0.5)) {
      fabric.block(CLIENT, ServerNode.address(leader.id()));
    } else {
      fabric.block(ServerNode.address(leader.id()), CLIENT);
    }
    electedByNanos = scheduler.nowNanos() + RELAY_DETECTION_NANOS;
    pass(UNREACHABLE_NANOS);
    fabric.unblockAll();
  }

  private void stutter(long untilNanos) {
    // The writes in flight outlast the victim's first turn, and it must not wait for them.
    nodes.forEach(node -> node.host().disk().latency(20 * MILLI));
    stutterOnce();
    if (victim.leads()) {
      throw new Violation("liveness", "a node that has stalled still leads" + states());
    }
    nodes.forEach(node -> node.host().disk().latency(HEALTHY_DISK_NANOS));
    while (scheduler.nowNanos() < untilNanos) {
      stutterOnce();
    }
    if (victim.leads()) {
      throw new Violation("liveness", "a node that stutters still leads" + states());
    }
  }

  private void stutterOnce() {
    long pauseNanos = (310 + random.nextLong(60)) * MILLI;
    victim.host().pause(pauseNanos);
    pass(pauseNanos + STUTTER_TURN_NANOS);
  }

  private void stopVictim(boolean crash, long nanos) {
    allowElection();
    if (crash) {
      victim.host().crash();
      pass(nanos);
      victim.host().start();
    } else {
      victim.host().pause(nanos);
      pass(nanos);
    }
  }

  private void allowElection() {
    if (victim.leads()) {
      electedByNanos = scheduler.nowNanos() + ELECTION_NANOS;
    }
  }

  /** Waits until every replica votes and has applied everything committed a moment ago. */
  private void awaitCatchUp() {
    await(
        "the impaired node catches up",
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
      int wrong = found.getFirst() == null ? first : writers.mismatch(first, found.getFirst());
      if (wrong >= 0) {
        throw new Violation(
            "S4 replicas hold what was written", "node " + node.id() + ", sector " + wrong);
      }
    }
  }

  private ChunkId chunk(int index) {
    return new ChunkId(volume.id(), index);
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

  private void pass(long nanos) {
    long until = scheduler.nowNanos() + nanos;
    while (scheduler.nowNanos() < until && scheduler.step()) {
      watch.after(scheduler.latest());
      if (!violations.isEmpty()) {
        throw violations.getFirst();
      }
      if (writers != null && !writers.idle()) {
        checkLatency();
      }
    }
  }

  private void checkLatency() {
    long now = scheduler.nowNanos();
    long began = writers.oldestNanos();
    longestWriteNanos = Math.max(longestWriteNanos, now - began);
    if (now - Math.max(began, electedByNanos) > MAX_WRITE_NANOS) {
      throw new Violation(
          "liveness", "a write stalls for a second although a majority is healthy" + states());
    }
  }

  private String states() {
    StringBuilder text = new StringBuilder();
    for (ServerNode node : nodes) {
      node.eachReplica((chunk, replica) ->
          text.append(
              "; chunk %d node %d %s".formatted(chunk.index(), node.id(), replica.status())));
    }
    return text.toString();
  }

  private Report report(long seed, String violation) {
    String line =
        "%s seed=%d hash=%x virtual=%dms events=%d ops=%d longest=%dms catch-up=%dms %s node=%d"
            .formatted(
                violation == null ? "PASS" : "FAIL " + violation,
                seed,
                scheduler.traceHash(),
                scheduler.nowNanos() / MILLI,
                scheduler.delivered(),
                writers == null ? 0 : writers.requests(),
                longestWriteNanos / MILLI,
                catchUpNanos / MILLI,
                impairment,
                victim.id());
    RunTrace trace = new RunTrace(List.of(), List.of(), scheduler.probes(), 0);
    return new Report(violation, scheduler.traceHash(), line, trace);
  }
}
