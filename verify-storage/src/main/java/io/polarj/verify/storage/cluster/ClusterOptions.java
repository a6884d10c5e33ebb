package io.polarj.verify.storage.cluster;

import io.polarj.verify.storage.fault.CrashPoint;
import io.polarj.verify.storage.fault.FaultPlan;
import java.util.EnumSet;
import java.util.Set;

/**
 * The parameters of a run besides its seed.
 *
 * @param chaosMillis the virtual duration of the fault phase
 * @param mounts the number of PolarSwitches that share an epoch
 * @param plan which of the seed's faults are injected
 * @param crash an additional power failure
 * @param flushLies whether disks acknowledge flushes without persisting anything
 * @param traits the features of the scenario
 */
public record ClusterOptions(
    int chaosMillis,
    int mounts,
    FaultPlan plan,
    CrashPoint crash,
    boolean flushLies,
    Set<Trait> traits) {
  public static final ClusterOptions DEFAULT =
      new ClusterOptions(3_000, 3, FaultPlan.ALL, CrashPoint.NONE, false, Set.of());

  /** A feature that distinguishes scenarios. */
  public enum Trait {
    /** The WAL and the retained logs are so small that followers fall behind them. */
    TIGHT_LOG,
    /** After the checks, all nodes lose power together and the checks are repeated. */
    POWER_CUT,
    /** Bits are corrupted continuously, mostly in the hot sectors. */
    BIT_ROT,
    /** A node is lost at the end, and a fourth node takes over its replicas. */
    LOST_NODE,
    /** At the end, one replica gets a stale block with a valid checksum, as after a lost write. */
    LOST_WRITE,
    /** After the checks, PolarCtrl is down for hours while clients continue. */
    CTRL_AWAY,
    /** An operator takes, reads, deletes, clones and restores snapshots. */
    SNAPSHOTS,
    /** Clients also discard blocks, as a file system does when files are deleted. */
    DISCARDS,
    /** Clients pause for so long that the groups quiesce, and faults hit them in that state. */
    IDLE,
    /** A single writer changes some sectors of 16 KiB pages, and sends them as patches. */
    PAGES,
    /** A single writer reads the ChunkServers' disks directly when it can. */
    SHORT_CIRCUIT,
    /** Clients read the followers on their hosts, and refresh now and then. */
    FOLLOWER_READS,
    /** The hot sectors belong to an {@link OrderedWriter}. */
    ORDERED_WRITES,
    /** The writer reports a host, which changes. */
    MOVING_WRITER
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** Returns reduced options, for minimizing a failing run. */
  public ClusterOptions reduced(FaultPlan newPlan, int newMounts, int newChaosMillis) {
    return new ClusterOptions(newChaosMillis, newMounts, newPlan, crash, flushLies, traits);
  }

  /** Adds a power failure at the given point. */
  public ClusterOptions crashing(CrashPoint point) {
    return new ClusterOptions(chaosMillis, mounts, plan, point, flushLies, traits);
  }

  public ClusterOptions lyingFlush() {
    return new ClusterOptions(chaosMillis, mounts, plan, crash, true, traits);
  }

  /** Uses one PolarSwitch per epoch. */
  public ClusterOptions singleWriter() {
    return new ClusterOptions(chaosMillis, 1, plan, crash, flushLies, traits);
  }

  /** Runs longer, because requests are rare. */
  public ClusterOptions idle() {
    return reduced(plan, mounts, 3 * chaosMillis).with(Trait.IDLE);
  }

  public ClusterOptions writingPages() {
    return singleWriter().with(Trait.PAGES);
  }

  public ClusterOptions with(Trait trait) {
    EnumSet<Trait> more = EnumSet.of(trait);
    more.addAll(traits);
    return new ClusterOptions(chaosMillis, mounts, plan, crash, flushLies, more);
  }
}
