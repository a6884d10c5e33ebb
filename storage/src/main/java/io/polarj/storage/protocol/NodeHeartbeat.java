package io.polarj.storage.protocol;

import io.polarj.platform.net.Address;
import java.util.List;
import java.util.Objects;

/**
 * A ChunkServer's periodic heartbeat to PolarCtrl. Each one reports at most {@link
 * StorageLimits#MAX_REPORTS} chunks, so a node with more rotates through them.
 *
 * @param incarnation differs between starts of the same node
 * @param beat counts from 1 within an incarnation
 * @param failureDomain the node's location as a path that ends with its host, such as {@code
 *     rack-7/host-12}
 * @param chunkCount the total number of chunks on the node
 * @param maxChunks the maximum number of chunks on its disk, regardless of their size
 */
public record NodeHeartbeat(
    long clusterId,
    int node,
    long incarnation,
    long beat,
    Address address,
    String failureDomain,
    DiskState disk,
    String diskMessage,
    long totalBlocks,
    long freeBlocks,
    int chunkCount,
    int maxChunks,
    List<ChunkReport> reports,
    NodeMetrics metrics)
    implements StorageMessage {

  public NodeHeartbeat {
    Objects.requireNonNull(metrics, "metrics");
    Objects.requireNonNull(address, "address");
    Objects.requireNonNull(failureDomain, "failureDomain");
    Objects.requireNonNull(disk, "disk");
    Objects.requireNonNull(diskMessage, "diskMessage");
    reports = List.copyOf(reports);
  }
}
