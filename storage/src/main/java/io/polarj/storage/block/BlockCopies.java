package io.polarj.storage.block;

import io.polarj.storage.disk.DiskGeometry;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Copies sectors from one version of a block into a new version. The sectors are read first, and
 * the new version then appears with all of them at once, so that no checkpoint sees a partial copy.
 * For a damaged sector only the checksum is copied, and it is then repaired in both versions. Other
 * changes to the block wait for the copy. Confined to one event loop.
 */
final class BlockCopies {
  private static final int SECTOR_BYTES = DiskGeometry.SECTOR_BYTES;
  private static final int SECTORS = DiskGeometry.SECTORS_PER_BLOCK;

  private final ChunkBlocks.Shared disk;
  private final Consumer<SectorRead> damage;
  private final Consumer<Runnable> awaitSpace;
  private final TreeMap<Integer, List<Runnable>> running = new TreeMap<>();
  private boolean closed;

  /**
   * Creates the copier of one chunk.
   *
   * @param awaitSpace retries a step when the disk may have a free block
   */
  BlockCopies(ChunkBlocks.Shared disk, Consumer<SectorRead> damage, Consumer<Runnable> awaitSpace) {
    this.disk = disk;
    this.damage = damage;
    this.awaitSpace = awaitSpace;
  }

  boolean busy(int logical) {
    return running.containsKey(logical);
  }

  /** Runs the step when the block's current copy has finished. */
  void then(int logical, Runnable step) {
    running.get(logical).add(step);
  }

  void close() {
    closed = true;
    running.clear();
  }

  /**
   * Starts a copy.
   *
   * @param source a disk block that is not written during the copy
   * @param sectors the mask of sectors to copy, all of which hold data
   * @param target installs a new, empty version and returns its block, or -1 if the disk is full
   */
  void begin(int logical, int source, int sectors, IntSupplier target) {
    running.put(logical, new ArrayList<>());
    SectorRead reading = new SectorRead(disk, DiskGeometry.BLOCK_BYTES);
    reading.addAll(source, sectors);
    reading.start(() -> arrived(logical, source, sectors, reading, target));
  }

  private void arrived(
      int logical, int source, int sectors, SectorRead reading, IntSupplier target) {
    if (closed) {
      return;
    }
    int block = target.getAsInt();
    if (block < 0) {
      awaitSpace.accept(() -> arrived(logical, source, sectors, reading, target));
      return;
    }
    put(disk, source, block, sectors, reading);
    damage.accept(reading);
    running.remove(logical).forEach(Runnable::run);
  }

  /** Stores the sectors read from the source in the block. Damaged ones get only their checksum. */
  static void put(ChunkBlocks.Shared disk, int source, int block, int sectors, SectorRead reading) {
    int wrong = reading.wrongSectors();
    for (int sector = 0; sector < SECTORS; sector++) {
      if ((sectors >>> sector & 1) != 0) {
        disk.table().put(block, sector, disk.table().crc(source, sector));
        if ((wrong >>> sector & 1) == 0) {
          disk.dirty().put(block, sector, reading.target(), sector * SECTOR_BYTES);
        }
      }
    }
  }
}
