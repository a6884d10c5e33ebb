package io.polarj.pfs.volume;

import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.meta.BlockMap;
import io.polarj.platform.net.MalformedMessageException;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the free blocks for a writer that has not read all files. That writer treats every block
 * below {@code end} as used, until each object has claimed those that it had at the mount.
 *
 * @param claimed the blocks of the objects that have been read
 */
@NullMarked
record BlockClaims(BlockMap claimed, int end, Blocks blocks) {
  void claim(int objectNo, MetadataObject image) {
    for (Extent extent : image.extents()) {
      if (extent.count() > end - extent.volumeBlock()
          || !claimed.take(extent.volumeBlock(), extent.count())) {
        throw new MalformedMessageException(
            "object %d claims blocks %d+%d that are free or belong to another file"
                .formatted(objectNo, extent.volumeBlock(), extent.count()));
      }
    }
  }

  void finish() {
    blocks.foundFree(claimed.freeBelow(end));
  }
}
