package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.integer;
import static io.polarj.server.config.ValueType.oneOf;
import static java.time.temporal.ChronoUnit.MILLIS;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** The settings of ParallelRaft. */
@NullMarked
public final class RaftKeys {
  static final Subject SUBJECT = new Subject("ParallelRaft");

  public static final Setting<Duration> RAFT_ELECTION =
      SUBJECT.declare(
          "raft.election",
          duration(MILLIS, "100ms", "12d"),
          "400",
          "Election timeout: how long a chunk's followers wait for their leader.");
  public static final Setting<Duration> RAFT_QUIESCE =
      SUBJECT.declare(
          "raft.quiesce",
          duration(SECONDS, "0s", "1h"),
          "2",
          "Time without reads and writes after which a chunk's replicas stop their heartbeats. 0 keeps them running.");
  public static final Setting<String> RAFT_ORDER =
      SUBJECT.declare(
          "raft.order",
          oneOf("parallel", "strict"),
          "parallel",
          "parallel lets writes to different blocks commit out of order. strict acknowledges, commits and applies entries in log order, as plain Raft does.");
  public static final Setting<Integer> RAFT_LOOK_BEHIND =
      SUBJECT.declare(
          "raft.look.behind",
          integer(0, 64),
          "64",
          "Maximum number of earlier entries that an entry may overtake.");
  public static final Setting<String> RAFT_READS =
      SUBJECT.declare(
          "raft.reads",
          oneOf("lease", "quorum"),
          "lease",
          "How a leader confirms its leadership before a read: by its lease, or by asking a majority.");
  public static final Setting<Integer> RAFT_CLOCK_DRIFT =
      SUBJECT.declare(
          "raft.clock.drift",
          integer(0, 49),
          "5",
          "Maximum difference in clock rate between hosts that leases tolerate, in percent.");

  private RaftKeys() {}
}
