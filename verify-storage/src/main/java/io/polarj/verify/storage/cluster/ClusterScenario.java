package io.polarj.verify.storage.cluster;

import io.polarj.pfs.shortcircuit.ShortCircuitDevice;
import io.polarj.platform.loop.Probe;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.config.MoveSettings;
import io.polarj.polarctrl.protocol.CtrlCodec;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.storage.chunkserver.PeerCodec;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.codec.StorageCodec;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.verify.storage.cluster.ClusterOptions.Trait;
import io.polarj.verify.storage.fault.Completions;
import io.polarj.verify.storage.fault.Nemesis;
import io.polarj.verify.storage.fault.RunTrace;
import io.polarj.verify.storage.history.Operation;
import io.polarj.verify.storage.history.RegisterChecker;
import io.polarj.verify.storage.history.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Simulates a volume of two chunks on three ChunkServers. A run injects faults, heals them and
 * checks the invariants, followed by the extra phases of its {@link Trait}s. The same seed and
 * options give the same run.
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
  private static final int TIMEOUT_MILLIS = 60_000;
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
  private final DiskCorruption decay;
  private final Nemesis nemesis;
  private final CtrlHost polarCtrl;
  private final PolarCtrlClient admin;
  private final SimLoop adminLoop;
  private final Mount.Hotspot hotspot;
  private VolumeInfo volume;
  private OrderedWriter orderedWriter;
  private final SnapshotDriver snapshots;
  private final ReplicaChecker replicas;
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
  private long maxEvents = EVENT_LIMIT;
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
        options.has(Trait.ORDERED_WRITES)
            ? new Mount.Hotspot(0, HOT_SECTORS, HOT_FIRST, knobs.hotShare())
            : new Mount.Hotspot(HOT_FIRST, HOT_SECTORS, CHUNKS * CHUNK_SECTORS, knobs.hotShare());
    SimLoop nemesisLoop = scheduler.newLoop("nemesis", 0);
    this.adminLoop = scheduler.newLoop("admin", 0);
    this.polarCtrl = new CtrlHost(scheduler, fabric, adminLoop, moves());
    this.decay =
        new DiskCorruption(nemesisLoop, random.split("decay"), nodes, options.has(Trait.BIT_ROT));
    List<Nemesis.Special> specials = new ArrayList<>(decay.specials());
    specials.add(new Nemesis.Special(CtrlHost.Fault.POLAR_CTRL_DOWN, 2, polarCtrl::restartLater));
    this.nemesis =
        new Nemesis(
            nemesisLoop,
            random.split("nemesis"),
            fabric,
            nodes.stream().map(ServerNode::host).toList(),
            options.plan(),
            1_500 * MILLI,
            specials);
    nodes.forEach(node -> node.onElection(nemesis::elected));
    SimNetwork network = fabric.network(adminLoop, new Address("admin", 1));
    this.admin = new PolarCtrlClient(adminLoop, network, CtrlHost.ADDRESS, 1L << 50);
    this.replicas = new ReplicaChecker(nodes, adminLoop, () -> volume.id(), time, violations::add);
    this.snapshots =
        new SnapshotDriver(
            scheduler, fabric, random.split("snapshots"), polarCtrl::server, violations::add);
  }

  /** Returns the faults specific to this scenario. */
  public static Probe[] faults() {
    return new Probe[] {
      DiskCorruption.Kind.BIT_ROT,
      DiskCorruption.Kind.STRAY_WRITES,
      DiskCorruption.Kind.LOG_ROT,
      CtrlHost.Fault.POLAR_CTRL_DOWN,
      CtrlHost.Fault.POLAR_CTRL_AWAY_FOR_HOURS
    };
  }

  /** Runs the scenario. Failures of the system under test are reported, never thrown. */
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
    createVolume();
    if (options.has(Trait.ORDERED_WRITES)) {
      startOrderedWriter();
    }
    MovingWriter moving =
        new MovingWriter(nodes, adminLoop, admin, volume.id(), () -> newestEpoch, time);
    if (options.has(Trait.MOVING_WRITER)) {
      moving.start(options.chaosMillis() * MILLI);
    }
    nemesis.start();
    long before = nodes.getFirst().host().logImage().requests();
    options
        .crash()
        .arm(nodes.stream().map(ServerNode::host).toList(), scheduler.newLoop("power", 0));
    if (options.has(Trait.BIT_ROT)) {
      decay.corruptContinuously();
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
    if (options.has(Trait.MOVING_WRITER)) {
      mounts.forEach(mount -> mount.setThinkTime(100 * MILLI));
      moving.check();
    }
    clientsStopped = true;
    mounts.forEach(Mount::stop);
    if (orderedWriter != null) {
      orderedWriter.stop();
    }
    requests = nodes.getFirst().host().logImage().requests() - before;
    if (knobs.fullDisk() != 0) {
      freeSpace();
    }
    await("requests end and replicas converge", () -> settled() && replicas.converged());
    byte[] bytes = replicas.equal();
    checkHistory();
    replicas.scrubbed();
    if (options.has(Trait.IDLE)) {
      new QuiescenceChecker(nodes, volume.id(), time).check();
      await("replicas converge after quiescence", replicas::converged);
    }
    if (options.has(Trait.SNAPSHOTS)) {
      checkSnapshots();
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
      runPolarCtrlOutage();
    }
  }

  private void startOrderedWriter() {
    SimLoop loop = scheduler.newLoop("ordered", 0);
    Network network = fabric.network(loop, new Address("ordered", 1));
    orderedWriter = new OrderedWriter(loop, network, random.split("ordered"), violations::add);
    orderedWriter.start(volume, newestEpoch);
  }

  /** Discards enough for any disk, so that the replica on the full disk can catch up. */
  private void freeSpace() {
    await("requests complete despite a full disk", () -> settled() && !takingOver);
    int sectors = ClusterKnobs.MAX_MISSING_BLOCKS * DiskGeometry.BLOCK_BYTES / Mount.SECTOR;
    Discarder discarder = new Discarder(scheduler, fabric, history, volume, sectors);
    await("blocks are discarded", discarder::done);
    newestEpoch = discarder.epoch();
    fencedNanos = discarder.tookNanos();
  }

  /** Some runs let PolarCtrl balance replicas and leaders. It always evacuates degraded disks. */
  private MoveSettings moves() {
    int lossMillis = options.has(Trait.CTRL_AWAY) ? 60_000 : 0;
    if (options.has(Trait.LOST_NODE)) {
      lossMillis = 3_000;
    }
    boolean levels = random.split("levelling").chance(0.3) || options.has(Trait.MOVING_WRITER);
    return new MoveSettings(lossMillis, 2, 4, levels, true, false, 0, 0, 200, 1_000);
  }

  private void checkSnapshots() {
    runWithLaggingNode();
    snapshots.stop();
    await("the snapshot operations complete", snapshots::idle);
    SnapshotChecker checker = new SnapshotChecker(history);
    snapshots.all().stream().filter(cut -> cut.values != null).forEach(checker::check);
    for (SnapshotDriver.Cut cut : snapshots.live()) {
      time.act(
          "snapshot " + cut.number + " is read again", next -> snapshots.read(volume, cut, next));
      replicas.show(cut);
    }
    if (snapshots.live().isEmpty()) {
      return;
    }
    VolumeInfo clone = checkClone(snapshots.live().getFirst());
    SnapshotDriver.Cut last = snapshots.live().getLast();
    ServerNode away = nodes.get((int) ((seed + 1) % REPLICAS));
    RandomStream rng = random.split("restore");
    boolean oneIsAway = rng.chance(0.5);
    if (oneIsAway) {
      away.host().crash();
    } else {
      adminLoop.schedule(rng.nextLong(60) * MILLI, this::restartAll);
    }
    time.act("the volume is restored", next -> snapshots.restore(volume, last, next));
    advance(scheduler.nowNanos() + 60 * MILLI); // the power failure has happened by then
    expect("a restored volume", 0, volume, last.values);
    if (oneIsAway) {
      away.host().start();
    }
    await("replicas converge after the restore", replicas::converged);
    replicas.equal();
    snapshots.live().forEach(replicas::show);
    checkDetachedClone(clone);
  }

  /**
   * Detaches a clone while a node restarts, then deletes the parent. The clone must keep its data,
   * and no chunk of the parent and no leaked block may remain.
   */
  private void checkDetachedClone(VolumeInfo clone) {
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
    await("no block is leaked", () -> nodes.stream().noneMatch(ServerNode::leaks));
  }

  private static boolean holdsOnly(ServerNode node, VolumeInfo volume) {
    return node.server().reports().stream()
        .allMatch(report -> report.chunk().volume() == volume.id());
  }

  /**
   * Keeps a node down while writes and snapshots continue. With a tight log it then needs a full
   * copy that includes the snapshots. In some runs it returns with an empty disk and is rebuilt
   * under load.
   */
  private void runWithLaggingNode() {
    ServerNode away = nodes.get((int) (seed % REPLICAS));
    boolean losesDisk = random.split("disk of who is away").chance(0.3);
    away.host().crash();
    addMounts(401, newestEpoch);
    advance(scheduler.nowNanos() + 1_500 * MILLI);
    if (losesDisk) {
      away.replaceDisk();
      ChunkId first = new ChunkId(volume.id(), 0);
      await("a replaced disk gets replicas", () -> away.replica(first) != null);
      advance(scheduler.nowNanos() + 1_500 * MILLI);
    }
    snapshots.stop(); // deleting a snapshot restarts a copy
    if (losesDisk) {
      await("a replaced disk has its replicas again", () -> replicas.votesEverywhere(away));
    }
    mounts.forEach(Mount::stop);
    await("requests end without a node", () -> settled() && snapshots.idle());
    if (!losesDisk) {
      away.host().start();
    }
    await("a node that was away catches up", replicas::converged);
    replicas.equal();
    checkHistory();
  }

  /**
   * Checks that a clone starts with the snapshot's data and that writes to it affect nothing else.
   */
  private VolumeInfo checkClone(SnapshotDriver.Cut cut) {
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
    Completions.whenDone(
        adminLoop,
        admin.acquireWriter(clone[0].id(), "cloner", true),
        (reply, error) -> epoch[0] = error == null ? reply.epoch() : -1);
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
            options,
            nodes);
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
          what + " has the expected data", "sector " + Arrays.mismatch(found, values) + " differs");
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
      throw new Violation(what + " is readable", "the read failed");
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
      throw new Violation("S1 data survives a power failure of all nodes", "the data changed");
    }
  }

  /** Checksums cannot detect a lost write. Comparing replicas must, followed by a rebuild. */
  private void loseWrite(byte[] before) {
    ServerNode divergent = nodes.get((int) (seed % REPLICAS));
    ChunkId chunk = new ChunkId(volume.id(), 0);
    long made = divergent.generation(chunk);
    divergent.loseWrite(chunk, HOT_FIRST * (long) Mount.SECTOR);
    await("the divergent replica is rebuilt", () -> divergent.generation(chunk) > made);
    await(
        "the new replica votes and has converged",
        () -> replicas.votesEverywhere(divergent) && replicas.converged());
    if (!Arrays.equals(replicas.equal(), before)) {
      throw new Violation(
          "S4 the majority's data is kept", "the divergent replica was used as the source");
    }
  }

  /** Loses a node permanently under load. Its replicas must be rebuilt on the spare. */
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
    checkHistory();
  }

  /** With no spare left, the replicas must be rebuilt on the node whose disk was replaced. */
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
    checkHistory();
  }

  /**
   * Keeps PolarCtrl down for hours. The writer must keep the volume and continue writing, and
   * PolarCtrl must return to an unchanged cluster.
   */
  private void runPolarCtrlOutage() {
    WriterLeaseChecker leaseChecker = new WriterLeaseChecker(adminLoop, admin, volume.id(), time);
    newestEpoch = leaseChecker.take();
    fencedNanos = scheduler.nowNanos();
    List<Mount> patient = addMounts(501, newestEpoch);
    adminLoop.reached(CtrlHost.Fault.POLAR_CTRL_AWAY_FOR_HOURS);
    maxEvents = EVENT_LIMIT_OF_HOURS;
    CtrlOutage outage =
        new CtrlOutage(fabric, nodes, patient, polarCtrl, random.split("outage"), time);
    outage.run();
    leaseChecker.refuseRival();
    outage.checkNoRepairs(CHUNKS);
    time.pass(15_000 * MILLI); // long enough for the previous lease to expire
    leaseChecker.refuseRival();
    addMounts(601, newestEpoch);
    time.pass(500 * MILLI);
    mounts.forEach(Mount::stop);
    await("requests end after PolarCtrl is back", () -> settled() && replicas.converged());
    replicas.equal();
    checkHistory();
    leaseChecker.checkTakeover();
  }

  private void createVolume() {
    long bytes = (long) CHUNKS * CHUNK_BYTES;
    long[] epoch = new long[1];
    adminLoop.schedule(
        500 * MILLI,
        () ->
            Completions.whenDone(
                adminLoop,
                admin
                    .createVolume("v", bytes, CHUNK_BYTES, REPLICAS)
                    .thenCompose(made -> {
                      volume = made.volume();
                      return admin.acquireWriter(volume.id(), "first", false);
                    }),
                (reply, error) -> {
                  if (error != null) {
                    violations.add(new Violation("the volume is created", error.toString()));
                  } else {
                    epoch[0] = reply.epoch();
                  }
                }));
    await("the volume is created", () -> epoch[0] > 0);
    newestEpoch = epoch[0];
    addMounts(1, newestEpoch);
  }

  private void takeOver() {
    if (clientsStopped) {
      return;
    }
    takingOver = true;
    Completions.whenDone(
        adminLoop,
        admin.acquireWriter(volume.id(), "second", true),
        (reply, error) -> {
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
              options,
              nodes);
      if (options.has(Trait.SHORT_CIRCUIT)) {
        mount.shortCircuit(localDisks(random.split("disks" + id)), () -> epoch < newestEpoch);
      }
      added.add(mount);
      mount.start(volume);
    }
    mounts.addAll(added);
    return added;
  }

  /** One disk or several, and tables that are often too small for the volume. */
  private ShortCircuitDevice.Options localDisks(RandomStream rng) {
    return new ShortCircuitDevice.Options(
        nodes.stream().skip(rng.nextInt(REPLICAS)).map(ServerNode::localDisk).toList(),
        (1L + rng.nextInt(CHUNKS * CHUNK_BLOCKS)) * DiskGeometry.BLOCK_BYTES,
        rng);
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
      if (scheduler.delivered() > maxEvents) {
        throw new Violation("liveness", "more than " + maxEvents + " events");
      }
    }
  }

  private void await(String what, BooleanSupplier condition) {
    long deadline = scheduler.nowNanos() + TIMEOUT_MILLIS * MILLI;
    while (!condition.getAsBoolean()) {
      if (scheduler.nowNanos() > deadline) {
        throw new Violation("liveness", what + ": timed out: " + states());
      }
      advance(scheduler.nowNanos() + 20 * MILLI);
    }
  }

  private boolean settled() {
    return mounts.stream().allMatch(Mount::idle) && (orderedWriter == null || orderedWriter.idle());
  }

  private void checkHistory() {
    watch.checkAll();
    TreeMap<Integer, List<Operation>> bySector = new TreeMap<>();
    for (Operation operation : history) {
      bySector.computeIfAbsent(operation.block, s -> new ArrayList<>()).add(operation);
      boolean deposed = operation.write && operation.known() && operation.epoch < newestEpoch;
      if (deposed && operation.invokedNanos > fencedNanos) {
        throw new Violation("S6 a deposed writer cannot write", operation.toString());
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
