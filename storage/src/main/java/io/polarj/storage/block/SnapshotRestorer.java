package io.polarj.storage.block;

import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.raft.apply.Era;
import java.io.IOException;

/**
 * Restores a chunk from a snapshot, one differing block at a time. Nothing else changes the chunk
 * meanwhile.
 *
 * <p>A restore begins a new era, and gives each restored block a version in it. When the log is
 * replayed after a crash, earlier entries therefore leave those versions alone. A block that has
 * its new version is skipped, because the snapshot's data may be gone by then. Confined to one
 * event loop.
 */
final class SnapshotRestorer {
  /** Copying pauses while the dirty sectors exceed this size. */
  private static final long MAX_DIRTY_BYTES = 8L << 20;

  private static final long PAUSE_NANOS = 2_000_000L;

  private final ChunkBlocks.Shared disk;
  private final ChunkMap map;
  private final EraWriter writer;
  private final int snapshot;
  private final Era era;
  private final IoCallback done;

  SnapshotRestorer(
      ChunkBlocks.Shared disk,
      ChunkMap map,
      EraWriter writer,
      int snapshot,
      Era era,
      IoCallback done) {
    this.disk = disk;
    this.map = map;
    this.writer = writer;
    this.snapshot = snapshot;
    this.era =
        new Era(era.number(), era.number() - 1); // never overwrite an earlier version in place
    this.done = done;
  }

  /** Continues from the given block. */
  void step(int from) {
    if (map.isDeleted()) {
      return;
    }
    int count = map.versions().blockCount();
    int logical = from;
    while (logical < count
        && (map.born(logical, era.number())
            || map.source(logical, snapshot) == map.source(logical, era.number()))) {
      logical = map.nextMapped(logical + 1);
    }
    if (logical == count) {
      map.sweep(); // frees the versions that the restore has replaced
      disk.loop().execute(() -> done.completed(null));
    } else if (disk.dirty().bytes() > MAX_DIRTY_BYTES) {
      int again = logical;
      disk.dirty().hurry();
      disk.loop().schedule(PAUSE_NANOS, () -> step(again));
    } else {
      restoreBlock(logical);
    }
  }

  private void restoreBlock(int logical) {
    int shown = map.source(logical, snapshot);
    int sectors = shown < 0 ? 0 : disk.table().writtenMask(shown);
    long offset = (long) logical * DiskGeometry.BLOCK_BYTES;
    SectorRead reading = new SectorRead(disk, DiskGeometry.BLOCK_BYTES);
    reading.addAll(shown, sectors);
    reading.start(() -> {
      if (map.isDeleted()) {
        return;
      }
      IoCallback next = error -> ended(logical, error);
      if (sectors == 0) {
        writer.discard(offset, DiskGeometry.BLOCK_BYTES, era, next);
      } else {
        writer.put(logical, shown, sectors, reading, era, next);
      }
    });
  }

  private void ended(int logical, IOException error) {
    if (error != null) {
      done.completed(error);
    } else {
      step(logical + 1);
    }
  }
}
