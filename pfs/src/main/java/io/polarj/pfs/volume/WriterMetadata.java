package io.polarj.pfs.volume;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.pfs.volume.journal.SlotImages;
import io.polarj.pfs.volume.meta.BlockMap;
import io.polarj.pfs.volume.meta.InodeState;
import io.polarj.pfs.volume.meta.Namespace;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.NullMarked;

/**
 * The structures that a writer needs of all files. Building them takes time in proportion to the
 * files and their extents, so a read-only mount can keep a set current for a successor in its
 * process. Not thread-safe.
 */
@NullMarked
record WriterMetadata(Namespace namespace, SlotImages slots, BlockMap blocks) {
  /** Fails if two owners claim a block. */
  static WriterMetadata of(Namespace namespace, SlotImages slots) throws PfsException {
    WriterMetadata metadata = new WriterMetadata(namespace, slots, new BlockMap());
    metadata.takeAddedSpace(0);
    for (InodeState inode : namespace.inodes()) {
      metadata.take("inode " + inode.id(), inode.map().extents());
    }
    for (MetadataObject part : namespace.unread().parts().toList()) {
      metadata.take("a file", part.extents());
    }
    return metadata;
  }

  /** Shares only immutable objects with the original. */
  static WriterMetadata copyOf(Namespace original, long generation) throws PfsException {
    NavigableMap<Integer, MetadataObject> images = original.images();
    Namespace namespace =
        new Namespace(original.layout(), original.volumeBytes(), original.restores());
    namespace.apply(images);
    SlotImages slots = new SlotImages(original.layout(), generation);
    images.forEach(slots::load);
    return of(namespace, slots);
  }

  /** Applies a durable transaction of another writer. */
  void follow(Map<Integer, MetadataObject> change) throws PfsException {
    for (int objectNo : change.keySet()) {
      if (objectNo < namespace.objectCount()) {
        namespace
            .object(objectNo)
            .extents()
            .forEach(extent -> blocks.release(extent.volumeBlock(), extent.count()));
      }
    }
    int knownAreas = namespace.addedSlots().size();
    namespace.apply(change);
    change.forEach(slots::load);
    takeAddedSpace(knownAreas);
    for (Map.Entry<Integer, MetadataObject> image : change.entrySet()) {
      take("object " + image.getKey(), image.getValue().extents());
    }
  }

  private void takeAddedSpace(int knownAreas) throws PfsException {
    blocks.grow(namespace.layout().blocksOf(namespace.volumeBytes()));
    List<SlotArea> areas = namespace.addedSlots();
    for (SlotArea area : areas.subList(knownAreas, areas.size())) {
      if (!blocks.take(area.firstBlock(), area.blocks())) {
        throw new PfsException(
            Errno.EIO, "the volume's blocks cannot hold its metadata area " + area);
      }
    }
  }

  private void take(String owner, Iterable<Extent> extents) throws PfsException {
    for (Extent extent : extents) {
      if (!blocks.take(extent.volumeBlock(), extent.count())) {
        throw new PfsException(
            Errno.EIO,
            "%s claims blocks %d+%d that belong to another file or lie outside the volume"
                .formatted(owner, extent.volumeBlock(), extent.count()));
      }
    }
  }
}
