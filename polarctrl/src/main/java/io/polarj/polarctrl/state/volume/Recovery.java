package io.polarj.polarctrl.state.volume;

import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.store.SnapshotState;
import io.polarj.polarctrl.store.StoredSnapshot;
import io.polarj.polarctrl.view.RecoveryView;
import io.polarj.polarctrl.view.RecoveryView.RecoveredVolume;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.RestoreCount;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.SnapshotReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Rebuilds volumes that the store does not know from the ChunkServers' reports. A chunk is certain
 * if its leader and a majority of its voters report. A chunk with exactly half of its voters is
 * accepted too, because they can be merged without losing a write.
 *
 * <p>A volume with any other chunk is rebuilt only on an operator's request. No writer is admitted
 * until every chunk has a leader again. An epoch is granted only after every chunk has accepted it,
 * so one certain chunk reveals the newest epoch. Without one, the volume skips many epochs.
 */
public final class Recovery {
  private static final long SKIPPED_EPOCHS = 1_000;

  /** A volume that can be rebuilt. */
  public record Rebuilt(
      VolumeInfo info, List<List<Integer>> chunks, List<StoredSnapshot> snapshots) {}

  /**
   * An unfinished restore, which some chunks have not received.
   *
   * @param snapshot 0 until a chunk has reported which snapshot is being restored
   * @param number 0 if there is no such restore
   */
  private record Restore(int snapshot, int number) {
    static final Restore NONE = new Restore(0, 0);
  }

  /** What is known of one chunk. */
  private enum Finding {
    CERTAIN,
    /** Partially created: a majority of its voters has no replica, and the others are empty. */
    PARTIAL,
    /** Exactly half of its voters report. */
    HALF,
    /** A majority reports, but no leader yet. */
    ELECTING,
    MINORITY
  }

  private final VolumeTable volumes;
  private final NodeTable nodes;
  private final ReportTable reports;
  private final Map<Long, String> names;
  private final Set<Long> incomplete;
  private final long nowNanos;
  private final long wallMillis;
  private final List<Rebuilt> rebuilt = new ArrayList<>();
  private final List<RecoveredVolume> views = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private final List<Long> lackingReplicas = new ArrayList<>();
  private long newestGeneration;

  /**
   * @param names by volume ID, for volumes whose replicas store no name
   * @param incomplete the volumes to rebuild although some chunks are in doubt
   */
  public Recovery(
      ControlParts parts, Map<Long, String> names, Set<Long> incomplete, long nowNanos) {
    this.volumes = parts.volumes();
    this.nodes = parts.nodes();
    this.reports = parts.reports();
    this.names = names;
    this.incomplete = incomplete;
    this.nowNanos = nowNanos;
    this.wallMillis = parts.clock().wallMillis();
  }

  public void analyze() {
    for (NodeTable.Node node : nodes.all()) {
      if (nodes.up(node.number(), nowNanos) && !reports.reportedAll(node.number())) {
        problems.add(
            "node " + node.number() + " has not reported all its chunks yet; wait a moment");
      }
    }
    TreeMap<Long, TreeSet<Integer>> found = new TreeMap<>();
    for (ChunkId chunk : volumes.unknownChunks()) {
      found.computeIfAbsent(chunk.volume(), id -> new TreeSet<>()).add(chunk.index());
    }
    TreeSet<String> taken = new TreeSet<>();
    volumes.infos().forEach(info -> taken.add(info.name()));
    found.forEach((id, indexes) -> analyze(id, indexes, taken));
    Stream.concat(names.keySet().stream(), incomplete.stream())
        .distinct()
        .filter(id -> !found.containsKey(id) && volumes.find(id) == null)
        .forEach(id -> problems.add("no ChunkServer reports a volume number " + id));
  }

  /** The volumes that have a chunk with fewer than half of its replicas. */
  public List<Long> lackingReplicas() {
    return lackingReplicas;
  }

  public List<Rebuilt> rebuilt() {
    return rebuilt;
  }

  /** The newest generation of any replica, which must not be reused. */
  public long newestGeneration() {
    return newestGeneration;
  }

  public RecoveryView view(boolean applied) {
    return new RecoveryView(applied, views, problems);
  }

  private void analyze(long id, SortedSet<Integer> indexes, SortedSet<String> taken) {
    List<String> doubts = new ArrayList<>();
    List<List<Integer>> placed = new ArrayList<>();
    boolean anyCertain = false;
    boolean lacksReplicas = false;
    int halved = 0;
    int firstPartial = -1;
    long epoch = 0;
    int snapshot = 0;
    ChunkReport sample = null;
    for (int index = 0; index <= indexes.last(); index++) {
      ChunkId chunk = new ChunkId(id, index);
      if (!indexes.contains(index)) {
        doubts.add(
            "chunk "
                + chunk
                + " is not reported by any ChunkServer: start the ChunkServers that hold it");
        placed.add(List.of());
        lacksReplicas = true;
        continue;
      }
      ChunkReport newest = newest(chunk);
      Finding finding = classify(chunk, newest);
      if (finding == Finding.ELECTING) {
        doubts.add("chunk " + chunk + " has no leader yet; wait a moment");
      } else if (finding == Finding.MINORITY) {
        doubts.add(doubt(chunk, newest));
      } else if (finding == Finding.PARTIAL && firstPartial < 0) {
        firstPartial = index;
      }
      anyCertain |= finding == Finding.CERTAIN;
      lacksReplicas |= finding == Finding.MINORITY;
      halved += finding == Finding.HALF ? 1 : 0;
      placed.add(newest.voters());
      epoch = Math.max(epoch, epoch(chunk));
      snapshot = Math.max(snapshot, newest.newestSnapshot());
      sample = sample == null || sample.volume().name().isEmpty() ? newest : sample;
    }
    int leaderless = halved + doubts.size();
    if (!anyCertain && leaderless > 0) {
      epoch += SKIPPED_EPOCHS;
    }
    if (lacksReplicas) {
      lackingReplicas.add(id);
      doubts.add(
          "if they are permanently lost: --incomplete %d recovers volume %d as it is"
              .formatted(id, id));
    }
    if (incomplete.contains(id)) {
      doubts.clear();
    }
    int before = problems.size();
    problems.addAll(doubts);
    if (awaitsNames(new ChunkId(id, 0))) {
      problems.add(
          "volume number " + id + " has not reported all its snapshots yet; wait a moment");
    }
    int chunks = indexes.last() + 1;
    Restore restore = restore(id, chunks, snapshot);
    if (restore.number() > 0 && restore.snapshot() == 0) {
      problems.add(
          "volume number " + id + " has not reported what it is restored to; wait a moment");
    }
    String name = name(id, sample, taken);
    long chunkBytes = sample == null ? 0 : sample.chunkBytes();
    int replicas = replicas(sample);
    long target = chunks * chunkBytes;
    long size = firstPartial < 0 ? target : firstPartial * chunkBytes;
    boolean possible = problems.size() == before;
    views.add(
        new RecoveredVolume(
            id, name, size, target, chunkBytes, replicas, chunks, epoch, possible, leaderless));
    if (possible) {
      taken.add(name);
      CreateChunk.Origin origin = sample.snapshots().origin();
      rebuilt.add(
          new Rebuilt(
              new VolumeInfo(
                  id,
                  name,
                  size,
                  target,
                  chunkBytes,
                  replicas,
                  epoch,
                  VolumeInfo.UNKNOWN_WRITER,
                  snapshot,
                  origin.present() ? origin.chunk().volume() : 0,
                  origin.snapshot()),
              placed,
              snapshots(id, chunkBytes, placed.size(), restore)));
    }
  }

  /**
   * Finds an unfinished restore. Unless it is completed, the volume mixes old content with the
   * snapshot's, and the next writer makes that permanent.
   *
   * @param newest the highest number that any chunk reports; none is assigned during a restore
   */
  private Restore restore(long id, int chunks, int newest) {
    boolean ended = true;
    int restored = 0;
    for (int index = 0; index < chunks; index++) {
      ChunkReport report = reported(new ChunkId(id, index));
      if (report != null && RestoreCount.isBehind(report.newestSnapshot(), newest)) {
        ended = false;
      } else if (report != null && report.newestSnapshot() == newest) {
        restored = Math.max(restored, report.snapshots().restored()); // 0 before it is applied
      }
    }
    return ended ? Restore.NONE : new Restore(restored, newest);
  }

  /**
   * Chunk 0 lists the snapshots. Each covers the chunks that existed when it was taken. A snapshot
   * that some chunk has not started is completed. A snapshot taken just before the store was lost
   * may have no name on any replica.
   */
  private List<StoredSnapshot> snapshots(long id, long chunkBytes, int chunks, Restore restore) {
    List<StoredSnapshot> found = new ArrayList<>();
    ChunkId zero = new ChunkId(id, 0);
    ChunkReport first = reported(zero);
    for (int number : first == null ? List.<Integer>of() : first.snapshots().live()) {
      int covered = 1;
      boolean everywhere = true;
      for (int index = 1; index < chunks; index++) {
        ChunkReport report = reported(new ChunkId(id, index));
        int oldest = report == null ? number : report.snapshots().oldest();
        boolean begun = report == null || report.newestSnapshot() >= number;
        if (begun && (oldest == 0 || oldest > number)) {
          break; // The chunk was created after the snapshot.
        }
        everywhere &= begun;
        covered++;
      }
      SnapshotState state = everywhere ? SnapshotState.READY : SnapshotState.TAKING;
      SnapshotName known = reports.snapshotName(zero, number);
      String name = known == null ? "found again" : known.name();
      long created = known == null ? wallMillis : known.createdMillis();
      StoredSnapshot snapshot =
          new StoredSnapshot(id, number, name, state, covered * chunkBytes, created, 0);
      boolean restoring = number == restore.snapshot();
      found.add(restoring ? snapshot.in(SnapshotState.RESTORING, restore.number()) : snapshot);
    }
    return found;
  }

  /** Whether a running replica stores a name that it has not reported yet. */
  private boolean awaitsNames(ChunkId first) {
    for (var replica : reports.replicas(first).entrySet()) {
      SnapshotReport report = replica.getValue().report().snapshots();
      for (int number : report.live()) {
        if (!report.unnamed().contains(number)
            && reports.snapshotName(first, number) == null
            && nodes.up(replica.getKey(), nowNanos)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Like {@link #newest}, but null if no node reports the chunk. */
  private ChunkReport reported(ChunkId chunk) {
    return reports.replicas(chunk).isEmpty() ? null : newest(chunk);
  }

  private String name(long id, ChunkReport sample, SortedSet<String> taken) {
    String given = names.get(id);
    String name = given != null ? given : sample == null ? "" : sample.volume().name();
    if (name.isBlank()) {
      problems.add(
          "volume number " + id + " has no stored name: provide one with --name " + id + "=NAME");
    } else if (taken.contains(name)) {
      problems.add(
          "there is a volume '"
              + name
              + "' already: give number "
              + id
              + " another name with --name "
              + id
              + "=NAME");
    }
    return name;
  }

  private static int replicas(ChunkReport sample) {
    if (sample == null) {
      return 0;
    }
    return sample.volume().replicas() > 0 ? sample.volume().replicas() : sample.voters().size();
  }

  /** The leader's report, or else the one with the newest configuration. */
  private ChunkReport newest(ChunkId chunk) {
    ReportTable.Leader leader = reports.leader(chunk);
    ChunkReport newest = leader == null ? null : leader.report();
    for (ReportTable.Replica replica : reports.replicas(chunk).values()) {
      newestGeneration = Math.max(newestGeneration, replica.report().generation());
      if (leader == null
          && (newest == null || replica.report().configIndex() > newest.configIndex())) {
        newest = replica.report();
      }
    }
    return newest;
  }

  private Finding classify(ChunkId chunk, ChunkReport newest) {
    List<Integer> voters = newest.voters();
    int reporting = 0;
    int absent = 0;
    for (int node : voters) {
      boolean up = nodes.up(node, nowNanos);
      reporting += up && reports.replica(chunk, node) != null ? 1 : 0;
      absent += up && reports.surelyAbsent(chunk, node) ? 1 : 0;
    }
    ReportTable.Leader leader = reports.leader(chunk);
    boolean led = leader != null && nodes.up(leader.node(), nowNanos);
    if (led && reporting * 2 > voters.size()) {
      return Finding.CERTAIN;
    }
    boolean first =
        reports.replicas(chunk).values().stream()
            .map(ReportTable.Replica::report)
            .allMatch(report ->
                report.configIndex() == 0 && report.generation() == 0 && report.lastIndex() == 0);
    if (first && absent * 2 > voters.size()) {
      return Finding.PARTIAL;
    }
    if (reporting * 2 > voters.size()) {
      return Finding.ELECTING;
    }
    return reporting > 0 && reporting * 2 == voters.size() ? Finding.HALF : Finding.MINORITY;
  }

  private String doubt(ChunkId chunk, ChunkReport newest) {
    List<Integer> silent =
        newest.voters().stream()
            .filter(node -> !nodes.up(node, nowNanos) || reports.replica(chunk, node) == null)
            .toList();
    return "chunk %s has fewer than half of its replicas: start the ChunkServers %s"
        .formatted(chunk, silent);
  }

  private long epoch(ChunkId chunk) {
    long epoch = 0;
    for (ReportTable.Replica replica : reports.replicas(chunk).values()) {
      epoch = Math.max(epoch, replica.report().epoch());
    }
    return epoch;
  }
}
