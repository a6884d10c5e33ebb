package io.polarj.polarctrl.state.node;

import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.ChunkRole;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.GroupTerm;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.SnapshotName;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The newest report of every replica, and the leaders that follow from the reports. */
public final class ReportTable {
  /** A replica counts as absent after this many complete rounds of reports without it. */
  private static final int ROUNDS_TO_MISS = 2;

  /** One late report may only have been delayed. */
  private static final int REPORTS_TO_BE_BEHIND = 2;

  private static final long UNKNOWN = -1;

  /** A replica's newest report. */
  public static final class Replica {
    private ChunkReport report;
    private boolean failed;
    private long failedNanos;
    private int missed;

    /** Consecutive reports in which it had not caught up. */
    private int lateReports;

    public ChunkReport report() {
      return report;
    }

    boolean failed() {
      return failed;
    }

    /** When it first reported a failure. Valid only while {@link #failed}. */
    long failedNanos() {
      return failedNanos;
    }
  }

  /** The leader of the newest reported term. */
  public static final class Leader {
    private final int node;
    private ChunkReport report;
    private long previousCommit = UNKNOWN;

    private Leader(int node, ChunkReport report) {
      this.node = node;
      this.report = report;
    }

    public int node() {
      return node;
    }

    public ChunkReport report() {
      return report;
    }
  }

  private static final class Chunk {
    final TreeMap<Integer, Replica> replicas = new TreeMap<>();
    final TreeMap<Integer, SnapshotName> names = new TreeMap<>();
    Leader leader;
  }

  /** A node's progress in reporting all its chunks, which takes several heartbeats. */
  private static final class Round {
    long incarnation;
    long beat;
    int complete;
    int chunkCount;
    final TreeSet<ChunkId> seen = new TreeSet<>();
    final TreeSet<ChunkId> known = new TreeSet<>();
  }

  private final TreeMap<ChunkId, Chunk> chunks = new TreeMap<>();

  /** The chunks in which some replica has late reports. */
  private final TreeSet<ChunkId> lagging = new TreeSet<>();

  private final TreeMap<Integer, Round> rounds = new TreeMap<>();

  /** Records the reports, and returns the chunks whose leader or members have changed. */
  public List<ChunkId> onHeartbeat(NodeHeartbeat beat, long nowNanos) {
    List<ChunkId> changed = new ArrayList<>();
    if (beat.disk() == DiskState.FAILED && beat.reports().isEmpty()) {
      return changed; // The node could not read which replicas it has.
    }
    Round round = rounds.computeIfAbsent(beat.node(), node -> new Round());
    if (round.incarnation != beat.incarnation()) {
      round.incarnation = beat.incarnation();
      round.complete = 0;
      round.seen.clear();
    } else if (beat.beat() != round.beat + 1) {
      round.seen.clear(); // A heartbeat was lost, and its reports with it.
    }
    round.beat = beat.beat();
    round.chunkCount = beat.chunkCount();
    for (ChunkReport report : beat.reports()) {
      round.seen.add(report.chunk());
      round.known.add(report.chunk());
      if (record(beat.node(), report, nowNanos)) {
        changed.add(report.chunk());
      }
    }
    if (round.seen.size() >= beat.chunkCount()) {
      endRound(beat.node(), round, changed);
    }
    return changed;
  }

  private boolean record(int node, ChunkReport report, long nowNanos) {
    Chunk chunk = chunks.computeIfAbsent(report.chunk(), id -> new Chunk());
    Replica replica = chunk.replicas.computeIfAbsent(node, number -> new Replica());
    boolean failedBefore = replica.failed;
    replica.report = report;
    replica.failed = report.role() == ChunkRole.FAILED;
    replica.missed = 0;
    if (replica.failed() && !failedBefore) {
      replica.failedNanos = nowNanos;
    }
    if (chunk.leader != null && chunk.leader.previousCommit != UNKNOWN) {
      boolean late = report.appliedIndex() < chunk.leader.previousCommit;
      replica.lateReports = late ? replica.lateReports + 1 : 0;
      if (late) {
        lagging.add(report.chunk());
      } else if (lagging.contains(report.chunk())
          && chunk.replicas.values().stream().allMatch(other -> other.lateReports == 0)) {
        lagging.remove(report.chunk());
      }
    }
    learnNames(chunk.names, report);
    return updateLeader(chunk, node, report);
  }

  /** Each report carries only a few names. */
  private static void learnNames(SortedMap<Integer, SnapshotName> names, ChunkReport report) {
    report.snapshots().names().forEach(one -> names.putIfAbsent(one.number(), one));
    if (report.role() == ChunkRole.LEADER && names.size() > report.snapshots().live().size()) {
      names.keySet().retainAll(report.snapshots().live());
    }
  }

  /**
   * Updates the leader. Replicas abandoned by an accepted loss may still elect one of their own,
   * which is ignored once any replica reports the loss.
   */
  private static boolean updateLeader(Chunk chunk, int node, ChunkReport report) {
    long losses = 0;
    for (Replica replica : chunk.replicas.values()) {
      losses = Math.max(losses, GroupTerm.losses(replica.report.term()));
    }
    if (chunk.leader != null && GroupTerm.losses(chunk.leader.report.term()) < losses) {
      chunk.leader = null;
      updateLeader(chunk, node, report);
      return true;
    }
    if (GroupTerm.losses(report.term()) < losses) {
      return false;
    }
    Leader known = chunk.leader;
    if (report.role() == ChunkRole.LEADER) {
      if (known != null && report.term() < known.report.term()) {
        return false;
      }
      if (known == null || known.node != node || known.report.term() != report.term()) {
        chunk.leader = new Leader(node, report);
        return true;
      }
      boolean same =
          known.report.voters().equals(report.voters())
              && known.report.learners().equals(report.learners())
              && known.report.configIndex() == report.configIndex();
      known.previousCommit = known.report.commitIndex();
      known.report = report;
      return !same;
    }
    if (known != null && known.node == node && report.term() >= known.report.term()) {
      chunk.leader = null;
      return true;
    }
    return false;
  }

  private void endRound(int node, Round round, List<ChunkId> changed) {
    round.complete++;
    for (ChunkId id : List.copyOf(round.known)) {
      if (!round.seen.contains(id)) {
        Chunk chunk = chunks.get(id);
        Replica replica = chunk.replicas.get(node);
        replica.missed++;
        if (replica.missed >= ROUNDS_TO_MISS) {
          drop(id, chunk, node);
          round.known.remove(id);
          changed.add(id);
        }
      }
    }
    round.seen.clear();
  }

  private void drop(ChunkId id, Chunk chunk, int node) {
    chunk.replicas.remove(node);
    if (chunk.leader != null && chunk.leader.node == node) {
      chunk.leader = null;
    }
    if (chunk.replicas.isEmpty()) {
      chunks.remove(id);
      lagging.remove(id);
    }
  }

  /** The reported name of one of the chunk's snapshots, or null. */
  public SnapshotName snapshotName(ChunkId id, int number) {
    Chunk chunk = chunks.get(id);
    return chunk == null ? null : chunk.names.get(number);
  }

  /** Null if no leader is known. */
  public Leader leader(ChunkId id) {
    Chunk chunk = chunks.get(id);
    return chunk == null ? null : chunk.leader;
  }

  /** The leader's number, 0 when unknown. */
  public int leaderNode(ChunkId id) {
    Leader leader = leader(id);
    return leader == null ? 0 : leader.node();
  }

  /** Null when the node does not report one. */
  public Replica replica(ChunkId id, int node) {
    Chunk chunk = chunks.get(id);
    return chunk == null ? null : chunk.replicas.get(node);
  }

  /** All replicas of a chunk that were reported, by node. */
  public SortedMap<Integer, Replica> replicas(ChunkId id) {
    Chunk chunk = chunks.get(id);
    return chunk == null ? new TreeMap<>() : chunk.replicas;
  }

  /** Whether the node has reported all its chunks, without this one. */
  public boolean surelyAbsent(ChunkId id, int node) {
    Round round = rounds.get(node);
    return round != null
        && round.complete >= ROUNDS_TO_MISS
        && round.known.size() >= round.chunkCount // New replicas may await their first report.
        && replica(id, node) == null;
  }

  /** Whether the node has reported all its chunks since it started. */
  public boolean reportedAll(int node) {
    Round round = rounds.get(node);
    return round != null && round.complete > 0;
  }

  /**
   * Whether the replica has applied the commit index of the leader's previous report. It then lags
   * by less than one report interval.
   */
  public boolean caughtUp(ChunkId id, int node) {
    Leader leader = leader(id);
    Replica replica = replica(id, node);
    return leader != null
        && leader.previousCommit != UNKNOWN
        && replica != null
        && !replica.failed()
        && replica.report.appliedIndex() >= leader.previousCommit;
  }

  /** Whether the replica on that node persistently lacks what its leader has committed. */
  public boolean behind(ChunkId id, int node) {
    Replica replica = lagging.contains(id) ? replica(id, node) : null;
    return replica != null && !replica.failed() && replica.lateReports >= REPORTS_TO_BE_BEHIND;
  }

  /** How many member replicas of each node are {@link #behind}. */
  public SortedMap<Integer, Integer> behindByNode() {
    TreeMap<Integer, Integer> counts = new TreeMap<>();
    lagging.forEach(id -> {
      Chunk chunk = chunks.get(id);
      if (chunk.leader != null) {
        ChunkReport led = chunk.leader.report;
        Stream.concat(led.voters().stream(), led.learners().stream())
            .filter(node -> behind(id, node))
            .forEach(node -> counts.merge(node, 1, Integer::sum));
      }
    });
    return counts;
  }

  /** Every chunk that some node reports. */
  public Iterable<ChunkId> reported() {
    return chunks.keySet();
  }

  /** The volumes of the reported chunks. */
  public List<Long> volumes() {
    List<Long> volumes = new ArrayList<>();
    ChunkId first = chunks.isEmpty() ? null : chunks.firstKey();
    while (first != null) {
      volumes.add(first.volume());
      first = chunks.higherKey(new ChunkId(first.volume(), Integer.MAX_VALUE));
    }
    return volumes;
  }

  /** How many chunks each node leads. */
  public SortedMap<Integer, Integer> ledBy() {
    TreeMap<Integer, Integer> led = new TreeMap<>();
    for (Chunk chunk : chunks.values()) {
      if (chunk.leader != null) {
        led.merge(chunk.leader.node(), 1, Integer::sum);
      }
    }
    return led;
  }
}
