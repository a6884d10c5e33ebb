package io.polarj.storage.block;

import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.raft.apply.Era;
import java.io.IOException;

/**
 * Makes what a snapshot shows a chunk's content, block by block, those that differ only. Nothing
 * else changes the chunk meanwhile.
 *
 * <p>The era begins with it, and each block gets a version of that era. So when it is applied again
 * after a crash, entries before it do not touch what it has made, and a block that has its version
 * is done: what the snapshot showed may be gone by then. One loop only.
 */
final class Restoring {
  /** While so much waits to be written to its blocks, it waits too. */
  private static final long MOST_DIRTY_BYTES = 8L << 20;

  private static final long PAUSE_NANOS = 2_000_000L;

  private final ChunkBlocks.Shared disk;
  private final ChunkMap map;
  private final EraWriter writer;
  private final int snapshot;
  private final Era era;
  private final IoCallback done;

  Restoring(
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
    this.era = new Era(era.number(), era.number() - 1); // what was there goes, whoever sees it
    this.done = done;
  }

  /** Goes on at that block. */
  void step(int from) {
    if (map.isGone()) {
      return;
    }
    int count = map.versions().blockCount();
    int logical = from;
    while (logical < count
        && (map.born(logical, era.number())
            || map.source(logical, snapshot) == map.source(logical, era.number()))) {
      logical++;
    }
    if (logical == count) {
      map.sweep(); // what the restore has replaced
      disk.loop().execute(() -> done.completed(null));
    } else if (disk.dirty().bytes() > MOST_DIRTY_BYTES) {
      int again = logical;
      disk.dirty().hurry();
      disk.loop().schedule(PAUSE_NANOS, () -> step(again));
    } else {
      bring(logical);
    }
  }

  private void bring(int logical) {
    int shown = map.source(logical, snapshot);
    int sectors = shown < 0 ? 0 : disk.table().writtenMask(shown);
    long offset = (long) logical * DiskGeometry.BLOCK_BYTES;
    SectorReading reading = new SectorReading(disk, DiskGeometry.BLOCK_BYTES);
    reading.addAll(shown, sectors);
    reading.start(() -> {
      if (map.isGone()) {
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
