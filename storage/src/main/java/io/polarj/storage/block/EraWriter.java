package io.polarj.storage.block;

import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.disk.Checksum;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.SectorPatch;
import io.polarj.storage.raft.apply.Era;

/**
 * Writes and discards ranges of one chunk in a given era.
 *
 * <p>Data in a snapshot is immutable: the first change to a block in a later era creates a new
 * version. If that needs sectors of the previous version, the change waits for {@link BlockCopies}.
 * If the disk has no free block, it waits in {@link SpaceWaiters}. Callbacks run later, never
 * inside the call. Confined to one event loop.
 */
final class EraWriter {
  private static final int SECTOR_BYTES = DiskGeometry.SECTOR_BYTES;

  private final ChunkBlocks.Shared disk;
  private final ChunkMap map;
  private final VersionMap versions;
  private final BlockCopies copies;

  EraWriter(ChunkBlocks.Shared disk, ChunkMap map) {
    this.disk = disk;
    this.map = map;
    this.versions = map.versions();
    this.copies = map.copies();
  }

  void write(SectorPatch.Run run, Era era, IoCallback done) {
    writeFrom(0, run, era, later(done));
  }

  /** Continues a write at position {@code from} of the run. */
  private void writeFrom(int from, SectorPatch.Run run, Era era, IoCallback done) {
    long offset = run.offset();
    for (int at = from; at < run.length(); ) {
      int logical = ChunkMap.logical(offset + at);
      int resume = at;
      int end = (int) Math.min(run.length(), (logical + 1L) * DiskGeometry.BLOCK_BYTES - offset);
      int rest = ChunkMap.ALL_SECTORS & ~mask(offset + at, end - at);
      if (!prepare(logical, era, rest, () -> writeFrom(resume, run, era, done))) {
        return;
      }
      int block = versions.at(logical, era.number());
      for (; at < end; at += SECTOR_BYTES) {
        if (block >= 0) {
          int sector = ChunkMap.sector(offset + at);
          disk.table().put(block, sector, Checksum.of(run.source(), run.from() + at, SECTOR_BYTES));
          disk.dirty().put(block, sector, run.source(), run.from() + at);
        }
      }
    }
    done.completed(null);
  }

  /**
   * Ensures that the block has a writable version for the era. Returns false if that must wait for
   * a sector copy or a free block, and calls {@code again} later. Creates no version for an era
   * that is no longer visible.
   */
  private boolean prepare(int logical, Era era, int carry, Runnable again) {
    if (copies.busy(logical)) {
      copies.then(logical, again);
      return false;
    }
    int block = versions.at(logical, era.number());
    int source = block;
    if (block < 0) {
      if (versions.overtaken(logical, era.number())) {
        return true;
      }
      source = map.hidden(logical);
    } else if (!versions.splits(block, era)) {
      return true;
    }
    int carried = source < 0 ? 0 : carry & disk.table().writtenMask(source);
    if (carried != 0) {
      copies.begin(logical, source, carried, () -> map.place(block, logical, era.number()));
      copies.then(logical, again);
      return false;
    }
    if (map.place(block, logical, era.number()) < 0) {
      map.awaitSpace(again);
      return false;
    }
    return true;
  }

  /** Discards a range. Whole blocks are freed by the next checkpoint. */
  void discard(long offset, long length, Era era, IoCallback done) {
    discardFrom(offset, offset + length, era, later(done));
  }

  private void discardFrom(long from, long end, Era era, IoCallback done) {
    for (long at = from; at < end; ) {
      int logical = ChunkMap.logical(at);
      long resume = at;
      long next = Math.min(end, (logical + 1L) * DiskGeometry.BLOCK_BYTES);
      int sectors = mask(at, (int) (next - at));
      if (!discardBlock(logical, sectors, era, () -> discardFrom(resume, end, era, done))) {
        return;
      }
      at = (long) map.nextMapped(logical + 1) * DiskGeometry.BLOCK_BYTES;
    }
    done.completed(null);
  }

  /** Returns true if the discard is done. Otherwise calls {@code again} later. */
  private boolean discardBlock(int logical, int sectors, Era era, Runnable again) {
    if (copies.busy(logical)) {
      copies.then(logical, again);
      return false;
    }
    int block = versions.at(logical, era.number());
    boolean hides = map.hidden(logical) >= 0;
    if (block < 0 && (!hides || versions.overtaken(logical, era.number()))) {
      return true;
    }
    int source = block < 0 ? map.hidden(logical) : block;
    int rest = disk.table().writtenMask(source) & ~sectors;
    if (block >= 0 && rest == 0 && !hides && versions.splits(block, era)) {
      versions.end(block, era.number());
      return true;
    }
    if (!prepare(logical, era, rest, again)) {
      return false;
    }
    int own = versions.at(logical, era.number());
    disk.dirty().forget(own, sectors);
    if (rest != 0 || hides) {
      disk.table().forget(own, sectors);
      if (disk.table().writtenMask(own) == 0) {
        disk.table().keepHollow(own);
      }
    } else {
      versions.remove(own);
      map.retire(own);
    }
    return true;
  }

  /** Replaces the block's content in the era with the sectors read from another version. */
  void put(int logical, int shown, int sectors, SectorRead reading, Era era, IoCallback done) {
    if (!prepare(logical, era, 0, () -> put(logical, shown, sectors, reading, era, done))) {
      return;
    }
    int block = versions.at(logical, era.number());
    if (block >= 0) {
      disk.dirty().forget(block, ChunkMap.ALL_SECTORS);
      disk.table().forget(block, ChunkMap.ALL_SECTORS);
      BlockCopies.put(disk, shown, block, sectors, reading);
      map.reportDamage(reading);
    }
    later(done).completed(null);
  }

  private IoCallback later(IoCallback done) {
    return error -> disk.loop().execute(() -> done.completed(error));
  }

  private static int mask(long offset, int length) {
    return ((1 << (length / SECTOR_BYTES)) - 1) << ChunkMap.sector(offset);
  }
}
