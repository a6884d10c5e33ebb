package io.polarj.pfs.volume.format;

import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.platform.Hashes;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The journal's checkpoint record. All batches below {@code firstBatch} are in the metadata slots,
 * so replay begins there. It is written to two slots alternately, so a torn write leaves the older
 * one. The layout is {u64 magic, u64 volume ID, u64 version, u64 first batch, u64 its ring position
 * in sectors, u64 the writer's fencing epoch, u32 high-water mark, u32 crc32c, u32 used objects,
 * u32 crc32c of all before, u32 quarantine drained, u32 crc32c of all before}, and a copy of object
 * 0 at offset 256. If the volume has an index, offset 512 has {u32 end of the used blocks, u32
 * sectors, u32 count, areas of {u32 first block, u32 blocks}, u32 crc32c of all before}.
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
 * @param blocksEnd with an index, the blocks from there on are free, unless a later batch uses them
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
    MetadataObject volumeSize,
    SlotIndex index,
    int blocksEnd) {
  private static final long MAGIC = 0x31304B4E4153464CL;

  /** Any slot may be in use. */
  public static final int ALL_OBJECTS = 0;

  private static final int VOLUME_SIZE_AT = 256;
  private static final int INDEX_AT = 512;

  /** Without an index. */
  public Anchor(
      long volumeId,
      long version,
      long firstBatch,
      long firstSector,
      long epoch,
      int highWaterMark,
      int usedObjects,
      boolean drained,
      MetadataObject volumeSize) {
    this(
        volumeId,
        version,
        firstBatch,
        firstSector,
        epoch,
        highWaterMark,
        usedObjects,
        drained,
        volumeSize,
        SlotIndex.NONE,
        0);
  }

  public byte[] encode() {
    MessageWriter out = new MessageWriter(VolumeLayout.SECTOR);
    out.putLong(MAGIC).putLong(volumeId).putLong(version).putLong(firstBatch);
    out.putLong(firstSector).putLong(epoch).putInt(highWaterMark);
    out.putInt(Hashes.crc32c(out.array(), 0, out.length()));
    out.putInt(usedObjects);
    out.putInt(Hashes.crc32c(out.array(), 0, out.length()));
    out.putInt(drained ? 1 : 0);
    out.putInt(Hashes.crc32c(out.array(), 0, out.length()));
    out.putRaw(new byte[VOLUME_SIZE_AT], 0, VOLUME_SIZE_AT - out.length());
    out.putRaw(volumeSize.encode(), 0, MetadataObject.BYTES);
    if (!index.areas().isEmpty()) {
      out.putInt(blocksEnd).putInt(index.sectors()).putInt(index.areas().size());
      index.areas().forEach(area -> out.putInt(area.firstBlock()).putInt(area.blocks()));
      out.putInt(Hashes.crc32c(out.array(), 0, out.length()));
    }
    return Arrays.copyOf(out.toByteArray(), VolumeLayout.SECTOR);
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
    return extended ? anchor.with(usedObjects, drained, slot) : anchor;
  }

  private Anchor with(int knownObjects, boolean knownDrained, byte[] slot) {
    MessageReader in = new MessageReader(Arrays.copyOfRange(slot, INDEX_AT, slot.length));
    int end = in.getInt();
    int sectors = in.getInt();
    int[] words = new int[2 * Math.clamp(in.getInt(), 0, SlotIndex.MAX_AREAS)];
    Arrays.setAll(words, _ -> in.getInt());
    boolean indexed =
        words.length > 0 && in.getInt() == Hashes.crc32c(slot, 0, INDEX_AT + in.position() - 4);
    List<SlotArea> areas = new ArrayList<>();
    for (int i = 0; indexed && i < words.length; i += 2) {
      areas.add(new SlotArea(words[i], words[i + 1]));
    }
    return new Anchor(
        volumeId,
        version,
        firstBatch,
        firstSector,
        epoch,
        highWaterMark,
        knownObjects,
        knownDrained,
        volumeSize,
        indexed ? new SlotIndex(areas, sectors) : SlotIndex.NONE,
        indexed ? end : 0);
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
