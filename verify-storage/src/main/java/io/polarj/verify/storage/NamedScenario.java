package io.polarj.verify.storage;

import io.polarj.platform.random.RandomStream;
import io.polarj.verify.storage.cluster.ClusterOptions;
import io.polarj.verify.storage.cluster.ClusterOptions.Trait;
import io.polarj.verify.storage.cluster.ClusterReport;
import io.polarj.verify.storage.cluster.ClusterScenario;
import io.polarj.verify.storage.cluster.LoadReport;
import io.polarj.verify.storage.cluster.MinorityScenario;
import io.polarj.verify.storage.cluster.PauseScenario;
import io.polarj.verify.storage.fault.RunTrace;
import io.polarj.verify.storage.paxos.PaxosOptions;
import io.polarj.verify.storage.paxos.PaxosReport;
import io.polarj.verify.storage.paxos.PaxosScenario;
import io.polarj.verify.storage.raft.Options;
import io.polarj.verify.storage.raft.Report;
import io.polarj.verify.storage.raft.Scenario;
import java.util.Arrays;
import java.util.stream.Collectors;

/** The seeded scenarios and their shares of a campaign, in thousandths. */
enum NamedScenario {
  RAFT("raft", 159, Options.DEFAULT),
  ELECTIONS("elections", 50, Options.DEFAULT.targetingElections()),
  MEMBERS("members", 220, Options.DEFAULT.reconfiguring()),
  REPLACED_DISK("replaced-disk", 220, Options.DEFAULT.replacingDisks()),
  CLUSTER("cluster", 50, ClusterOptions.DEFAULT),
  BIT_ROT("bit-rot", 20, ClusterOptions.DEFAULT.with(Trait.BIT_ROT)),
  POWER_CUT("power-cut", 15, ClusterOptions.DEFAULT.with(Trait.POWER_CUT)),
  TIGHT_LOG("tight-log", 15, ClusterOptions.DEFAULT.with(Trait.TIGHT_LOG)),
  LOST_NODE("lost-node", 10, ClusterOptions.DEFAULT.with(Trait.LOST_NODE)),
  LOST_WRITE("lost-write", 10, ClusterOptions.DEFAULT.with(Trait.LOST_WRITE)),
  /** Has a small share because hours of virtual time take several seconds. */
  CTRL_AWAY("ctrl-away", 1, ClusterOptions.DEFAULT.with(Trait.CTRL_AWAY)),
  /** Uses a single writer, as a real volume does. */
  SNAPSHOTS("snapshots", 20, ClusterOptions.DEFAULT.with(Trait.SNAPSHOTS).singleWriter()),
  /** {@link #SNAPSHOTS} with discards. */
  DISCARDS(
      "discards",
      20,
      ClusterOptions.DEFAULT.with(Trait.SNAPSHOTS).with(Trait.DISCARDS).singleWriter()),
  /** Page patches, with full copies, corruption and a power failure of all nodes. */
  PAGES(
      "pages",
      20,
      ClusterOptions.DEFAULT.writingPages().with(Trait.TIGHT_LOG).with(Trait.POWER_CUT)),
  /** {@link #DISCARDS} with page patches. */
  PAGE_SNAPSHOTS(
      "page-snapshots",
      20,
      ClusterOptions.DEFAULT.writingPages().with(Trait.SNAPSHOTS).with(Trait.DISCARDS)),
  /** {@link #DISCARDS} with reads of disks that lag, rot and move their blocks. */
  SHORT_CIRCUIT(
      "short-circuit",
      20,
      ClusterOptions.DEFAULT
          .singleWriter()
          .with(Trait.SHORT_CIRCUIT)
          .with(Trait.SNAPSHOTS)
          .with(Trait.DISCARDS)),
  /** Page patches, read from followers that lag, restart and receive full copies. */
  FOLLOWER_READS(
      "follower-reads",
      20,
      ClusterOptions.DEFAULT
          .writingPages()
          .with(Trait.FOLLOWER_READS)
          .with(Trait.TIGHT_LOG)
          .with(Trait.DISCARDS)),
  ORDERED_WRITES(
      "ordered-writes", 20, ClusterOptions.DEFAULT.singleWriter().with(Trait.ORDERED_WRITES)),
  MOVING_WRITER(
      "moving-writer",
      5,
      ClusterOptions.DEFAULT.singleWriter().with(Trait.MOVING_WRITER).with(Trait.FOLLOWER_READS)),
  IDLE("idle", 30, ClusterOptions.DEFAULT.idle()),
  IDLE_LOST_NODE("idle-lost-node", 10, ClusterOptions.DEFAULT.idle().with(Trait.LOST_NODE)),
  /** One impaired ChunkServer under sustained writes; its one fault cannot be left out. */
  MINORITY("minority", 10),
  /** Repeated pauses under sustained writes, which cannot be left out either. */
  PAUSES("pauses", 5),
  /** Hosts compete for a volume. The faults can only be omitted all together. */
  PAXOS("paxos", 30);

  private final String title;
  private final int share;

  @SuppressWarnings("ImmutableEnumChecker") // Never modified.
  private final Options raft;

  @SuppressWarnings("ImmutableEnumChecker") // Never modified.
  private final ClusterOptions cluster;

  NamedScenario(String title, int share) {
    this.title = title;
    this.share = share;
    this.raft = null;
    this.cluster = null;
  }

  NamedScenario(String title, int share, Options raft) {
    this.title = title;
    this.share = share;
    this.raft = raft;
    this.cluster = null;
  }

  NamedScenario(String title, int share, ClusterOptions cluster) {
    this.title = title;
    this.share = share;
    this.raft = null;
    this.cluster = cluster;
  }

  static NamedScenario of(String title) {
    for (NamedScenario scenario : values()) {
      if (scenario.title.equals(title)) {
        return scenario;
      }
    }
    throw new IllegalArgumentException("scenario '" + title + "' is not one of " + titles());
  }

  static String titles() {
    return Arrays.stream(values()).map(s -> s.title).collect(Collectors.joining(", "));
  }

  /** Picks a scenario, weighted by share. */
  static NamedScenario draw(RandomStream rng) {
    int at = rng.nextInt(Arrays.stream(values()).mapToInt(s -> s.share).sum());
    for (NamedScenario scenario : values()) {
      at -= scenario.share;
      if (at < 0) {
        return scenario;
      }
    }
    throw new IllegalStateException("no scenario drawn");
  }

  String title() {
    return title;
  }

  int share() {
    return share;
  }

  /** Returns the default number of clients. */
  int clients() {
    return raft != null ? raft.clients() : cluster != null ? cluster.mounts() : 0;
  }

  /** Returns the default duration of the fault phase, in virtual time. */
  int chaosMillis() {
    if (raft != null) {
      return raft.chaosMillis();
    }
    if (this == MINORITY) {
      return MinorityScenario.CHAOS_MILLIS;
    }
    if (this == PAUSES) {
      return PauseScenario.CHAOS_MILLIS;
    }
    return cluster != null ? cluster.chaosMillis() : PaxosOptions.DEFAULT.chaosMillis();
  }

  /** Returns whether a failing run can be minimized. */
  boolean shrinks() {
    return raft != null || cluster != null;
  }

  /** Returns the run length for a crash sweep. Paxos needs time for a lease to expire. */
  int sweepMillis() {
    return this == PAXOS ? 5_000 : 400;
  }

  Run run(long seed) {
    return run(seed, RunConfig.ofAll(this));
  }

  Run run(long seed, RunConfig config) {
    if (raft != null) {
      Options options =
          raft.reduced(config.faults(), config.clients(), config.chaosMillis())
              .crashing(config.crash());
      Report report = Scenario.run(seed, options);
      return new Run(report.violation(), report.traceHash(), report.toString(), report.trace());
    }
    if (this == MINORITY || this == PAUSES) {
      LoadReport report =
          this == PAUSES
              ? PauseScenario.run(seed, config.chaosMillis())
              : MinorityScenario.run(seed, config.chaosMillis());
      return new Run(report.violation(), report.traceHash(), report.line(), report.trace());
    }
    if (cluster == null) {
      boolean injectsFaults = !config.faults().isEmpty();
      PaxosReport report =
          PaxosScenario.run(
              seed, new PaxosOptions(config.chaosMillis(), injectsFaults, config.crash(), false));
      RunTrace trace = RunTrace.of(report.requests());
      return new Run(report.violation(), report.traceHash(), report.toString(), trace);
    }
    ClusterOptions options =
        cluster
            .reduced(config.faults(), config.clients(), config.chaosMillis())
            .crashing(config.crash());
    ClusterReport report = ClusterScenario.run(seed, options);
    return new Run(report.violation(), report.traceHash(), report.toString(), report.trace());
  }
}
