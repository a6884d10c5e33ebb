package io.polarj.storage.chunkserver;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.net.Link;
import io.polarj.storage.block.BlockUse;
import io.polarj.storage.protocol.DiskShares;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.store.Disk;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Knows how this disk and those of the peers are shared among volumes, and reports this disk's
 * state. It does nothing until PolarCtrl says that the pool has further instances, and then needs
 * PolarCtrl no more. {@link VolumeQuota} and {@link Backlog} act on it. Confined to one event loop.
 */
@NullMarked
final class DiskSharing {
  private static final int REPORT_LIFETIME_HEARTBEATS = 4;

  /**
   * The peers get a report when the allocations since the last reach this part of the common
   * blocks.
   */
  private static final int REPORT_FRACTION = 16;

  /** A peer's report, and by volume the blocks that this node has let it allocate since. */
  record PeerReport(DiskShares shares, long heardNanos, Map<Long, Integer> admitted) {}

  private final ChunkServerConfig config;
  private final Clock clock;
  private final Disk disk;
  private final Peers peers;
  private final HeadroomLedger ledger = new HeadroomLedger();
  private final RecentWriters writers;
  private final Map<Integer, PeerReport> reports = new TreeMap<>();
  private boolean enabled;
  private long unreportedBlocks;

  /**
   * Other files on the host shrink a sparse disk, which must not turn headroom into common blocks.
   */
  private long peakBlocks;

  private List<Long> heavyWriters = List.of();

  DiskSharing(ChunkServerConfig config, Clock clock, Disk disk, Peers peers) {
    this.config = config;
    this.clock = clock;
    this.disk = disk;
    this.peers = peers;
    this.writers = new RecentWriters(clock.nanoTime());
  }

  void enable(boolean shared) {
    if (shared == enabled) {
      return;
    }
    enabled = shared;
    peakBlocks = 0;
    disk.contended(false);
    ledger.volumes(shared ? disk.volumes() : Set.of());
    disk.onVolumeUse(shared ? this::used : BlockUse.IGNORED);
  }

  int node() {
    return config.node();
  }

  boolean enabled() {
    return enabled;
  }

  private void used(long volume, int blocks) {
    ledger.record(volume, blocks);
    unreportedBlocks += Math.abs(blocks);
  }

  /** The blocks that all volumes together can allocate here. */
  long freeBlocks() {
    return Math.max(0, disk.freeShareBlocks() + disk.heldBlocks() - config.reserveBlocks());
  }

  private void balance() {
    peakBlocks = Math.max(peakBlocks, disk.usedBlocks() + disk.freeShareBlocks());
    ledger.balance(peakBlocks, freeBlocks());
  }

  /** The free space that the host's file system must have for the headroom of all volumes. */
  long hostBytes() {
    if (!enabled || !disk.sparse()) {
      return 0;
    }
    balance();
    return (ledger.heldBack() + config.reserveBlocks()) * StorageLimits.BLOCK_BYTES;
  }

  /** The blocks that the volume may allocate here. */
  long allowance(long volume) {
    if (!enabled) {
      return disk.freeBlocks();
    }
    balance();
    return ledger.allowance(volume);
  }

  /** Whether a block can be allocated without using any volume's headroom. */
  boolean hasCommonBlocks() {
    if (!enabled) {
      return true;
    }
    balance();
    return ledger.common() > 0;
  }

  /** Records bytes that enter this disk's log. With 0, it records only that the volume waits. */
  void writes(long volume, int bytes) {
    if (enabled) {
      writers.record(volume, bytes);
    }
  }

  /** Whether several volumes write to any disk of the group. */
  boolean contended(Group group) {
    return enabled && onAnyDisk(group, heavy -> !heavy.isEmpty());
  }

  /**
   * Whether the group's volume is a {@linkplain RecentWriters#heavy heavy} writer of any of its
   * disks.
   */
  boolean heavy(Group group) {
    return onAnyDisk(group, heavy -> heavy.contains(group.chunk().volume()));
  }

  private boolean onAnyDisk(Group group, Predicate<List<Long>> test) {
    for (GroupMember member : group.replica().members().voters()) {
      PeerReport report = reports.get(member.node());
      if (test.test(report == null ? heavyWriters : report.shares.heavyWriters())) {
        return true;
      }
    }
    return false;
  }

  void heard(DiskShares shares) {
    reports.put(shares.node(), new PeerReport(shares, clock.nanoTime(), new TreeMap<>()));
  }

  /** Null for this node, and for one that has not reported lately. */
  @Nullable PeerReport reportOf(int node) {
    return reports.get(node);
  }

  /** Cheap; call it often. */
  void tick() {
    if (!enabled) {
      return;
    }
    long now = clock.nanoTime();
    long lifetimeNanos = REPORT_LIFETIME_HEARTBEATS * 1_000_000L * config.heartbeatMillis();
    reports.values().removeIf(report -> now - report.heardNanos > lifetimeNanos);
    writers.tick(now);
    List<Long> reported = heavyWriters;
    heavyWriters = writers.heavy();
    disk.contended(!heavyWriters.isEmpty());
    if (unreportedBlocks > ledger.common() / REPORT_FRACTION || !heavyWriters.equals(reported)) {
      announce(List.of());
    }
  }

  /** Sends this disk's shares to the peers, and on these links. */
  void announce(List<Link> controllers) {
    if (!enabled || disk.failure() != null) {
      return;
    }
    Set<Long> volumes = disk.volumes();
    ledger.volumes(volumes);
    balance();
    Map<Long, Long> allowances = new TreeMap<>();
    volumes.forEach(volume -> allowances.put(volume, ledger.allowance(volume)));
    unreportedBlocks = 0;

    DiskShares shares =
        new DiskShares(config.node(), freeBlocks(), ledger.headroom(), allowances, heavyWriters);
    peers.nodes().forEach(node -> peers.post(node, shares));
    controllers.forEach(link -> link.send(shares));
  }
}
