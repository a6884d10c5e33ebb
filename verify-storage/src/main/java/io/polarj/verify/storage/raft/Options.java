package io.polarj.verify.storage.raft;

import io.polarj.verify.storage.fault.CrashPoint;
import io.polarj.verify.storage.fault.FaultPlan;
import java.util.EnumSet;
import java.util.Set;

/**
 * The parameters of a run besides its seed.
 *
 * @param chaosMillis the virtual duration of the fault phase
 * @param clients the number of concurrent clients
 * @param blocks the maximum number of 4 KiB blocks that they access
 * @param plan which of the seed's faults are injected
 * @param crash an additional power failure
 */
public record Options(
    int chaosMillis, int clients, int blocks, FaultPlan plan, CrashPoint crash, Set<Mode> modes) {
  /** An optional part of the scenario. */
  public enum Mode {
    /** The log acknowledges writes before they are durable. */
    SKIP_FLUSH,
    /** Membership changes and leadership transfers happen. */
    RECONFIGURE,
    /** Reconfiguration also replaces disks with empty ones. */
    REPLACE_DISKS,
    /** Most faults target elections, with frequent split votes. */
    TARGET_ELECTIONS
  }

  public static final Options DEFAULT =
      new Options(4_000, 4, 6, FaultPlan.ALL, CrashPoint.NONE, Set.of());

  /** Returns reduced options, for minimizing a failing run. */
  public Options reduced(FaultPlan newPlan, int newClients, int newChaosMillis) {
    return new Options(newChaosMillis, newClients, blocks, newPlan, crash, modes);
  }

  /** Adds a power failure at the given point. */
  public Options crashing(CrashPoint point) {
    return new Options(chaosMillis, clients, blocks, plan, point, modes);
  }

  public Options skippingFlush() {
    return with(Mode.SKIP_FLUSH);
  }

  public Options reconfiguring() {
    return with(Mode.RECONFIGURE);
  }

  public Options replacingDisks() {
    return reconfiguring().with(Mode.REPLACE_DISKS);
  }

  /** Uses few blocks and many clients, so that a stale read is detected quickly. */
  public Options targetingElections() {
    return new Options(chaosMillis, 6, 3, plan, crash, modes).with(Mode.TARGET_ELECTIONS);
  }

  boolean has(Mode mode) {
    return modes.contains(mode);
  }

  private Options with(Mode mode) {
    Set<Mode> all = EnumSet.of(mode);
    all.addAll(modes);
    return new Options(chaosMillis, clients, blocks, plan, crash, Set.copyOf(all));
  }
}
