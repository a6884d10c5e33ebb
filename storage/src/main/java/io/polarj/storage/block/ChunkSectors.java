package io.polarj.storage.block;

import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.disk.Checksum;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.raft.InjectedBug;
import io.polarj.storage.raft.apply.ChunkStore.ReadCallback;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads the sectors of one chunk, each checked against its checksum when it comes from the disk,
 * and puts right what is damaged (S5). Where a method takes a snapshot, it means the sectors as
 * that shows them, or as they are now when it is 0.
 *
 * <p>A read returns the bytes as they were when it was asked for: sectors in memory are copied
 * then, and sectors from the disk must match the checksum they had then. One loop only.
 */
public final class ChunkSectors {
  private static final int SECTOR_BYTES = DiskGeometry.SECTOR_BYTES;
  private static final int SECTORS = DiskGeometry.SECTORS_PER_BLOCK;
  private static final int MOST_READ_ATTEMPTS = 4;
  private static final int ZERO_SECTOR_CRC = Checksum.of(new byte[SECTOR_BYTES], 0, SECTOR_BYTES);

  /** What became of an offer to {@link #repair}. */
  public enum Repair {
    /** Taken; it goes to the disk with the other applied sectors. */
    TAKEN,
    /** Not needed: the sector was written again, or never, and nothing of it is read from disk. */
    NOT_NEEDED,
    /** The bytes are not those that belong here. */
    OTHER_BYTES
  }

  private final ChunkBlocks.Shared disk;
  private final ChunkMap map;
  private final VersionMap versions;

  ChunkSectors(ChunkBlocks.Shared disk, ChunkMap map) {
    this.disk = disk;
    this.map = map;
    this.versions = map.versions();
  }

  // ---- reads

  /** Reads what was the content in that era; what is damaged is told, to be repaired. */
  void read(int era, long offset, int length, ReadCallback done) {
    attempt(era, offset, length, done, 1);
  }

  private void attempt(int era, long offset, int length, ReadCallback done, int number) {
    SectorReading reading = reading(era, offset, length);
    reading.start(() -> {
      if (reading.wrong() == 0) {
        done.completed(reading.target(), null);
      } else if (number < MOST_READ_ATTEMPTS && reading.error() == null) {
        // A write may have come between; then the sectors are in memory or have a new checksum.
        attempt(era, offset, length, done, number + 1);
      } else {
        map.tellDamage(reading);
        done.completed(
            null,
            new CorruptSectorException(
                "chunk %s: %d sectors of %d + %d cannot be read or fail their checksum"
                    .formatted(map.chunk(), reading.wrong(), offset, length),
                reading.error()));
      }
    });
  }

  /** As {@link #read}, once, and telling nobody of damage. */
  void readQuietly(int era, long offset, int length, ReadCallback done) {
    SectorReading reading = reading(era, offset, length);
    reading.start(() -> {
      boolean whole = reading.wrong() == 0;
      done.completed(
          whole ? reading.target() : null,
          whole ? null : new CorruptSectorException("chunk " + map.chunk(), reading.error()));
    });
  }

  private SectorReading reading(int era, long offset, int length) {
    SectorReading reading = new SectorReading(disk, length);
    for (int at = 0; at < length; at += SECTOR_BYTES) {
      int block = map.source(ChunkMap.logical(offset + at), era);
      if (block >= 0) {
        reading.add(block, ChunkMap.sector(offset + at), at);
      } // else zeros, as the array is
    }
    return reading;
  }

  // ---- scrubbing

  /**
   * Reads what of the block's versions stands on the disk and verifies it; damage is told as with
   * reads.
   */
  public void verify(int logicalBlock, IoCallback done) {
    verify(logicalBlock, versions.versions(logicalBlock).iterator(), done);
  }

  private void verify(int logicalBlock, Iterator<Integer> blocks, IoCallback done) {
    if (!blocks.hasNext()) {
      done.completed(null);
      return;
    }
    verify(logicalBlock, blocks.next(), () -> verify(logicalBlock, blocks, done), 1);
  }

  private void verify(int logicalBlock, int block, Runnable done, int number) {
    SectorReading reading = new SectorReading(disk, DiskGeometry.BLOCK_BYTES);
    if (versions.versions(logicalBlock).contains(block)) {
      reading.addAll(block, ChunkMap.ALL_SECTORS);
    }
    reading.start(() -> {
      if (reading.wrong() > 0 && number < MOST_READ_ATTEMPTS && reading.error() == null) {
        verify(logicalBlock, block, done, number + 1);
        return;
      }
      map.tellDamage(reading);
      done.run();
    });
  }

  /**
   * A checksum of the block's content, now and as every snapshot shows it, by the checksums of its
   * sectors; never written ones count as zeros. Reads nothing.
   */
  public int digest(int logicalBlock) {
    List<Integer> views = new ArrayList<>(versions.snapshots().live());
    views.add(VersionMap.PRESENT);
    ByteBuffer crcs = ByteBuffer.allocate(views.size() * SECTORS * Integer.BYTES);
    for (int view : views) {
      int block = map.source(logicalBlock, view);
      for (int sector = 0; sector < SECTORS; sector++) {
        boolean written = block >= 0 && disk.table().written(block, sector);
        crcs.putInt(written ? disk.table().crc(block, sector) : ZERO_SECTOR_CRC);
      }
    }
    return Checksum.of(crcs.array(), 0, crcs.capacity());
  }

  // ---- repair

  /** The sectors of the mask that are read from the disk: written, and not newer in memory. */
  public int onDisk(int logicalBlock, int snapshot, int sectors) {
    int block = versions.at(logicalBlock, VersionMap.era(snapshot));
    return block < 0 ? 0 : sectors & disk.table().writtenMask(block) & ~disk.dirty().mask(block);
  }

  /** The checksums of those sectors of the mask that {@link #onDisk} has, in their order. */
  public int[] checksums(int logicalBlock, int snapshot, int sectors) {
    int block = versions.at(logicalBlock, VersionMap.era(snapshot));
    int found = onDisk(logicalBlock, snapshot, sectors);
    return IntStream.range(0, SECTORS)
        .filter(sector -> (found >>> sector & 1) != 0)
        .map(sector -> disk.table().crc(block, sector))
        .toArray();
  }

  /**
   * Offers the bytes of one sector that another replica has. They are taken only if they have the
   * checksum that the block table has now, so no older or newer state can come in this way; the
   * table does not change.
   */
  public Repair repair(int logicalBlock, int snapshot, int sector, byte[] bytes) {
    if (onDisk(logicalBlock, snapshot, 1 << sector) == 0) {
      return Repair.NOT_NEEDED;
    }
    int block = versions.at(logicalBlock, VersionMap.era(snapshot));
    int crc = Checksum.of(bytes, 0, SECTOR_BYTES);
    if (crc != disk.table().crc(block, sector)) {
      if (!disk.planted().contains(InjectedBug.REPAIR_FROM_STALE_PEER)) {
        return Repair.OTHER_BYTES;
      }
      disk.table().put(block, sector, crc);
    }
    disk.dirty().put(block, sector, bytes, 0);
    return Repair.TAKEN;
  }
}
