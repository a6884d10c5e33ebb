package io.polarj.pfs.volume;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.HomeArea;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.meta.BlockMap.Run;
import io.polarj.pfs.volume.meta.Change;
import io.polarj.pfs.volume.meta.Namespace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Gives the writer's mount room for more metadata objects when all are in use: free data blocks
 * become homes. They hold zeros before the transaction that names them, so there is no state in
 * which they would show anything else; a crash before it leaves them free. They are homes in memory
 * as soon as it is queued, also when the journal can't be written just then.
 */
final class MoreHomes {
  /** Steps in proportion to what there is: the areas that object 0 can name are enough then. */
  private static final int PART_OF_HOMES = 4;

  /** Names must not take the room that files would need for their data. */
  private static final int PART_OF_FREE = 4;

  private final VolumeMetadata metadata;

  MoreHomes(VolumeMetadata metadata) {
    this.metadata = metadata;
  }

  /** Returns when there are more than {@code had}; one thread adds them, others find them. */
  synchronized void add(String what, int had) throws IOException {
    if (metadata.look(Namespace::objectCount) > had) {
      return;
    }
    if (metadata.look(Namespace::addedHomes).size() == MetadataObject.MOST_HOME_AREAS) {
      throw full(what, "its " + had + " metadata objects are the most that it can have", null);
    }
    Blocks blocks = metadata.checkWritable(what).blocks();
    VolumeLayout layout = metadata.look(Namespace::layout);
    long homes = (long) had * MetadataObject.BYTES;
    long most = Math.max(1, blocks.free() / PART_OF_FREE);
    Run run =
        take(what, blocks, (int) Math.clamp(homes / PART_OF_HOMES / layout.blockBytes(), 1, most));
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
          change.addHomes(new HomeArea(run.block(), run.count()));
          return metadata.submit(change, List.of());
        });
  }

  /** The longest run that so many blocks come in. */
  private static Run take(String what, Blocks blocks, int wanted) throws IOException {
    List<Run> runs;
    try {
      runs = new ArrayList<>(blocks.reserve(wanted));
    } catch (PfsException e) {
      throw e.errno() == Errno.ENOSPC ? full(what, "no block is free for them", e) : e;
    }
    Run longest = runs.stream().max(Comparator.comparingInt(Run::count)).orElseThrow();
    runs.remove(longest);
    blocks.releaseRuns(runs);
    return longest;
  }

  private static PfsException full(String what, String why, PfsException cause) {
    return new PfsException(
        Errno.ENOSPC,
        what
            + ": the volume has no space for more names and extents: "
            + why
            + "; remove files, or make it larger with `polarj pfs growfs`",
        cause);
  }
}
