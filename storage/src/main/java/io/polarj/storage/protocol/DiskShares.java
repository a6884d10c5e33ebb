package io.polarj.storage.protocol;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * How a ChunkServer divides its disk among the volumes. It is sent to the other ChunkServers and to
 * PolarCtrl, but only in a {@linkplain NodeHeartbeatReply#shared shared} pool.
 *
 * @param freeBlocks the blocks that all volumes together can allocate
 * @param headroomBlocks the blocks that the disk holds back for each volume, if it has that many
 * @param allowances by the ID of each volume on the disk, the blocks that it may allocate
 * @param heavyWriters if several volumes have lately written to the disk, those that wrote at least
 *     the average
 */
@NullMarked
public record DiskShares(
    int node,
    long freeBlocks,
    long headroomBlocks,
    Map<Long, Long> allowances,
    List<Long> heavyWriters)
    implements StorageMessage {
  public DiskShares {
    allowances = Collections.unmodifiableMap(new TreeMap<>(allowances));
    heavyWriters = List.copyOf(heavyWriters);
  }

  /** A volume that is new on the disk has no limit of its own until the next report. */
  public long allowance(long volume) {
    return allowances.getOrDefault(volume, freeBlocks);
  }

  /** The headroom of all volumes together. */
  public long heldBackBlocks() {
    return headroomBlocks * allowances.size();
  }
}
