package io.polarj.sim.raft;

import io.polarj.sim.fault.CrashPoint;
import io.polarj.sim.fault.FaultPlan;
import io.polarj.storage.raft.InjectedBug;
import java.util.Set;

/**
 * What a run is made of besides its seed.
 *
 * @param chaosMillis virtual time with faults, before everything is healed
 * @param clients how many write and read at once
 * @param blocks how many 4 KiB blocks they fight over at most
 * @param plan which faults of the seed happen
 * @param crash where else the power is cut, once
 * @param injectedBugs bugs in the replica to plant
 * @param skipFlush plants a log that confirms before it is durable
 * @param reconfigures whether members come and go, and leadership is handed over, meanwhile
 * @param replacesDisks whether disks are replaced by empty ones too, if it reconfigures
 * @param ambushes whether most faults are aimed at elections, and candidates meet all the time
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
    boolean ambushes) {
  public static final Options DEFAULT =
      new Options(
          4_000, 4, 6, FaultPlan.ALL, CrashPoint.NONE, Set.of(), false, false, false, false);

  /** Less of everything: to find the smallest run that still fails. */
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
        ambushes);
  }

  /** With a power cut at a certain point. */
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
        ambushes);
  }

  public Options withInjectedBugs(InjectedBug bug) {
    return withInjectedBugs(Set.of(bug));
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
        ambushes);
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
        ambushes);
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
        ambushes);
  }

  public Options replacingDisks() {
    return new Options(
        chaosMillis, clients, blocks, plan, crash, injectedBugs, skipFlush, true, true, ambushes);
  }

  /** Few blocks and many clients, so that a stale read is soon noticed. */
  public Options ambushing() {
    return new Options(
        chaosMillis, 6, 3, plan, crash, injectedBugs, skipFlush, reconfigures, replacesDisks, true);
  }
}
