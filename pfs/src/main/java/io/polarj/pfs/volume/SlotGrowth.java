package io.polarj.pfs.volume;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.meta.BlockMap.Run;
import io.polarj.pfs.volume.meta.Change;
import io.polarj.pfs.volume.meta.Namespace;
import java.io.IOException;
import java.util.List;

/**
 * Converts free data blocks into metadata slots when a read-write mount has used all of them. The
 * blocks are zeroed before the transaction that adds them, so they never expose other data, and a
 * crash before it leaves them free. The slots exist in memory as soon as the transaction is queued,
 * even if the journal cannot be written yet.
 */
final class SlotGrowth {
  /** Growth is proportional, so that the number of areas that object 0 can list is enough. */
  private static final int SLOTS_DIVISOR = 4;

  /** Metadata must not take the space that files need for their data. */
  private static final int FREE_DIVISOR = 4;

  private final VolumeMetadata metadata;

  SlotGrowth(VolumeMetadata metadata) {
    this.metadata = metadata;
  }

  /** Returns once there are more than {@code had} slots. One thread adds them for all. */
  synchronized void add(String what, int had) throws IOException {
    if (metadata.withReadLock(Namespace::objectCount) > had) {
      return;
    }
    Blocks blocks = metadata.checkWritable(what).blocks();
    if (metadata.withReadLock(Namespace::addedSlots).size() == MetadataObject.MAX_SLOT_AREAS) {
      throw full(what, blocks, "its " + had + " metadata objects are the maximum", null);
    }
    VolumeLayout layout = metadata.withReadLock(Namespace::layout);
    long slots = (long) had * MetadataObject.BYTES;
    blocks.findAllFree(); // Object 0 can list only a few areas, so each must be large.
    long max = Math.max(1, blocks.free() / FREE_DIVISOR);
    Run run =
        take(what, blocks, (int) Math.clamp(slots / SLOTS_DIVISOR / layout.blockBytes(), 1, max));
    try {
      blocks.zero(layout.offsetOfBlock(run.block()), (long) run.count() * layout.blockBytes());
    } catch (IOException e) {
      blocks.releaseRuns(List.of(run));
      throw e;
    }
    metadata.mutate(
        what,
        now -> {
          Change change = new Change(now);
          change.addSlots(new SlotArea(run.block(), run.count()));
          return metadata.submit(change, List.of());
        });
  }

  private static Run take(String what, Blocks blocks, int wanted) throws IOException {
    try {
      return blocks.reserveLongestRun(wanted);
    } catch (PfsException e) {
      throw e.errno() == Errno.ENOSPC ? full(what, blocks, "no block is free for them", e) : e;
    }
  }

  private static PfsException full(String what, Blocks blocks, String why, PfsException cause) {
    return new PfsException(
        Errno.ENOSPC,
        what
            + ": the volume has no space for more names and extents: "
            + why
            + "; remove files, or "
            + blocks.growthAdvice(),
        cause);
  }
}
