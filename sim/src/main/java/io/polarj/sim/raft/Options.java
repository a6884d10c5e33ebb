package io.polarj.sim.raft;

import io.polarj.sim.fault.CrashPoint;
import io.polarj.sim.fault.FaultPlan;
import io.polarj.storage.raft.InjectedBug;
import java.util.Set;

/**
 * The parameters of a run besides its seed.
 *
 * @param chaosMillis the virtual duration of the fault phase
 * @param clients the number of concurrent clients
 * @param blocks the maximum number of 4 KiB blocks that they access
 * @param plan which of the seed's faults are injected
 * @param crash an additional power failure
 * @param injectedBugs the bugs to inject into the replicas
 * @param skipFlush whether the log acknowledges writes before they are durable
 * @param reconfigures whether membership changes and leadership transfers happen
 * @param replacesDisks whether reconfiguration also replaces disks with empty ones
 * @param targetsElections whether most faults target elections, with frequent split votes
 */
public record Options(
    int chaosMillis,
    int clients,
    int blocks,
    FaultPlan plan,
    CrashPoint crash,
    Set<InjectedBug> injectedBugs,
    boolean skipFlush,
    boolean reconfigures,
    boolean replacesDisks,
    boolean targetsElections) {
  public static final Options DEFAULT =
      new Options(
          4_000, 4, 6, FaultPlan.ALL, CrashPoint.NONE, Set.of(), false, false, false, false);

  /** Returns reduced options, for minimizing a failing run. */
  public Options reduced(FaultPlan newPlan, int newClients, int newChaosMillis) {
    return new Options(
        newChaosMillis,
        newClients,
        blocks,
        newPlan,
        crash,
        injectedBugs,
        skipFlush,
        reconfigures,
        replacesDisks,
        targetsElections);
  }

  /** Adds a power failure at the given point. */
  public Options crashing(CrashPoint point) {
    return new Options(
        chaosMillis,
        clients,
        blocks,
        plan,
        point,
        injectedBugs,
        skipFlush,
        reconfigures,
        replacesDisks,
        targetsElections);
  }

  public Options withInjectedBugs(Set<InjectedBug> bugs) {
    return new Options(
        chaosMillis,
        clients,
        blocks,
        plan,
        crash,
        bugs,
        skipFlush,
        reconfigures,
        replacesDisks,
        targetsElections);
  }

  public Options skippingFlush() {
    return new Options(
        chaosMillis,
        clients,
        blocks,
        plan,
        crash,
        injectedBugs,
        true,
        reconfigures,
        replacesDisks,
        targetsElections);
  }

  public Options reconfiguring() {
    return new Options(
        chaosMillis,
        clients,
        blocks,
        plan,
        crash,
        injectedBugs,
        skipFlush,
        true,
        replacesDisks,
        targetsElections);
  }

  public Options replacingDisks() {
    return new Options(
        chaosMillis,
        clients,
        blocks,
        plan,
        crash,
        injectedBugs,
        skipFlush,
        true,
        true,
        targetsElections);
  }

  /** Uses few blocks and many clients, so that a stale read is detected quickly. */
  public Options targetingElections() {
    return new Options(
        chaosMillis, 6, 3, plan, crash, injectedBugs, skipFlush, reconfigures, replacesDisks, true);
  }
}
