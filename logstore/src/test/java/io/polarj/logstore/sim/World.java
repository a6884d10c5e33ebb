package io.polarj.logstore.sim;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.page.PageClient;
import io.polarj.logstore.page.PageSettings;
import io.polarj.logstore.page.PageStore;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.LogCodec;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.PageCodec;
import io.polarj.platform.loop.Probe;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.MessageCodec;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetworkFaults;
import io.polarj.platform.sim.SimScheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Three zones with their log nodes and page servers, and the seed's choice of settings. */
final class World {
  static final long MILLIS = 1_000_000;
  private static final List<MessageCodec> CODECS = List.of(new LogCodec(), new PageCodec());

  /** Moments at which the nemesis may strike, besides the module's own probes. */
  enum Event implements Probe {
    RECOVERED,
    COMMITTED,
    THREE_SURVIVORS,
    PROGRESS_WITH_FOUR_NODES
  }

  final RandomStream random;
  final SimScheduler scheduler;
  final SimFabric fabric;
  final Oracle oracle;
  final LogSettings settings;
  final PageSettings pageSettings;
  final long latencyNanos;
  final long burstNanos;
  final long lossNanos;
  final SimControl directory;
  final SimReplica replica;
  final SimLoop outside;
  SimPrimary primary;
  boolean writing = true;
  private final Map<Long, SimProcess> processes = new TreeMap<>();
  private final List<SimPageServer> allPageServers = new ArrayList<>();
  private long memberId;
  private long appliedLsn = Oracle.FIRST_LSN;

  World(long seed) {
    this(seed, new RandomStream(seed).split("copies").chance(0.5) ? 2 : 6);
  }

  World(long seed, int pagesPerCopy) {
    random = new RandomStream(seed);
    scheduler = new SimScheduler(seed);
    fabric = new SimFabric(scheduler, random.split("network"), CODECS);
    oracle = new Oracle(random.split("redo"));
    outside = scheduler.newLoop("outside", 0);
    settings =
        new LogSettings(
            pick(1024, 4800, 9600),
            pick(1, 3, 6),
            pick(1000, 12_000),
            pick(8000, 200_000, 200_000),
            pick(0, 1000, 50_000),
            50 * MILLIS,
            300 * MILLIS);
    pageSettings =
        new PageSettings(
            pick(8000, 200_000),
            pick(50, 100) * MILLIS,
            pick(2, 64),
            pick(2, 8),
            pagesPerCopy,
            pick(0, 1, 2),
            40,
            400 * MILLIS);
    latencyNanos = pick(1, 3, 8) * MILLIS;
    burstNanos = pick(15, 40) * MILLIS;
    lossNanos = pick(300, 600) * MILLIS;
    fabric.faults(soundNetwork());
    List<Member> nodes = new ArrayList<>();
    List<Member> servers = new ArrayList<>();
    for (String zone : List.of("a", "b", "c")) {
      nodes.add(add(new SimLogNode(this, newMember(zone))).member);
      nodes.add(add(new SimLogNode(this, newMember(zone))).member);
      servers.add(
          add(new SimPageServer(
                  this, newMember(zone), new PageStore.Checkpoint(Oracle.FIRST_LSN, true)))
              .member);
    }
    replica = add(new SimReplica(this, newMember("b")));
    directory =
        add(
            new SimControl(
                this, newMember("c"), new Layout(nodes, servers, List.of(replica.member.id()))));
    processes().forEach(SimProcess::start);
    startPrimary();
  }

  private int pick(int... values) {
    return values[random.nextInt(values.length)];
  }

  SimNetworkFaults soundNetwork() {
    return new SimNetworkFaults(100_000, latencyNanos, 0, 0, 0, 0);
  }

  Member newMember(String zone) {
    memberId++;
    return new Member(memberId, zone, new Address(zone + memberId, 1));
  }

  <T extends SimProcess> T add(T process) {
    processes.put(process.member.id(), process);
    if (process instanceof SimPageServer server) {
      allPageServers.add(server);
    }
    return process;
  }

  /** The previous primary, if it still runs, becomes a competitor. */
  void startPrimary() {
    primary = add(new SimPrimary(this, newMember("a")));
    primary.start();
  }

  SimProcess process(Member member) {
    return processes.get(member.id());
  }

  /** All processes that run or can be restarted. */
  List<SimProcess> processes() {
    return processes.values().stream()
        .filter(process ->
            !process.isLost()
                && !(process instanceof SimPrimary old && old.loop != null && old.isStopped()))
        .toList();
  }

  List<SimLogNode> logNodes() {
    return directory.grant().layout().logNodes().stream()
        .map(node -> (SimLogNode) process(node))
        .toList();
  }

  List<SimPageServer> pageServers() {
    return directory.grant().layout().pageServers().stream()
        .map(server -> (SimPageServer) process(server))
        .toList();
  }

  /** Whether a read quorum would remain without the node and those that the predicate selects. */
  boolean canLose(SimLogNode node, Predicate<SimLogNode> gone) {
    return directory
        .grant()
        .isReadQuorum(
            member -> process(member) != node && !gone.test((SimLogNode) process(member)));
  }

  boolean canLose(SimPageServer server) {
    return pageServers().stream().anyMatch(other -> other != server && other.isWholeCopy());
  }

  void noteApplied(long lsn) {
    appliedLsn = Math.max(appliedLsn, lsn);
  }

  /** The highest LSN that a page server has ever served. */
  long highestAppliedLsn() {
    allPageServers.forEach(server -> noteApplied(server.status().appliedLsn()));
    return appliedLsn;
  }

  PageClient pageClient(SimProcess owner) {
    List<Member> servers = new ArrayList<>(directory.grant().layout().pageServers());
    Collections.rotate(servers, owner.random.nextInt(servers.size()));
    return new PageClient(
        owner.loop, owner.network, ModelFormat.INSTANCE, settings, pageSettings, servers);
  }

  /** Delivers new grants to the process, late and with omissions. */
  void followGrants(SimProcess process, Consumer<Grant> receiver) {
    long[] epoch = {directory.grant().epoch()};
    process.every(
        settings.tickNanos(),
        () -> {
          if (directory.grant().epoch() > epoch[0]) {
            epoch[0] = directory.grant().epoch();
            receiver.accept(directory.grant());
          }
        });
  }

  void after(long delayNanos, Runnable task) {
    outside.schedule(delayNanos, task);
  }

  void runFor(long nanos) {
    scheduler.runUntil(scheduler.nowNanos() + nanos);
  }
}
