package io.polarj.verify.storage;

import io.polarj.verify.storage.cluster.ClusterOptions;
import io.polarj.verify.storage.cluster.ClusterReport;
import io.polarj.verify.storage.cluster.ClusterScenario;
import io.polarj.verify.storage.fault.CrashPoint;
import io.polarj.verify.storage.fault.FaultPlan;
import io.polarj.verify.storage.mutant.InjectedBug;
import io.polarj.verify.storage.raft.Options;
import io.polarj.verify.storage.raft.Report;
import io.polarj.verify.storage.raft.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * An injected bug and the scenario that detects it. See docs/internals/INJECTED_BUGS.md.
 *
 * @param name the {@link InjectedBug} or a description of the fault
 * @param where the scenario
 * @param attempt runs attempt n (from 1), which is a seed or a crash point of a fixed seed, and
 *     returns the violated safety invariant
 * @param first the first attempt known to detect the bug
 */
record InjectedBugCase(
    String name, String where, LongFunction<Optional<String>> attempt, long first) {
  /** Returns the bugs detected by simulation. Scripted tests cover the others. */
  static List<InjectedBugCase> all() {
    List<InjectedBugCase> rows = new ArrayList<>();
    rows.add(
        new InjectedBugCase(
            "a log that skips its flush", "raft", InjectedBugCase::skippingFlush, 1));
    rows.add(
        new InjectedBugCase("disks that lie about flushes", "cluster", InjectedBugCase::lying, 1));
    rows.add(
        new InjectedBugCase(
            "CHECKPOINT_BEFORE_FLUSH",
            "tight-log 20, crash point",
            InjectedBugCase::checkpoint,
            45));
    NamedScenario raft = NamedScenario.RAFT;
    rows.add(of(InjectedBug.COMMIT_WITHOUT_MAJORITY, raft, 1));
    rows.add(of(InjectedBug.ACKNOWLEDGE_BEFORE_DURABLE, raft, 1));
    rows.add(of(InjectedBug.TRIM_BEFORE_DURABLE, raft, 50));
    rows.add(of(InjectedBug.READ_WITHOUT_LEASE, raft, 20));
    rows.add(of(InjectedBug.READ_BY_OLD_ROUND, raft, 16));
    rows.add(of(InjectedBug.READ_AROUND_UNAPPLIED, raft, 7));
    rows.add(of(InjectedBug.APPLY_OVERLAPPING_OUT_OF_ORDER, raft, 1));
    rows.add(of(InjectedBug.VOTE_TWICE, raft, 81));
    rows.add(of(InjectedBug.FORGET_TERM, raft, 26));
    rows.add(of(InjectedBug.REVIVE_GHOST, raft, 4));
    rows.add(of(InjectedBug.CAP_VOTE_REPORT, raft, 22));
    rows.add(of(InjectedBug.BARRIER_BEFORE_CLOSE, raft, 172));
    rows.add(of(InjectedBug.ACCEPT_OLD_EPOCH, raft, 1));
    rows.add(of(InjectedBug.FORGET_EPOCH, raft, 12));
    rows.add(of(InjectedBug.FORGET_REQUEST_IDS, raft, 3));
    NamedScenario elections = NamedScenario.ELECTIONS;
    rows.add(of(InjectedBug.VOTE_BEFORE_DURABLE, elections, 18));
    rows.add(of(InjectedBug.VOTE_DESPITE_LEADER, elections, 55));
    rows.add(of(InjectedBug.LEARNERS_COUNT, NamedScenario.REPLACED_DISK, 1));
    rows.add(of(InjectedBug.WIPED_VOTER_TAKES_PART, NamedScenario.REPLACED_DISK, 35));
    rows.add(of(InjectedBug.LEAD_FOR_AN_EVENT, NamedScenario.CLUSTER, 1));
    rows.add(of(InjectedBug.LOG_BEFORE_FLUSH, NamedScenario.CLUSTER, 1));
    rows.add(of(InjectedBug.TRUST_CORRUPT_BLOCK, NamedScenario.CLUSTER, 12));
    rows.add(of(InjectedBug.REPAIR_FROM_STALE_PEER, NamedScenario.BIT_ROT, 1));
    rows.add(of(InjectedBug.SKIP_COPY_ON_WRITE, NamedScenario.SNAPSHOTS, 1));
    rows.add(of(InjectedBug.SNAPSHOT_AFTER_NEWER_WRITE, NamedScenario.SNAPSHOTS, 3));
    rows.add(of(InjectedBug.CLONE_BEFORE_DURABLE, NamedScenario.SNAPSHOTS, 7));
    rows.add(of(InjectedBug.TRUST_LOCAL_COPY, NamedScenario.SHORT_CIRCUIT, 1));
    rows.add(of(InjectedBug.KEEP_READ_INDEX, NamedScenario.FOLLOWER_READS, 3));
    rows.add(of(InjectedBug.READ_BEYOND_APPLIED_PREFIX, NamedScenario.FOLLOWER_READS, 5));
    rows.add(of(InjectedBug.IGNORE_WRITE_ORDER, NamedScenario.ORDERED_WRITES, 2));
    rows.add(of(InjectedBug.LEAD_ON_SLOW_DISK, NamedScenario.MOVING_WRITER, 1));
    return rows;
  }

  private static InjectedBugCase of(InjectedBug bug, NamedScenario scenario, long first) {
    String title = scenario.title();
    return new InjectedBugCase(
        bug.name(),
        title,
        seed -> {
          List<String> found = new ArrayList<>();
          bug.run(() -> detected(NamedScenario.of(title).run(seed)).ifPresent(found::add));
          return found.stream().findFirst();
        },
        first);
  }

  /** A liveness failure does not count. */
  private static Optional<String> detected(Run run) {
    return run.passed() || run.livenessOnly() ? Optional.empty() : Optional.of(run.invariant());
  }

  private static Optional<String> skippingFlush(long seed) {
    Report report = Scenario.run(seed, Options.DEFAULT.skippingFlush());
    return detected(
        new Run(report.violation(), report.traceHash(), report.toString(), report.trace()));
  }

  private static Optional<String> lying(long seed) {
    ClusterReport report = ClusterScenario.run(seed, ClusterOptions.DEFAULT.lyingFlush());
    return detected(
        new Run(report.violation(), report.traceHash(), report.toString(), report.trace()));
  }

  /** The power must fail between the checkpoint image and its flush, so every request is tried. */
  private static Optional<String> checkpoint(long request) {
    List<String> found = new ArrayList<>();
    InjectedBug.CHECKPOINT_BEFORE_FLUSH.run(() -> detected(crashAt(request)).ifPresent(found::add));
    return found.stream().findFirst();
  }

  private static Run crashAt(long request) {
    RunConfig config =
        RunConfig.ofAll(NamedScenario.TIGHT_LOG)
            .with(FaultPlan.only(List.of()))
            .withChaos(400)
            .with(new CrashPoint(request, true, 6));
    return NamedScenario.TIGHT_LOG.run(20, config);
  }
}
