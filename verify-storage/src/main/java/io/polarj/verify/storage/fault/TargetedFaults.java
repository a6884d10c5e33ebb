package io.polarj.verify.storage.fault;

import io.polarj.platform.loop.Probe;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetworkFaults;
import java.util.List;

/**
 * Multi-step fault sequences, each targeting one rule of elections, leases or full copies: that a
 * vote is durable, that a vote is withheld, or that a copy is on disk. Independent random faults
 * rarely make such a rule matter on its own. All sequences are within the fault model.
 */
public final class TargetedFaults {
  private static final long MILLI = 1_000_000L;

  private final SimLoop loop;
  private final SimFabric fabric;
  private final List<SimHost> hosts;
  private int disksLost;
  private boolean stopped;

  enum Kind implements Probe {
    /** One follower loses the leader, then all do, and another follower may restart. */
    FORSAKEN_LEADER,
    /** Replies are delayed. Then the leader is isolated and the network becomes fast again. */
    LATE_ANSWERS,
    /** All nodes start at the same time, and their messages are reordered. */
    MEETING,
    /** Power fails around a vote, and the winner is isolated. */
    LOST_VOTE,
    /** Power fails right after a full copy is installed. */
    LOST_COPY,
    /** The only follower with the latest acknowledged writes loses its disk. */
    LOST_DISK
  }

  /** Returns the fault kinds of this class. */
  public static Probe[] kinds() {
    return Kind.values();
  }

  public TargetedFaults(SimLoop loop, SimFabric fabric, List<SimHost> hosts) {
    this.loop = loop;
    this.fabric = fabric;
    this.hosts = hosts;
  }

  /** Cancels all remaining steps. */
  public void stop() {
    stopped = true;
  }

  /** Returns the sequences that the nemesis may start at random. */
  public List<Nemesis.Special> specials() {
    return List.of(
        new Nemesis.Special(Kind.FORSAKEN_LEADER, 20, this::isolateLeaderGradually),
        new Nemesis.Special(Kind.LATE_ANSWERS, 15, this::answerLate),
        new Nemesis.Special(Kind.MEETING, 15, this::meet));
  }

  private String isolateLeaderGradually(RandomStream rng) {
    SimHost leader = leader();
    SimHost first = hosts.get(rng.nextInt(hosts.size()));
    long apart = MILLI * (20 + rng.nextLong(300));
    boolean restarts = rng.chance(0.5);
    long alone = MILLI * (150 + rng.nextLong(350));
    if (leader == null || leader == first) {
      return "nobody";
    }
    part(leader, first);
    later(
        apart,
        () -> {
          isolate(leader);
          hosts.stream()
              .filter(host -> restarts && host != leader && host != first)
              .forEach(this::restart);
          later(alone, this::healNetwork);
        });
    return leader.id() + ", first by " + first.id() + (restarts ? ", the others restart" : "");
  }

  /** Messages sent while the network was slow are still in flight when it is fast again. */
  private String answerLate(RandomStream rng) {
    long latest = MILLI * (30 + rng.nextLong(100));
    long nanos = MILLI * (100 + rng.nextLong(300));
    long alone = MILLI * (150 + rng.nextLong(350));
    fabric.faults(new SimNetworkFaults(50_000, latest, 0, 0, 0, 0));
    later(
        nanos,
        () -> {
          SimHost leader = leader();
          fabric.faults(SimNetworkFaults.NONE);
          if (leader == null) {
            return;
          }
          hosts.forEach(host -> fabric.block(leader.address(), host.address()));
          later(latest, () -> isolate(leader));
          later(latest + alone, this::healNetwork);
        });
    return latest / MILLI + " ms for " + nanos / MILLI + " ms";
  }

  private String meet(RandomStream rng) {
    long latest = MILLI * (1 + rng.nextLong(40));
    fabric.unblockAll();
    fabric.faults(new SimNetworkFaults(50_000, latest, 0, 0.3, 2 * latest, 0));
    hosts.forEach(this::restart);
    later(MILLI * (200 + rng.nextLong(400)), this::healNetwork);
    return "";
  }

  /** Called within a host's task when it has granted a vote that is not durable yet. */
  public void voted(Nemesis nemesis, SimHost voter) {
    nemesis.moment(Kind.LOST_VOTE, 0.4, rng -> lose(voter, rng.nextInt(4), rng));
  }

  /** Called within a host's task when it has installed a full copy. */
  public void copied(Nemesis nemesis, SimHost receiver) {
    nemesis.moment(Kind.LOST_COPY, 0.4, rng -> lose(receiver, 1, rng));
  }

  /**
   * {@code how} selects who loses power before the leader is isolated: 0 for no host, 1 or 2 for
   * the victim, 3 for all but one.
   */
  private String lose(SimHost victim, int how, RandomStream rng) {
    SimHost former = leader();
    SimHost spared = hosts.get(rng.nextInt(hosts.size()));
    long soon = rng.nextLong(rng.chance(0.5) ? MILLI / 3 : 4 * MILLI);
    long won = rng.nextLong(2 * MILLI);
    long alone = MILLI * (150 + rng.nextLong(350));
    later(
        soon,
        () ->
            hosts.stream()
                .filter(host -> (how > 0 && host == victim) || (how == 3 && host != spared))
                .forEach(this::restart));
    later(
        how == 0 ? won : soon + won,
        () -> {
          SimHost leader = former == null ? leader() : former;
          if (leader != null) {
            isolate(leader);
          }
          later(alone, this::healNetwork);
        });
    return switch (how) {
      case 0 -> "of nobody";
      case 3 -> "of all but " + spared.id();
      default -> "of " + victim.id();
    };
  }

  /**
   * Replaces a disk, either now or at a harmful moment: after another voter has been partitioned
   * from the leader for a while. In that case the leader is then isolated too.
   */
  public void scheduleDiskLoss(
      Nemesis nemesis, SimHost victim, List<SimHost> others, Runnable replace) {
    boolean injected =
        !others.isEmpty()
            && nemesis.moment(
                Kind.LOST_DISK,
                0.6,
                rng -> {
                  SimHost leader = leader();
                  SimHost behind = others.get(rng.nextInt(others.size()));
                  long apart = MILLI * (20 + rng.nextLong(120));
                  if (leader != null && behind != leader) {
                    part(leader, behind);
                  }
                  loop.schedule(
                      apart,
                      () -> {
                        replace.run();
                        disksLost++;
                      });
                  later(apart + 100 * MILLI, this::isolateLeaderAfterLoss);
                  return "of " + victim.id() + ", behind is " + behind.id();
                });
    if (!injected) {
      replace.run();
    }
  }

  /** Called within a host's task when it starts a full copy, possibly after losing its disk. */
  public void copying() {
    if (disksLost > 0) {
      loop.schedule(0, this::isolateLeaderAfterLoss);
    }
  }

  private void isolateLeaderAfterLoss() {
    if (disksLost > 0 && !stopped) {
      disksLost = 0;
      isolateLeader();
      later(600 * MILLI, this::healNetwork);
    }
  }

  private void later(long nanos, Runnable action) {
    loop.schedule(
        nanos,
        () -> {
          if (!stopped) {
            action.run();
          }
        });
  }

  private SimHost leader() {
    return hosts.stream().filter(SimHost::leads).findFirst().orElse(null);
  }

  private void isolateLeader() {
    SimHost leader = leader();
    if (leader != null) {
      isolate(leader);
    }
  }

  private void isolate(SimHost host) {
    hosts.stream().filter(other -> other != host).forEach(other -> part(host, other));
  }

  private void part(SimHost one, SimHost other) {
    fabric.block(one.address(), other.address());
    fabric.block(other.address(), one.address());
  }

  private void healNetwork() {
    fabric.unblockAll();
    fabric.faults(SimNetworkFaults.NONE);
  }

  private void restart(SimHost host) {
    if (host.running()) {
      host.crash();
      later(
          MILLI / 10,
          () -> {
            if (!host.running()) {
              host.start();
            }
          });
    }
  }
}
