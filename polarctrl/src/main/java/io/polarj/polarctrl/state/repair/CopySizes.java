package io.polarj.polarctrl.state.repair;

import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.StorageLimits;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates the space that a new replica needs. A copy of a clone shares no block with its parent,
 * so copying many small clones could fill a disk for all instances.
 */
@NullMarked
record CopySizes(ControlParts parts) {
  /**
   * Whether the pool has further instances, and a replica of the chunk reads its parent's blocks.
   */
  boolean expands(ChunkId chunk) {
    return !parts.shares().isEmpty()
        && reports(chunk).anyMatch(report -> report.snapshots().origin().present());
  }

  /** Counts all blocks of the ancestors, up to the chunk's size. 0 if no leader is known. */
  long bytes(ChunkId chunk) {
    ReportTable.Leader leader = parts.reports().leader(chunk);
    if (leader == null) {
      return 0;
    }
    return parts.shares().isEmpty() ? ownBytes(leader.report()) : withAncestors(leader.report());
  }

  private long withAncestors(ChunkReport report) {
    CreateChunk.Origin origin = report.snapshots().origin();
    long inherited =
        origin.present()
            ? reports(origin.chunk())
                .max(Comparator.comparingLong(ChunkReport::appliedIndex))
                .map(this::withAncestors)
                .orElse(report.chunkBytes())
            : 0;
    return ownBytes(report) + Math.min(inherited, report.chunkBytes());
  }

  private static long ownBytes(ChunkReport report) {
    return report.allocatedBlocks() * StorageLimits.BLOCK_BYTES;
  }

  private Stream<ChunkReport> reports(ChunkId chunk) {
    return parts.reports().replicas(chunk).values().stream().map(ReportTable.Replica::report);
  }
}
