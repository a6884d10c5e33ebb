package io.polarj.storage.block;

import io.polarj.platform.disk.IoCallback;
import java.util.function.BooleanSupplier;

/**
 * Copies the blocks that a clone shares with its parent, one at a time, while the clone stays
 * online. A copy does not change the content, so concurrent I/O and a restart after a crash are
 * safe. Confined to one event loop.
 */
final class CloneDetacher {
  /** Copying pauses while the dirty sectors exceed this size. */
  private static final long MAX_DIRTY_BYTES = 8L << 20;

  private static final long PAUSE_NANOS = 2_000_000L;
  private static final long SPACE_PAUSE_NANOS = 500_000_000L;

  private final ChunkBlocks.Shared disk;
  private final ChunkMap map;
  private final BlockCopies copies;
  private final BooleanSupplier mayAllocate;
  private final IoCallback done;

  CloneDetacher(
      ChunkBlocks.Shared disk, ChunkMap map, BooleanSupplier mayAllocate, IoCallback done) {
    this.disk = disk;
    this.map = map;
    this.copies = map.copies();
    this.mayAllocate = mayAllocate;
    this.done = done;
  }

  /** Continues from the given block. */
  void step(int from) {
    if (map.isDeleted()) {
      return;
    }
    int count = map.versions().blockCount();
    int logical = from;
    while (logical < count && !copies.busy(logical) && map.borrowed(logical) < 0) {
      logical = map.nextMapped(logical + 1);
    }
    int at = logical;
    if (at == count) {
      disk.loop().execute(() -> done.completed(null));
    } else if (!mayAllocate.getAsBoolean()) {
      disk.loop().schedule(SPACE_PAUSE_NANOS, () -> step(at));
    } else if (disk.dirty().bytes() > MAX_DIRTY_BYTES) {
      disk.dirty().hurry();
      disk.loop().schedule(PAUSE_NANOS, () -> step(at));
    } else if (copies.busy(at)) { // a write is copying it; check again afterwards
      copies.then(at, () -> disk.loop().execute(() -> step(at)));
    } else {
      int hidden = map.borrowed(at);
      int sectors = disk.table().writtenMask(hidden);
      copies.begin(at, hidden, sectors, () -> map.placeBefore(at));
      copies.then(at, () -> disk.loop().execute(() -> step(at + 1)));
    }
  }
}
