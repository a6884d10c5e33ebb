package io.polarj.engine.api;

import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The state of one LSM tree. Immutable.
 *
 * @param owner the name of the table, which for a partition is that of the partitioned table
 * @param table the table, or the hidden table of a partition
 * @param levels L0, L1 and L2
 * @param coldBytes the part of L2 that is in the cold store
 * @param retiredBytes replaced extents that snapshots on other nodes keep from being freed
 * @param compactionDebtBytes what must move down a level before no compaction is due
 * @param flushedBytes the extents that flushes and index builds have written
 * @param compactedBytes the extents that compactions have written
 * @param reusedExtents the extents that compactions have moved down without rewriting them
 */
public record LsmIndexStatus(
    ObjectName owner,
    TableDef table,
    IndexDef index,
    long memtableBytes,
    List<Level> levels,
    long coldBytes,
    long retiredBytes,
    long compactionDebtBytes,
    long flushedBytes,
    long compactedBytes,
    long reusedExtents) {

  /**
   * The extents of one level.
   *
   * @param bytes as stored
   * @param rawBytes the keys and values before compression
   * @param records includes the tombstones
   */
  public record Level(int extents, long bytes, long rawBytes, long records, long tombstones) {}

  public LsmIndexStatus {
    levels = List.copyOf(levels);
  }

  /** The sum over the levels. */
  public long total(ToLongFunction<Level> measure) {
    return levels.stream().mapToLong(measure).sum();
  }
}
