package io.polarj.pfs.volume.format;

import io.polarj.platform.Hashes;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.Arrays;

/**
 * The journal's checkpoint record. All batches below {@code firstBatch} are in the metadata slots,
 * so replay begins there. It is written to two slots alternately, so a torn write leaves the older
 * one. The layout is {u64 magic, u64 volume ID, u64 version, u64 first batch, u64 its ring position
 * in sectors, u64 the writer's fencing epoch, u32 high-water mark, u32 crc32c, u32 used objects,
 * u32 crc32c of all before, u32 quarantine drained, u32 crc32c of all before}, and a copy of object
 * 0 at offset 256.
 *
 * @param version an upper bound on the generations of all earlier inodes, so that none is reused;
 *     it rises by odd numbers, so that the slots alternate
 * @param highWaterMark the high-water mark: no block from there on was ever allocated, so all read
 *     as zeros
 * @param usedObjects the slots from there on are empty, and need not be read at mount
 * @param drained whether a mount ended with this anchor after all free blocks had left quarantine
 *     and had been discarded. It holds only if no batch follows and no other epoch was granted.
 *     Older versions write zeros here
 * @param volumeSize object 0, which fsck needs to find the added slot areas
 */
public record Anchor(
    long volumeId,
    long version,
    long firstBatch,
    long firstSector,
    long epoch,
    int highWaterMark,
    int usedObjects,
    boolean drained,
    MetadataObject volumeSize) {
  private static final long MAGIC = 0x31304B4E4153464CL;

  /** Any slot may be in use. */
  public static final int ALL_OBJECTS = 0;

  private static final int VOLUME_SIZE_AT = 256;

  public byte[] encode() {
    MessageWriter out = new MessageWriter(VolumeLayout.SECTOR);
    out.putLong(MAGIC).putLong(volumeId).putLong(version).putLong(firstBatch);
    out.putLong(firstSector).putLong(epoch).putInt(highWaterMark);
    out.putInt(Hashes.crc32c(out.array(), 0, out.length()));
    out.putInt(usedObjects);
    out.putInt(Hashes.crc32c(out.array(), 0, out.length()));
    out.putInt(drained ? 1 : 0);
    out.putInt(Hashes.crc32c(out.array(), 0, out.length()));
    byte[] slot = Arrays.copyOf(out.toByteArray(), VolumeLayout.SECTOR);
    System.arraycopy(volumeSize.encode(), 0, slot, VOLUME_SIZE_AT, MetadataObject.BYTES);
    return slot;
  }

  /** Returns null if the slot holds no valid anchor of that volume. */
  public static Anchor decode(byte[] slot, long volumeId) {
    MessageReader in = new MessageReader(slot);
    if (in.getLong() != MAGIC) {
      return null;
    }
    Anchor anchor =
        new Anchor(
            in.getLong(),
            in.getLong(),
            in.getLong(),
            in.getLong(),
            in.getLong(),
            in.getInt(),
            ALL_OBJECTS,
            false,
            volumeSize(slot));
    boolean intact = in.getInt() == Hashes.crc32c(slot, 0, in.position() - 4);
    int usedObjects = in.getInt();
    boolean extended =
        in.getInt() == Hashes.crc32c(slot, 0, in.position() - 4); // absent in older versions
    boolean drained = in.getInt() == 1;
    drained &= in.getInt() == Hashes.crc32c(slot, 0, in.position() - 4);
    if (!intact || anchor.volumeId != volumeId) {
      return null;
    }
    return extended ? anchor.with(usedObjects, drained) : anchor;
  }

  private Anchor with(int knownObjects, boolean knownDrained) {
    return new Anchor(
        volumeId,
        version,
        firstBatch,
        firstSector,
        epoch,
        highWaterMark,
        knownObjects,
        knownDrained,
        volumeSize);
  }

  private static MetadataObject volumeSize(byte[] slot) {
    try {
      return MetadataObject.decode(slot, VOLUME_SIZE_AT);
    } catch (MalformedMessageException damaged) {
      return MetadataObject.FREE; // only a copy; the object itself is authoritative
    }
  }

  /** The version of the next anchor, given the generation of the newest inode. */
  public long nextVersion(long generation) {
    return version + (Math.max(1, generation - version) | 1);
  }

  /** The slot that this version goes to. */
  public long slotOffset() {
    return VolumeLayout.ANCHOR + (version & 1) * VolumeLayout.SECTOR;
  }
}
