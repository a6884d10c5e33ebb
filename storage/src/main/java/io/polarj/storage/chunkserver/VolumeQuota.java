package io.polarj.storage.chunkserver;

import io.polarj.storage.chunkserver.BlockQuota.Answer;
import io.polarj.storage.chunkserver.DiskSharing.PeerReport;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.store.Disk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a write fits its volume's share of the disks. The share of every voter counts, or
 * a volume could fill a different minority with each chunk. A disk that is full for all volumes is
 * left to {@link BlockQuota}.
 *
 * <p>The peers' reports lag, and other leaders write to the same volume. This node therefore admits
 * only a part of a reported allowance until the next report. Confined to one event loop.
 */
@NullMarked
final class VolumeQuota {
  private record Share(long volume, int node) {}

  private final Disk disk;
  private final DiskSharing sharing;

  /** The blocks that this node has admitted since the share ran out. Never iterated. */
  private final Map<Share, Integer> overdrafts = new HashMap<>();

  VolumeQuota(Disk disk, DiskSharing sharing) {
    this.disk = disk;
    this.sharing = sharing;
  }

  /**
   * Counts the blocks if the answer is FREE. Small writes may exceed the share by as much as they
   * may take from a full disk, so that the volume can still journal a deletion.
   */
  Answer admit(Group group, int blocks, int length) {
    if (!sharing.enabled()) {
      return Answer.FREE;
    }
    long volume = group.chunk().volume();
    List<PeerReport> others =
        group.replica().members().voters().stream()
            .flatMap(member -> Stream.ofNullable(sharing.reportOf(member.node())))
            .filter(report -> report.shares().freeBlocks() >= blocks)
            .toList();
    List<Share> usedUp = new ArrayList<>();
    if (sharing.allowance(volume) < blocks && sharing.freeBlocks() >= blocks) {
      usedUp.add(new Share(volume, sharing.node()));
    }
    others.stream()
        .filter(report -> report.shares().allowance(volume) < blocks)
        .forEach(report -> usedUp.add(new Share(volume, report.shares().node())));
    if (!usedUp.isEmpty()) {
      return length <= StorageLimits.MAX_EMERGENCY_WRITE_BYTES
          ? overdraw(usedUp, blocks)
          : Answer.FULL;
    }
    for (PeerReport report : others) {
      int before = report.admitted().getOrDefault(volume, 0);
      if (before > 0 && before + blocks > report.shares().allowance(volume) / BlockQuota.SHARES) {
        return Answer.LATER;
      }
    }
    others.forEach(report -> report.admitted().merge(volume, blocks, Integer::sum));
    overdrafts.remove(new Share(volume, sharing.node()));
    others.forEach(report -> overdrafts.remove(new Share(volume, report.shares().node())));
    return Answer.FREE;
  }

  private Answer overdraw(List<Share> shares, int blocks) {
    int limit = disk.emergencyBlocks() / BlockQuota.SHARES;
    if (shares.stream().anyMatch(share -> overdrafts.getOrDefault(share, 0) + blocks > limit)) {
      return Answer.FULL;
    }
    shares.forEach(share -> overdrafts.merge(share, blocks, Integer::sum));
    return Answer.FREE;
  }

  /** An instance has the name of its volume. The text reaches its SQL clients. */
  static String refusal(Group group) {
    return "'%s' has used up its share of the disks, and the rest is kept for other instances; delete its tables, snapshots or clones, or grow the disks"
        .formatted(group.stored().info().volume().name());
  }
}
