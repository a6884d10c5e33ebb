package io.polarj.storage.protocol;

import java.util.List;
import java.util.Objects;

/**
 * The state of one replica, as its node reports it.
 *
 * @param leaderHint 0 if unknown
 * @param appliedIndex the applied prefix, which does not advance until a full copy is complete
 * @param allocatedBlocks 64 KiB blocks in use
 * @param voters the node numbers in the newest configuration known to be committed. A configuration
 *     that a later leader could undo is never reported, because PolarCtrl deletes replicas based on
 *     it
 * @param configIndex identifies that configuration; 0 for the initial one
 * @param generation the replica's {@link CreateChunk#generation}
 */
public record ChunkReport(
    ChunkId chunk,
    long chunkBytes,
    ChunkRole role,
    long term,
    int leaderHint,
    long epoch,
    long lastIndex,
    long commitIndex,
    long appliedIndex,
    long allocatedBlocks,
    Health health,
    List<Integer> voters,
    List<Integer> learners,
    long configIndex,
    long generation,
    VolumeLabel volume,
    IoCounters io,
    SnapshotReport snapshots) {
  /**
   * The known integrity of the replica's data. Counters start at the node's start.
   *
   * @param damaged 4 KiB sectors found damaged
   * @param repaired sectors repaired from another member
   * @param open sectors that are currently damaged
   * @param scrubbed blocks read by the scrubber
   * @param passes complete scrub passes over the replica
   * @param divergent blocks that are intact but differ between members (leader only)
   * @param outlier the only voter that differs in all of these blocks; 0 if there is none or some
   *     members could not be compared
   */
  public record Health(
      long damaged,
      long repaired,
      int open,
      long scrubbed,
      long passes,
      int divergent,
      int outlier) {
    public static final Health HEALTHY = new Health(0, 0, 0, 0, 0, 0, 0);
  }

  public ChunkReport {
    Objects.requireNonNull(health, "health");
    Objects.requireNonNull(chunk, "chunk");
    Objects.requireNonNull(role, "role");
    voters = List.copyOf(voters);
    learners = List.copyOf(learners);
    Objects.requireNonNull(volume, "volume");
    Objects.requireNonNull(io, "io");
    Objects.requireNonNull(snapshots, "snapshots");
  }

  public int newestSnapshot() {
    return snapshots.newest();
  }
}
