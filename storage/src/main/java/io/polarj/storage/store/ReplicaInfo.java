package io.polarj.storage.store;

import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.protocol.VolumeLabel;
import java.util.List;
import java.util.Objects;

/**
 * A replica's metadata. It is fixed at creation, except that a clone can be detached and snapshots
 * can be named.
 *
 * @param number identifies the replica on its disk, from 1. Never reused, so that the records of a
 *     deleted replica cannot be mistaken for those of its successor
 * @param volume stored for PolarCtrl, in case it loses its database
 * @param generation PolarCtrl's number for this replica; 0 for a volume's original replicas
 * @param origin the number of the local replica that this is a clone of, or 0
 * @param originSnapshot the snapshot of the origin that was cloned
 * @param names the names of its snapshots, ascending; also stored only for PolarCtrl
 */
public record ReplicaInfo(
    long number,
    ChunkId chunk,
    long chunkBytes,
    long epoch,
    List<GroupMember> members,
    VolumeLabel volume,
    long generation,
    long origin,
    int originSnapshot,
    List<SnapshotName> names) {

  /** The metadata of a clone after it has been detached. */
  ReplicaInfo detached() {
    return new ReplicaInfo(
        number, chunk, chunkBytes, epoch, members, volume, generation, 0, 0, names);
  }

  ReplicaInfo named(List<SnapshotName> others) {
    return new ReplicaInfo(
        number,
        chunk,
        chunkBytes,
        epoch,
        members,
        volume,
        generation,
        origin,
        originSnapshot,
        others);
  }

  /** The size of the names on disk. */
  public int nameBytes() {
    return names.stream().mapToInt(SnapshotName::bytes).sum();
  }

  public ReplicaInfo {
    Objects.requireNonNull(chunk, "chunk");
    Objects.requireNonNull(volume, "volume");
    members = List.copyOf(members);
    names = List.copyOf(names);
    if (chunkBytes <= 0
        || chunkBytes > StorageLimits.MAX_CHUNK_BYTES
        || chunkBytes % DiskGeometry.BLOCK_BYTES != 0) {
      throw new IllegalArgumentException(
          "chunk size " + chunkBytes + " is not a multiple of 64 KiB up to 1 TiB");
    }
    if (origin < 0 || (origin >= number && origin != 0) || originSnapshot < 0) {
      throw new IllegalArgumentException(
          "replica " + number + " is a clone of " + origin + " at " + originSnapshot);
    }
    if (members.size() > StorageLimits.MAX_MEMBERS) {
      throw new IllegalArgumentException(members.size() + " members");
    }
    if (names.size() > StorageLimits.MAX_SNAPSHOTS) {
      throw new IllegalArgumentException(names.size() + " snapshot names");
    }
  }
}
