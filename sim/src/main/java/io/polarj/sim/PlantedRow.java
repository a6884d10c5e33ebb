package io.polarj.sim;

import io.polarj.sim.cluster.ClusterOptions;
import io.polarj.sim.cluster.ClusterReport;
import io.polarj.sim.cluster.ClusterScenario;
import io.polarj.sim.fault.CrashPoint;
import io.polarj.sim.fault.FaultPlan;
import io.polarj.sim.raft.Options;
import io.polarj.sim.raft.Report;
import io.polarj.sim.raft.Scenario;
import io.polarj.storage.raft.InjectedBug;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * A planted bug, where it is looked for, and which try caught it first when that was measured last:
 * the rows of docs/PLANTED_BUGS.md.
 *
 * @param name of the {@link InjectedBug}, or what else is planted
 * @param where the scenario
 * @param attempt run number n, from 1 on: a seed, or a crash point of one seed
 * @param first the first that caught it
 */
record PlantedRow(String name, String where, LongFunction<Run> attempt, long first) {
  /** All that are caught by seeds; some others are played step by step by tests. */
  static List<PlantedRow> all() {
    List<PlantedRow> rows = new ArrayList<>();
    rows.add(new PlantedRow("a log that skips its flush", "raft", PlantedRow::skippingFlush, 1));
    rows.add(new PlantedRow("disks that lie about flushes", "cluster", PlantedRow::lying, 1));
    rows.add(
        new PlantedRow(
            "CHECKPOINT_BEFORE_FLUSH", "tight-log 20, crash point", PlantedRow::checkpoint, 47));
    NamedScenario raft = NamedScenario.RAFT;
    rows.add(of(InjectedBug.COMMIT_WITHOUT_MAJORITY, raft, 1));
    rows.add(of(InjectedBug.ACKNOWLEDGE_BEFORE_DURABLE, raft, 1));
    rows.add(of(InjectedBug.TRIM_BEFORE_DURABLE, raft, 122));
    rows.add(of(InjectedBug.READ_WITHOUT_LEASE, raft, 20));
    rows.add(of(InjectedBug.READ_BY_OLD_ROUND, raft, 16));
    rows.add(of(InjectedBug.READ_AROUND_UNAPPLIED, raft, 11));
    rows.add(of(InjectedBug.APPLY_OVERLAPPING_OUT_OF_ORDER, raft, 1));
    rows.add(of(InjectedBug.VOTE_TWICE, raft, 9));
    rows.add(of(InjectedBug.FORGET_TERM, raft, 26));
    rows.add(of(InjectedBug.REVIVE_GHOST, raft, 4));
    rows.add(of(InjectedBug.CAP_VOTE_REPORT, raft, 22));
    rows.add(of(InjectedBug.BARRIER_BEFORE_CLOSE, raft, 14));
    rows.add(of(InjectedBug.ACCEPT_OLD_EPOCH, raft, 6));
    rows.add(of(InjectedBug.FORGET_EPOCH, raft, 28));
    rows.add(of(InjectedBug.FORGET_REQUEST_IDS, raft, 3));
    NamedScenario elections = NamedScenario.ELECTIONS;
    rows.add(of(InjectedBug.VOTE_BEFORE_DURABLE, elections, 18));
    rows.add(of(InjectedBug.VOTE_DESPITE_LEADER, elections, 2));
    rows.add(of(InjectedBug.LEARNERS_COUNT, NamedScenario.REPLACED_DISK, 1));
    rows.add(of(InjectedBug.WIPED_VOTER_TAKES_PART, NamedScenario.REPLACED_DISK, 35));
    rows.add(of(InjectedBug.LEAD_FOR_AN_EVENT, NamedScenario.CLUSTER, 1));
    rows.add(of(InjectedBug.LOG_BEFORE_FLUSH, NamedScenario.CLUSTER, 1));
    rows.add(of(InjectedBug.TRUST_CORRUPT_BLOCK, NamedScenario.CLUSTER, 12));
    rows.add(of(InjectedBug.REPAIR_FROM_STALE_PEER, NamedScenario.BIT_ROT, 5));
    rows.add(of(InjectedBug.SKIP_COPY_ON_WRITE, NamedScenario.SNAPSHOTS, 1));
    rows.add(of(InjectedBug.SNAPSHOT_AFTER_NEWER_WRITE, NamedScenario.SNAPSHOTS, 1));
    rows.add(of(InjectedBug.CLONE_BEFORE_DURABLE, NamedScenario.SNAPSHOTS, 15));
    return rows;
  }

  private static PlantedRow of(InjectedBug bug, NamedScenario scenario, long first) {
    Trial trial = Trial.ofAll(scenario).withInjectedBugs(Set.of(bug));
    return new PlantedRow(bug.name(), scenario.title(), seed -> scenario.run(seed, trial), first);
  }

  /** Whether a run has noticed the bug: that a system does not recover is not enough. */
  static boolean catches(Run run) {
    return !run.passed() && !run.livenessOnly();
  }

  private static Run skippingFlush(long seed) {
    Report report = Scenario.run(seed, Options.DEFAULT.skippingFlush());
    return new Run(report.violation(), report.traceHash(), report.toString(), report.trace());
  }

  private static Run lying(long seed) {
    ClusterReport report = ClusterScenario.run(seed, ClusterOptions.DEFAULT.lyingFlush());
    return new Run(report.violation(), report.traceHash(), report.toString(), report.trace());
  }

  /** The power must go between the image and the flush behind it: every request is tried. */
  private static Run checkpoint(long request) {
    Trial trial =
        Trial.ofAll(NamedScenario.TIGHT_LOG)
            .with(FaultPlan.only(List.of()))
            .withChaos(400)
            .with(new CrashPoint(request, true, 6))
            .withInjectedBugs(Set.of(InjectedBug.CHECKPOINT_BEFORE_FLUSH));
    return NamedScenario.TIGHT_LOG.run(20, trial);
  }
}
