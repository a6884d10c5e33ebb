package io.polarj.sim.cluster;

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
import io.polarj.sim.cluster.ClusterOptions.Trait;
import io.polarj.sim.fault.Nemesis;
import io.polarj.sim.fault.RunTrace;
import io.polarj.sim.history.Operation;
import io.polarj.sim.history.RegisterChecker;
import io.polarj.sim.history.Violation;
import io.polarj.storage.chunkserver.PeerCodec;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.StorageCodec;
import io.polarj.storage.raft.replica.RaftReplica;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * One simulated run of a volume of two chunks on three ChunkServers: chaos, healing, judgement;
 * then, if asked for, a power cut of everything and judgement again. The same seed and options give
 * the same run.
 */
public final class ClusterScenario {
  private static final long MILLI = 1_000_000L;
  static final int REPLICAS = 3;
  static final int CHUNKS = 2;
  static final int CHUNK_BYTES = 512 << 10;
  static final int CHUNK_BLOCKS = CHUNK_BYTES / DiskGeometry.BLOCK_BYTES;
  static final int CHUNK_SECTORS = CHUNK_BYTES / Mount.SECTOR;
  static final int HOT_FIRST = CHUNK_SECTORS - 4;
  static final int HOT_SECTORS = 8;
  private static final int PATIENCE_MILLIS = 60_000;
  private static final long EVENT_LIMIT = 1_500_000;
  private static final long EVENT_LIMIT_OF_HOURS = 30_000_000;

  private final long seed;
  private final ClusterOptions options;
  private final RandomStream random;
  private final SimScheduler scheduler;
  private final SimFabric fabric;
  private final ClusterKnobs knobs;
  private final List<ServerNode> nodes = new ArrayList<>();
  private final List<Mount> mounts = new ArrayList<>();
  private final List<Operation> history = new ArrayList<>();
  private final List<Violation> violations = new ArrayList<>();
  private final DiskDecay decay;
  private final Nemesis nemesis;
  private final CtrlHost polarCtrl;
  private final PolarCtrlClient admin;
  private final SimLoop adminLoop;
  private final Mount.Hotspot hotspot;
  private VolumeInfo volume;
  private final SnapshotDriver snapshots;
  private final ReplicaJudge replicas;
  private final GroupWatch watch = new GroupWatch(nodes);
  private final VirtualTime time =
      new VirtualTime() {
        @Override
        public void pass(long nanos) {
          advance(scheduler.nowNanos() + nanos);
        }

        @Override
        public void until(String what, BooleanSupplier condition) {
          await(what, condition);
        }
      };
  private boolean clientsStopped;
  private boolean takingOver;
  private long mostEvents = EVENT_LIMIT;
  private long newestEpoch;
  private long requests;
  private long fencedNanos = Long.MAX_VALUE;

  private ClusterScenario(long seed, ClusterOptions options) {
    this.seed = seed;
    this.options = options;
    this.random = new RandomStream(seed);
    this.scheduler = new SimScheduler(seed);
    this.fabric =
        new SimFabric(
            scheduler,
            random.split("network"),
            List.of(new PeerCodec(), new StorageCodec(), new CtrlCodec()));
    this.knobs = new ClusterKnobs(random, options);
    for (int id = 1; id <= REPLICAS + (options.has(Trait.LOST_NODE) ? 1 : 0); id++) {
      nodes.add(
          new ServerNode(
              id,
              fabric,
              scheduler,
              random.split("node" + id),
              knobs.config(id),
              knobs.geometry(id),
              knobs.logBytes(),
              options.flushLies(),
              violations::add));
    }
    this.hotspot =
        new Mount.Hotspot(HOT_FIRST, HOT_SECTORS, CHUNKS * CHUNK_SECTORS, knobs.hotShare());
    SimLoop trouble = scheduler.newLoop("nemesis", 0);
    this.adminLoop = scheduler.newLoop("admin", 0);
    this.polarCtrl = new CtrlHost(scheduler, fabric, adminLoop, moves());
    this.decay = new DiskDecay(trouble, random.split("decay"), nodes, options.has(Trait.BIT_ROT));
    List<Nemesis.Special> specials = new ArrayList<>(decay.specials());
    specials.add(new Nemesis.Special(CtrlHost.Fault.POLAR_CTRL_DOWN, 2, polarCtrl::stumble));
    this.nemesis =
        new Nemesis(
            trouble,
            random.split("nemesis"),
            fabric,
            nodes.stream().map(ServerNode::host).toList(),
            options.plan(),
            1_500 * MILLI,
            specials);
    nodes.forEach(node -> node.onElection(nemesis::elected));
    SimNetwork network = fabric.network(adminLoop, new Address("admin", 1));
    this.admin = new PolarCtrlClient(adminLoop, network, CtrlHost.ADDRESS, 1L << 50);
    this.replicas = new ReplicaJudge(nodes, adminLoop, () -> volume.id(), time, violations::add);
    this.snapshots =
        new SnapshotDriver(
            scheduler, fabric, random.split("snapshots"), polarCtrl::server, violations::add);
  }

  /** The faults that only this scenario has. */
  public static Probe[] faults() {
    return new Probe[] {
      DiskDecay.Kind.BIT_ROT,
      DiskDecay.Kind.STRAY_WRITES,
      DiskDecay.Kind.LOG_ROT,
      CtrlHost.Fault.POLAR_CTRL_DOWN,
      CtrlHost.Fault.POLAR_CTRL_AWAY_FOR_HOURS
    };
  }

  /** Runs to the end; never throws for what the system under test does. */
  public static ClusterReport run(long seed, ClusterOptions options) {
    ClusterScenario scenario = new ClusterScenario(seed, options);
    String violation = null;
    try {
      scenario.play();
    } catch (Violation broken) {
      violation = broken.getMessage();
    } catch (RuntimeException crash) {
      StackTraceElement[] trace = crash.getStackTrace();
      violation = "crash: " + crash + (trace.length > 0 ? " at " + trace[0] : "");
    }
    return scenario.report(violation);
  }

  private void play() {
    polarCtrl.start();
    nodes.forEach(node -> node.host().start());
    makeVolume();
    nemesis.start();
    long before = nodes.getFirst().host().logImage().requests();
    options
        .crash()
        .arm(nodes.stream().map(ServerNode::host).toList(), scheduler.newLoop("power", 0));
    if (options.has(Trait.BIT_ROT)) {
      decay.gnaw();
    }
    if (options.has(Trait.SNAPSHOTS)) {
      snapshots.start(volume);
    }
    RandomStream fencing = random.split("fencing");
    if (fencing.chance(0.5)) {
      long at = options.chaosMillis() / 4 + fencing.nextLong(options.chaosMillis() / 2);
      adminLoop.schedule(at * MILLI, this::takeOver);
    }
    advance(scheduler.nowNanos() + options.chaosMillis() * MILLI);
    nemesis.heal();
    decay.stop();
    advance(scheduler.nowNanos() + 800 * MILLI);
    clientsStopped = true;
    mounts.forEach(Mount::stop);
    requests = nodes.getFirst().host().logImage().requests() - before;
    if (knobs.fullDisk() != 0) {
      makeRoom();
    }
    await("requests end and replicas converge", () -> settled() && replicas.converged());
    byte[] bytes = replicas.equal();
    judgeHistory();
    replicas.scrubbed();
    if (options.has(Trait.SNAPSHOTS)) {
      judgeSnapshots();
    }
    if (options.has(Trait.POWER_CUT)) {
      cutPower(bytes);
    }
    if (options.has(Trait.LOST_WRITE)) {
      loseWrite(bytes);
    }
    if (options.has(Trait.LOST_NODE)) {
      loseNode();
      replaceDisk();
    }
    if (options.has(Trait.CTRL_AWAY)) {
      outlivePolarCtrl();
    }
  }

  /** Enough of it on any disk: the others went on without the one that has too little. */
  private void makeRoom() {
    await("requests end beside a full disk", () -> settled() && !takingOver);
    int sectors = ClusterKnobs.MOST_LACKING * DiskGeometry.BLOCK_BYTES / Mount.SECTOR;
    Discarder discarder = new Discarder(scheduler, fabric, history, volume, sectors);
    await("blocks are given back", discarder::done);
    newestEpoch = discarder.epoch();
    fencedNanos = discarder.tookNanos();
  }

  /** In some runs PolarCtrl levels nodes and leaders too, and relieves disks in trouble. */
  private MoveSettings moves() {
    int lossMillis = options.has(Trait.CTRL_AWAY) ? 60_000 : 0;
    if (options.has(Trait.LOST_NODE)) {
      lossMillis = 3_000;
    }
    boolean levels = random.split("levelling").chance(0.3);
    return new MoveSettings(lossMillis, 2, levels, true, false, 0, 0, 200, 1_000);
  }

  private void judgeSnapshots() {
    leaveBehind();
    snapshots.stop();
    await("the operator ends what was begun", snapshots::idle);
    SnapshotJudge judge = new SnapshotJudge(history);
    snapshots.all().stream().filter(cut -> cut.values != null).forEach(judge::judge);
    for (SnapshotDriver.Cut cut : snapshots.live()) {
      time.act(
          "snapshot " + cut.number + " is read again", next -> snapshots.read(volume, cut, next));
      replicas.show(cut);
    }
    if (snapshots.live().isEmpty()) {
      return;
    }
    VolumeInfo clone = judgeClone(snapshots.live().getFirst());
    SnapshotDriver.Cut last = snapshots.live().getLast();
    ServerNode away = nodes.get((int) ((seed + 1) % REPLICAS));
    RandomStream dice = random.split("restore");
    boolean oneIsAway = dice.chance(0.5);
    if (oneIsAway) {
      away.host().crash();
    } else {
      adminLoop.schedule(dice.nextLong(60) * MILLI, this::restartAll);
    }
    time.act("the volume is restored", next -> snapshots.restore(volume, last, next));
    advance(scheduler.nowNanos() + 60 * MILLI); // the power was cut by then
    expect("a restored volume", 0, volume, last.values);
    if (oneIsAway) {
      away.host().start();
    }
    await("replicas converge after the restore", replicas::converged);
    replicas.equal();
    snapshots.live().forEach(replicas::show);
    outliveParent(clone);
  }

  /**
   * A clone is detached while a node comes back, and shows the same when its parent is gone; of
   * that one nothing is left, and no block that nobody has.
   */
  private void outliveParent(VolumeInfo clone) {
    long[] values = read("a clone that is to be detached", 0, clone);
    ServerNode away = nodes.get((int) (seed % REPLICAS));
    away.host().crash();
    adminLoop.schedule(300 * MILLI, () -> away.host().start());
    time.act("the clone is detached", next -> snapshots.detach(clone, next));
    time.act("its parent is deleted", next -> snapshots.delete(volume, next));
    restartAll();
    await(
        "nothing of the parent is left",
        () -> nodes.stream().allMatch(node -> node.server() != null && holdsOnly(node, clone)));
    expect("a clone without its parent", 0, clone, values);
    await("every block is free or somebody's", () -> nodes.stream().noneMatch(ServerNode::leaks));
  }

  private static boolean holdsOnly(ServerNode node, VolumeInfo volume) {
    return node.server().reports().stream()
        .allMatch(report -> report.chunk().volume() == volume.id());
  }

  /**
   * A node is away while the volume is written and snapshots come and go: with a tight log it gets
   * a full copy of those that are there. Some come back with an empty disk, and get theirs while
   * all that goes on.
   */
  private void leaveBehind() {
    ServerNode away = nodes.get((int) (seed % REPLICAS));
    boolean forGood = random.split("disk of who is away").chance(0.3);
    away.host().crash();
    addMounts(401, newestEpoch);
    advance(scheduler.nowNanos() + 1_500 * MILLI);
    if (forGood) {
      away.replaceDisk();
      ChunkId first = new ChunkId(volume.id(), 0);
      await("a replaced disk gets replicas", () -> away.replica(first) != null);
      advance(scheduler.nowNanos() + 1_500 * MILLI);
    }
    snapshots.stop(); // a copy begins anew with every snapshot that is deleted
    if (forGood) {
      await("a replaced disk has its replicas again", () -> replicas.votesEverywhere(away));
    }
    mounts.forEach(Mount::stop);
    await("requests end without a node", () -> settled() && snapshots.idle());
    if (!forGood) {
      away.host().start();
    }
    await("a node that was away catches up", replicas::converged);
    replicas.equal();
    judgeHistory();
  }

  /** A clone begins as what the snapshot shows, and what is written to it changes nothing else. */
  private VolumeInfo judgeClone(SnapshotDriver.Cut cut) {
    VolumeInfo[] clone = new VolumeInfo[1];
    time.act(
        "the snapshot is cloned",
        next ->
            snapshots.cloneOf(
                volume,
                cut,
                "clone",
                made -> {
                  clone[0] = made;
                  next.run();
                }));
    expect("a clone", 0, clone[0], cut.values);
    long[] epoch = new long[1];
    admin
        .acquireWriter(clone[0].id(), "cloner", true)
        .whenComplete((reply, error) -> epoch[0] = error == null ? reply.epoch() : -1);
    await("the clone has a writer", () -> epoch[0] != 0);
    List<Operation> ofClone = new ArrayList<>();
    Mount mount =
        new Mount(
            301,
            epoch[0],
            scheduler,
            fabric,
            random.split("clone"),
            hotspot,
            ofClone,
            violations::add,
            options.has(Trait.DISCARDS));
    mount.start(clone[0]);
    advance(scheduler.nowNanos() + 500 * MILLI);
    mount.stop();
    await("the clone's requests end", mount::idle);
    long[] written = read("a written clone", 0, clone[0]);
    restartAll();
    await("replicas converge after a power cut of all", replicas::converged);
    expect("a clone after a power cut of all", 0, clone[0], written);
    time.act(
        "snapshot " + cut.number + " is read again", next -> snapshots.read(volume, cut, next));
    return clone[0];
  }

  private void expect(String what, int snapshot, VolumeInfo of, long[] values) {
    long[] found = read(what, snapshot, of);
    if (!Arrays.equals(found, values)) {
      throw new Violation(
          what + " shows what it should", "sector " + Arrays.mismatch(found, values) + " differs");
    }
  }

  private long[] read(String what, int snapshot, VolumeInfo of) {
    long[][] found = new long[1][];
    time.act(
        what + " is read",
        next ->
            snapshots.readAll(
                of,
                snapshot,
                read -> {
                  found[0] = read;
                  next.run();
                }));
    if (found[0] == null) {
      throw new Violation(what + " can be read", "it can not");
    }
    return found[0];
  }

  private void restartAll() {
    for (ServerNode node : nodes) {
      node.host().crash();
      node.host().start();
    }
  }

  private void cutPower(byte[] before) {
    restartAll();
    await("replicas converge after a power cut of all", replicas::converged);
    if (!Arrays.equals(replicas.equal(), before)) {
      throw new Violation("S1 what was read survives a power cut of all", "it does not");
    }
  }

  /** No checksum tells of it: only the others do, and the replica is made anew from them. */
  private void loseWrite(byte[] before) {
    ServerNode odd = nodes.get((int) (seed % REPLICAS));
    ChunkId chunk = new ChunkId(volume.id(), 0);
    long made = odd.generation(chunk);
    odd.loseWrite(chunk, HOT_FIRST * (long) Mount.SECTOR);
    await("the odd replica is made anew", () -> odd.generation(chunk) > made);
    await(
        "the new replica votes and has converged",
        () -> replicas.votesEverywhere(odd) && replicas.converged());
    if (!Arrays.equals(replicas.equal(), before)) {
      throw new Violation("S4 what the majority has stays", "an odd replica was its source");
    }
  }

  /**
   * A node goes for good while clients work: its replicas are made anew on the one that is left.
   */
  private void loseNode() {
    addMounts(201, newestEpoch);
    advance(scheduler.nowNanos() + 200 * MILLI);
    ServerNode lost = nodes.get((int) (seed % REPLICAS));
    lost.host().crash();
    nodes.remove(lost);
    await("every chunk has all its replicas again", () -> replicas.protectedWithout(lost.id()));
    mounts.forEach(Mount::stop);
    await("requests end and the new replicas converge", () -> settled() && replicas.converged());
    replicas.equal();
    judgeHistory();
  }

  /**
   * There is no node to spare any more: the one with the new disk gets its replicas back itself.
   */
  private void replaceDisk() {
    addMounts(301, newestEpoch);
    advance(scheduler.nowNanos() + 200 * MILLI);
    ServerNode wiped = nodes.get((int) (seed % nodes.size()));
    wiped.replaceDisk();
    await("a replaced disk has its replicas again", () -> replicas.votesEverywhere(wiped));
    mounts.forEach(Mount::stop);
    await(
        "requests end and the replaced replicas converge", () -> settled() && replicas.converged());
    replicas.equal();
    judgeHistory();
  }

  /**
   * PolarCtrl is away for hours. The writer keeps the volume and goes on writing; when PolarCtrl is
   * back, everything is as if it had been there.
   */
  private void outlivePolarCtrl() {
    VolumeKeeper keeper = new VolumeKeeper(adminLoop, admin, volume.id(), time);
    newestEpoch = keeper.take();
    fencedNanos = scheduler.nowNanos();
    List<Mount> patient = addMounts(501, newestEpoch);
    adminLoop.reached(CtrlHost.Fault.POLAR_CTRL_AWAY_FOR_HOURS);
    mostEvents = EVENT_LIMIT_OF_HOURS;
    CtrlOutage outage =
        new CtrlOutage(fabric, nodes, patient, polarCtrl, random.split("outage"), time);
    outage.last();
    keeper.refuseRival();
    outage.leftNoTrace(CHUNKS);
    time.pass(15_000 * MILLI); // the lease of before would have ended
    keeper.refuseRival();
    addMounts(601, newestEpoch);
    time.pass(500 * MILLI);
    mounts.forEach(Mount::stop);
    await("requests end after PolarCtrl is back", () -> settled() && replicas.converged());
    replicas.equal();
    judgeHistory();
    keeper.giveWay();
  }

  private void makeVolume() {
    long bytes = (long) CHUNKS * CHUNK_BYTES;
    long[] epoch = new long[1];
    adminLoop.schedule(
        500 * MILLI,
        () ->
            admin
                .createVolume("v", bytes, CHUNK_BYTES, REPLICAS)
                .thenCompose(made -> {
                  volume = made.volume();
                  return admin.acquireWriter(volume.id(), "first", false);
                })
                .whenComplete((reply, error) -> {
                  if (error != null) {
                    violations.add(new Violation("the volume is made", error.toString()));
                  } else {
                    epoch[0] = reply.epoch();
                  }
                }));
    await("the volume is made", () -> epoch[0] > 0);
    newestEpoch = epoch[0];
    addMounts(1, newestEpoch);
  }

  private void takeOver() {
    if (clientsStopped) {
      return;
    }
    takingOver = true;
    admin
        .acquireWriter(volume.id(), "second", true)
        .whenComplete((reply, error) -> {
          takingOver = false;
          if (error != null) {
            adminLoop.schedule(100 * MILLI, this::takeOver);
            return;
          }
          fencedNanos = scheduler.nowNanos();
          newestEpoch = reply.epoch();
          if (!clientsStopped) {
            addMounts(101, reply.epoch());
          }
        });
  }

  private List<Mount> addMounts(long firstId, long epoch) {
    List<Mount> added = new ArrayList<>();
    for (long id = firstId; id < firstId + options.mounts(); id++) {
      Mount mount =
          new Mount(
              id,
              epoch,
              scheduler,
              fabric,
              random.split("mount" + id),
              hotspot,
              history,
              violations::add,
              options.has(Trait.DISCARDS));
      added.add(mount);
      mount.start(volume);
    }
    mounts.addAll(added);
    return added;
  }

  // ---- time

  private void advance(long untilNanos) {
    while (scheduler.nowNanos() < untilNanos && scheduler.step()) {
      watch.after(scheduler.latest());
      if (scheduler.delivered() % 16 == 0) {
        nodes.forEach(ServerNode::observe);
      }
      if (!violations.isEmpty()) {
        throw violations.getFirst();
      }
      if (scheduler.delivered() > mostEvents) {
        throw new Violation("liveness", "more than " + mostEvents + " events");
      }
    }
  }

  private void await(String what, BooleanSupplier condition) {
    long deadline = scheduler.nowNanos() + PATIENCE_MILLIS * MILLI;
    while (!condition.getAsBoolean()) {
      if (scheduler.nowNanos() > deadline) {
        throw new Violation("liveness", what + ": not so: " + states());
      }
      advance(scheduler.nowNanos() + 20 * MILLI);
    }
  }

  private boolean settled() {
    return mounts.stream().allMatch(Mount::idle);
  }

  private void judgeHistory() {
    watch.lookAtAll();
    TreeMap<Integer, List<Operation>> bySector = new TreeMap<>();
    for (Operation operation : history) {
      bySector.computeIfAbsent(operation.block, s -> new ArrayList<>()).add(operation);
      boolean deposed = operation.write && operation.known() && operation.epoch < newestEpoch;
      if (deposed && operation.invokedNanos > fencedNanos) {
        throw new Violation("S6 a deposed writer can not write", operation.toString());
      }
    }
    bySector.forEach((sector, operations) -> {
      String verdict = new RegisterChecker(operations, fencedNanos, newestEpoch).verdict();
      if (verdict != null) {
        throw new Violation("S2 S4 S7 linearizable", "sector " + sector + " " + verdict);
      }
    });
  }

  private String states() {
    StringBuilder text = new StringBuilder("mounts settled: ").append(settled());
    for (int chunk = 0; volume != null && chunk < CHUNKS; chunk++) {
      for (ServerNode node : nodes) {
        RaftReplica replica = node.replica(new ChunkId(volume.id(), chunk));
        text.append("; chunk ").append(chunk).append(" node ").append(node.id()).append(' ');
        text.append(replica == null ? "down" : replica.status());
        if (replica != null) {
          text.append(" WAL free ").append(node.server().disk().walFreeBytes());
          text.append(" dirty ").append(node.server().disk().dirtyBytes());
        }
      }
    }
    return text.toString();
  }

  private ClusterReport report(String violation) {
    int finished = (int) history.stream().filter(Operation::known).count();
    long repaired = 0;
    for (ServerNode node : nodes) {
      if (node.server() != null) {
        repaired += node.server().reports().stream().mapToLong(r -> r.health().repaired()).sum();
      }
    }
    return new ClusterReport(
        seed,
        violation,
        knobs.toString(),
        scheduler.nowNanos() / MILLI,
        scheduler.delivered(),
        scheduler.traceHash(),
        finished,
        history.size() - finished,
        mounts.stream().mapToInt(Mount::refused).sum(),
        nemesis.crashes(),
        nodes.stream().mapToLong(node -> node.host().image().torn()).sum(),
        nodes.stream().mapToLong(ServerNode::checkpoints).sum(),
        nodes.stream().mapToLong(ServerNode::decayed).sum(),
        repaired,
        snapshots.all().size(),
        snapshots.reads(),
        new RunTrace(nemesis.done(), nemesis.numbers(), scheduler.probes(), requests));
  }
}
