package io.polarj.storage.chunkserver;

import io.polarj.platform.net.Address;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.repair.ScrubSettings;
import io.polarj.storage.settings.RecordBuilder;
import io.polarj.storage.store.DiskOptions;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The settings of a ChunkServer.
 *
 * @param clusterId the cluster that the disk must belong to
 * @param node this node's number, which is positive and must match the disk's
 * @param address the address to listen on
 * @param failureDomain the host or rack; a chunk's replicas are placed in different ones
 * @param controllers PolarCtrl's addresses; may be empty
 * @param heartbeatMillis the interval between reports to PolarCtrl
 * @param bundleMicros how long Raft heartbeats and their replies wait to be batched
 * @param quiesceMillis the time without reads and writes after which a group stops its heartbeats;
 *     0 for never
 * @param reserveBlocks free blocks reserved for entries that other leaders commit; below it, writes
 *     that need new blocks are refused with NO_SPACE
 * @param maxDirtyBytes the size of dirty sectors above which writes wait
 * @param copyBytesPerSecond the combined rate limit of outgoing full copies; 0 for none
 */
public record ChunkServerConfig(
    long clusterId,
    int node,
    Address address,
    String failureDomain,
    List<Address> controllers,
    int heartbeatMillis,
    int bundleMicros,
    int quiesceMillis,
    int reserveBlocks,
    long maxDirtyBytes,
    long copyBytesPerSecond,
    RaftSettings raft,
    DiskOptions disk,
    ScrubSettings scrub) {
  public ChunkServerConfig {
    require(node > 0, "node number " + node + " is not positive");
    Objects.requireNonNull(address, "address");
    Objects.requireNonNull(failureDomain, "failureDomain");
    Objects.requireNonNull(scrub, "scrub");
    require(!failureDomain.isBlank(), "failure domain is blank; name the host or rack");
    controllers = List.copyOf(controllers);
    require(
        heartbeatMillis >= 10 && heartbeatMillis <= 60_000,
        "heartbeat of " + heartbeatMillis + " ms is not in 10..60000");
    require(
        bundleMicros >= 0 && bundleMicros <= 100_000,
        "bundle delay of " + bundleMicros + " us is not in 0..100000");
    require(
        bundleMicros / 1000 < raft.heartbeatMillis(),
        "bundle delay is longer than the groups' heartbeat");
    require(quiesceMillis >= 0, "quiescence after " + quiesceMillis + " ms");
    require(reserveBlocks >= 0, "reserve of " + reserveBlocks + " blocks");
    require(
        maxDirtyBytes >= 1 << 20, "the dirty limit of " + maxDirtyBytes + " bytes is below 1 MiB");
    require(
        copyBytesPerSecond == 0 || copyBytesPerSecond >= 1 << 20,
        "a copy rate of "
            + copyBytesPerSecond
            + " bytes per second is neither 0 nor at least 1 MiB");
    require(
        disk.writeBackBytes() < maxDirtyBytes,
        "the write-back threshold is not below the limit of dirty bytes");
  }

  /** The default settings for a node. */
  public static ChunkServerConfig of(
      long clusterId, int node, Address address, String failureDomain, List<Address> controllers) {
    Builder builder = new Builder();
    builder.clusterId = clusterId;
    builder.node = node;
    builder.address = address;
    builder.failureDomain = failureDomain;
    builder.controllers = controllers;
    return RecordBuilder.finish(ChunkServerConfig.class, builder);
  }

  /** Returns a modified copy: {@code with(builder -> builder.heartbeatMillis = ...)}. */
  public ChunkServerConfig with(Consumer<Builder> change) {
    return RecordBuilder.change(this, new Builder(), change);
  }

  /** The components, initialized to their defaults. */
  public static final class Builder {
    public long clusterId;
    public int node;
    public Address address;
    public String failureDomain;
    public List<Address> controllers;
    public int heartbeatMillis = 500;
    public int bundleMicros = 2_000;
    public int quiesceMillis;
    public int reserveBlocks = 32;
    public long maxDirtyBytes = 64L << 20;
    public long copyBytesPerSecond;
    public RaftSettings raft = RaftSettings.DEFAULT;
    public DiskOptions disk = DiskOptions.DEFAULT;
    public ScrubSettings scrub = ScrubSettings.DEFAULT;
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException("chunk server settings: " + message);
    }
  }
}
