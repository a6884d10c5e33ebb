package io.polarj.engine.lsm.level;

/**
 * What a tree's maintenance has done since the tree was created.
 *
 * @param flushedBytes the extents written by flushes and index builds
 * @param compactedBytes the extents written by compactions
 * @param reusedExtents the extents that compactions moved to the next level without rewriting them
 */
public record WriteTotals(long flushedBytes, long compactedBytes, long reusedExtents) {
  public static final WriteTotals NONE = new WriteTotals(0, 0, 0);
}
