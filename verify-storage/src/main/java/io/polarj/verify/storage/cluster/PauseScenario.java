package io.polarj.verify.storage.cluster;

import io.polarj.platform.loop.Probe;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimLoop;
import io.polarj.verify.storage.fault.SimHost;
import io.polarj.verify.storage.history.Violation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that writes and elections make progress between repeated pauses. The seed chooses the
 * paused processes and the rhythm. Halfway through, a leader crashes and stays down.
 *
 * <p>The limits are in <em>usable time</em>, which passes only while the client and a majority of
 * the ChunkServers run. They are therefore the same for every rhythm.
 */
@NullMarked
public final class PauseScenario {
  /** In usable time. */
  public static final int CHAOS_MILLIS = 16_000;

  private static final long MILLI = 1_000_000L;
  private static final long STEP_NANOS = 10 * MILLI;

  /** Enough for an election with split votes, and for the client to find its winner. */
  private static final long ELECTION_LIMIT_NANOS = 3_000 * MILLI;

  /** Less than an election timeout. */
  private static final long UNDISTURBED_LIMIT_NANOS = 350 * MILLI;

  /** The processes that pause together. Consecutive seeds cycle through the values. */
  public enum Scope implements Probe {
    PAUSES_OF_EVERYTHING,
    PAUSES_OF_THE_CLIENT,
    PAUSES_OF_ONE_SERVER,
    /** A ChunkServer, the client and PolarCtrl. */
    PAUSES_OF_ONE_HOST,
    PAUSES_OF_TWO_SERVERS,
    PAUSES_OF_ALL_SERVERS,
    /** Each ChunkServer pauses at its own times. */
    PAUSES_OUT_OF_STEP
  }

  /** Processes that pause together. PolarCtrl pauses with the client. */
  private final class Group {
    final List<ServerNode> servers;
    final boolean client;
    long resumeNanos;
    long nextPauseNanos;

    Group(List<ServerNode> servers, boolean client) {
      this.servers = servers;
      this.client = client;
    }

    boolean paused() {
      return cluster.nowNanos() < resumeNanos;
    }

    void pauseIfDue() {
      if (cluster.nowNanos() < nextPauseNanos) {
        return;
      }
      long nanos = vary(pauseNanos);
      resumeNanos = cluster.nowNanos() + nanos;
      nextPauseNanos = resumeNanos + vary(windowNanos);
      servers.stream()
          .map(ServerNode::host)
          .filter(SimHost::running)
          .forEach(host -> host.pause(nanos));
      if (client) {
        cluster.loop().pause(nanos);
        cluster.ctrlHost().pause(nanos);
      }
    }
  }

  private final RandomStream random;
  private final Scope scope;
  private final LoadedCluster cluster;
  private final long windowNanos;
  private final long pauseNanos;
  private final boolean regular;

  /** The usable time at each step, by virtual time. */
  private final TreeMap<Long, Long> usableAt = new TreeMap<>(Map.of(0L, 0L));

  private long usableNanos;
  private long longestWriteNanos;

  private PauseScenario(long seed) {
    random = new RandomStream(seed);
    scope = Scope.values()[Math.floorMod(seed, Scope.values().length)];
    cluster = new LoadedCluster(seed, random, 0, () -> {});
    windowNanos = (3_000 * MILLI) >> random.nextInt(5);
    pauseNanos = (8_000 * MILLI) >> random.nextInt(6);
    regular = scope != Scope.PAUSES_OUT_OF_STEP && random.chance(0.5);
  }

  /** Runs the scenario. Failures of the system under test are reported, never thrown. */
  public static LoadReport run(long seed, int chaosMillis) {
    PauseScenario scenario = new PauseScenario(seed);
    return scenario.cluster.run(() -> scenario.play(chaosMillis * MILLI), scenario::figures);
  }

  private void play(long chaosNanos) {
    cluster.loop().reached(scope);
    keepStepping(cluster.loop().scheduler().newLoop("steps", 0));
    List<Group> groups = groups();
    boolean needsNoElection =
        scope == Scope.PAUSES_OF_EVERYTHING || scope == Scope.PAUSES_OF_THE_CLIENT;
    pauseUntil(
        chaosNanos / 2, groups, needsNoElection ? UNDISTURBED_LIMIT_NANOS : ELECTION_LIMIT_NANOS);
    SimHost crashed = leader().host();
    crashed.crash();
    pauseUntil(chaosNanos, groups, ELECTION_LIMIT_NANOS);
    crashed.start();
  }

  /** Without events, virtual time would skip a pause of all processes in one step. */
  private static void keepStepping(SimLoop loop) {
    loop.schedule(STEP_NANOS, () -> keepStepping(loop));
  }

  private List<Group> groups() {
    List<ServerNode> all = cluster.nodes();
    return switch (scope) {
      case PAUSES_OF_EVERYTHING -> List.of(new Group(all, true));
      case PAUSES_OF_THE_CLIENT -> List.of(new Group(List.of(), true));
      case PAUSES_OF_ONE_SERVER -> List.of(new Group(List.of(leader()), false));
      case PAUSES_OF_ONE_HOST -> List.of(new Group(List.of(leader()), true));
      case PAUSES_OF_TWO_SERVERS -> List.of(new Group(all.subList(0, 2), false));
      case PAUSES_OF_ALL_SERVERS -> List.of(new Group(all, false));
      case PAUSES_OUT_OF_STEP -> all.stream().map(node -> new Group(List.of(node), false)).toList();
    };
  }

  private ServerNode leader() {
    List<ServerNode> all = cluster.nodes();
    return all.stream().filter(ServerNode::leads).findFirst().orElse(all.getFirst());
  }

  private long vary(long nanos) {
    return regular ? nanos : nanos / 2 + random.nextLong(nanos);
  }

  private void pauseUntil(long endNanos, List<Group> groups, long limitNanos) {
    while (usableNanos < endNanos) {
      groups.forEach(Group::pauseIfDue);
      boolean usable = usable(groups.stream().filter(Group::paused).toList());
      long began = cluster.nowNanos();
      cluster.pass(STEP_NANOS);
      usableNanos += usable ? cluster.nowNanos() - began : 0;
      usableAt.put(cluster.nowNanos(), usableNanos);
      checkLatency(limitNanos);
    }
  }

  private boolean usable(List<Group> paused) {
    long running =
        cluster.nodes().stream()
            .filter(node -> node.host().running())
            .filter(node -> paused.stream().noneMatch(group -> group.servers.contains(node)))
            .count();
    return running * 2 > LoadedCluster.NODES && paused.stream().noneMatch(group -> group.client);
  }

  private void checkLatency(long limitNanos) {
    long waited = usableNanos - usableAt.floorEntry(cluster.writers().oldestNanos()).getValue();
    longestWriteNanos = Math.max(longestWriteNanos, waited);
    if (waited > limitNanos) {
      throw new Violation(
          "liveness",
          "a write stalls for %d ms between pauses%s".formatted(waited / MILLI, cluster.states()));
    }
  }

  private String figures() {
    return "longest=%dms %s window=%dms pause=%dms"
        .formatted(longestWriteNanos / MILLI, scope, windowNanos / MILLI, pauseNanos / MILLI);
  }
}
