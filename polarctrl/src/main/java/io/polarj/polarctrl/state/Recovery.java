package io.polarj.polarctrl.state;

import io.polarj.polarctrl.protocol.VolumeInfo;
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
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Rebuilds volumes that the database does not know from what ChunkServers report. Takes a chunk
 * only on the word of its leader while a majority of its voters report: then no epoch that was ever
 * granted, and no member, can be missed. A volume with a chunk in doubt is rebuilt only when the
 * operator says so: an epoch is granted only when every chunk has taken it, so one chunk that is
 * known for sure tells the newest one, and nobody can write the volume before the others are back.
 */
final class Recovery {
  /** A volume that can be rebuilt. */
  record Rebuilt(VolumeInfo info, List<List<Integer>> chunks, List<StoredSnapshot> snapshots) {}

  /**
   * A restore that was begun and not ended: some chunks have not heard of it.
   *
   * @param snapshot 0 while no chunk has told yet what is being restored
   * @param number 0 when there is no such restore
   */
  private record Restore(int snapshot, int number) {
    static final Restore NONE = new Restore(0, 0);
  }

  /** What is known of one chunk. */
  private enum Find {
    GOOD,
    /** A majority of its voters surely has nothing, and the others are empty: never finished. */
    UNMADE,
    DOUBTFUL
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
  private long newestGeneration;

  /**
   * @param names for volumes whose replicas do not know it, by number
   * @param incomplete volumes that are rebuilt although chunks of them are in doubt
   */
  Recovery(ControlParts parts, Map<Long, String> names, Set<Long> incomplete, long nowNanos) {
    this.volumes = parts.volumes();
    this.nodes = parts.nodes();
    this.reports = parts.reports();
    this.names = names;
    this.incomplete = incomplete;
    this.nowNanos = nowNanos;
    this.wallMillis = parts.clock().wallMillis();
  }

  void look() {
    for (NodeTable.Node node : nodes.all()) {
      if (nodes.up(node.number(), nowNanos) && !reports.toldAll(node.number())) {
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
    found.forEach((id, indexes) -> look(id, indexes, taken));
  }

  List<Rebuilt> rebuilt() {
    return rebuilt;
  }

  /** The newest generation of any replica, so that it is not given out again. */
  long newestGeneration() {
    return newestGeneration;
  }

  RecoveryView view(boolean applied) {
    return new RecoveryView(applied, views, problems);
  }

  private void look(long id, TreeSet<Integer> indexes, TreeSet<String> taken) {
    List<String> doubts = new ArrayList<>();
    List<List<Integer>> placed = new ArrayList<>();
    boolean sure = false;
    int made = -1;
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
        continue;
      }
      ChunkReport newest = newest(chunk);
      Find find = judge(chunk, newest);
      if (find == Find.DOUBTFUL) {
        doubts.add(doubt(chunk, newest));
      } else if (find == Find.UNMADE && made < 0) {
        made = index;
      }
      sure |= find == Find.GOOD;
      placed.add(newest.voters());
      epoch = Math.max(epoch, epoch(chunk));
      snapshot = Math.max(snapshot, newest.newestSnapshot());
      sample = sample == null || sample.volume().name().isEmpty() ? newest : sample;
    }
    if (sure && incomplete.contains(id)) {
      doubts.clear();
    } else if (!doubts.isEmpty()) {
      doubts.add(
          sure
              ? "if they are permanently lost: --incomplete "
                  + id
                  + " takes volume "
                  + id
                  + " as it is"
              : "volume number " + id + " cannot be taken as it is: no chunk of it is whole");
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
    long size = made < 0 ? target : made * chunkBytes;
    boolean possible = problems.size() == before;
    views.add(
        new RecoveredVolume(id, name, size, target, chunkBytes, replicas, chunks, epoch, possible));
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
                  Volume.UNKNOWN_WRITER,
                  snapshot,
                  origin.present() ? origin.chunk().volume() : 0,
                  origin.snapshot()),
              placed,
              snapshots(id, chunkBytes, placed.size(), restore)));
    }
  }

  /**
   * Without its end the volume would be partly what it was and partly what the snapshot shows, and
   * whoever writes it would make that last.
   *
   * @param newest the highest number that any chunk tells: nothing is numbered during a restore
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
   * Chunk 0 tells which there are. One goes as far as chunks have it: those made later lack it; one
   * that some chunk has not begun is taken to its end. No replica knows the name of one that was
   * taken just before the database was lost.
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
          break; // it was made after the snapshot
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

  /** Whether a replica that is there knows a name that it has not told. */
  private boolean awaitsNames(ChunkId first) {
    for (var replica : reports.replicas(first).entrySet()) {
      SnapshotReport told = replica.getValue().report().snapshots();
      for (int number : told.live()) {
        if (!told.unnamed().contains(number)
            && reports.snapshotName(first, number) == null
            && nodes.up(replica.getKey(), nowNanos)) {
          return true;
        }
      }
    }
    return false;
  }

  /** What the chunk's leader reports, or else the one that knows most; null when nobody does. */
  private ChunkReport reported(ChunkId chunk) {
    return reports.replicas(chunk).isEmpty() ? null : newest(chunk);
  }

  private String name(long id, ChunkReport sample, TreeSet<String> taken) {
    String given = names.get(id);
    String name = given != null ? given : sample == null ? "" : sample.volume().name();
    if (name.isBlank()) {
      problems.add(
          "volume number " + id + " does not know its name: give it with --name " + id + "=NAME");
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

  /** The leader's report, or else the one that knows most. */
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

  private Find judge(ChunkId chunk, ChunkReport newest) {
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
      return Find.GOOD;
    }
    boolean first =
        reports.replicas(chunk).values().stream()
            .map(ReportTable.Replica::report)
            .allMatch(report ->
                report.configIndex() == 0 && report.generation() == 0 && report.lastIndex() == 0);
    return first && absent * 2 > voters.size() ? Find.UNMADE : Find.DOUBTFUL;
  }

  private String doubt(ChunkId chunk, ChunkReport newest) {
    List<Integer> silent =
        newest.voters().stream()
            .filter(node -> !nodes.up(node, nowNanos) || reports.replica(chunk, node) == null)
            .toList();
    return "chunk "
        + chunk
        + (silent.isEmpty()
            ? " has no leader yet; wait a moment"
            : " has no leader or no majority: start the ChunkServers " + silent);
  }

  private long epoch(ChunkId chunk) {
    long epoch = 0;
    for (ReportTable.Replica replica : reports.replicas(chunk).values()) {
      epoch = Math.max(epoch, replica.report().epoch());
    }
    return epoch;
  }
}
