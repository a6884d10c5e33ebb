package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.journal.DataImages;
import io.polarj.pfs.volume.journal.IndexWriter;
import io.polarj.pfs.volume.journal.JournalWriter;
import io.polarj.pfs.volume.lock.VolumeLock;
import io.polarj.pfs.volume.meta.BlockMap;
import io.polarj.platform.net.MalformedMessageException;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Sets up the block allocator and the journal of a mount that becomes the writer. */
@NullMarked
record WriterStart(DeviceIo io, VolumeLoader.Loaded loaded, VolumeLock lock, SlotLoader slots) {
  /** Writes the first checkpoint. {@code claimed} has the blocks of the loaded objects. */
  VolumeMetadata.Writer run(BlockMap claimed, Growth growth, long quarantineNanos)
      throws IOException {
    SuperBlock superBlock = loaded.superBlock();
    VolumeLayout layout = superBlock.layout();
    claimIndex(claimed);
    Mkfs.upgrade(io, superBlock);
    loaded.journal().data().place(io);
    boolean complete = loaded.namespace().isComplete();
    BlockMap map = complete ? claimed : withUnreadFiles(claimed);
    int unknownEnd = map.usedEnd();
    map.startAt(loaded.anchor().highWaterMark());
    Blocks blocks = new Blocks(io, layout, growth, map, drained(), lock.loop(), quarantineNanos);
    if (!complete) {
      blocks.hasMoreFree(slots::loadAll);
      slots.becomeWriter(
          () -> checkOwner(io, superBlock, lock), new BlockClaims(claimed, unknownEnd, blocks));
    }
    IndexWriter index = new IndexWriter(io, superBlock, loaded.slots(), loaded.index());
    JournalWriter journal =
        new JournalWriter(
            io,
            superBlock,
            loaded.slots(),
            index,
            loaded.anchor(),
            lock.epoch(),
            loaded.journal().nextBatch(),
            loaded.journal().nextSector(),
            blocks::highWaterLimit,
            blocks::usedEnd);
    blocks.journal(journal);
    loaded.namespace().generation(loaded.slots().generation());
    journal.checkpoint();
    if (loaded.journal().data() != DataImages.NONE) {
      journal.addBatch(); // allows overwrites of that data, whichever anchor a later mount reads
    }
    return new VolumeMetadata.Writer(
        journal, blocks, new IndexGrowth(layout, index, journal, blocks), lock);
  }

  private void claimIndex(BlockMap claimed) throws PfsException {
    for (SlotArea area : loaded.index().areas()) {
      if (!claimed.take(area.firstBlock(), area.blocks())) {
        throw VolumeLoader.damaged(
            new MalformedMessageException("the slot index shares blocks with a file"));
      }
    }
  }

  /** A map in which every block that an unread file may have is used. */
  private BlockMap withUnreadFiles(BlockMap claimed) {
    BlockMap map = new BlockMap();
    map.grow(claimed.blocks());
    map.take(0, Math.clamp(loaded.anchor().blocksEnd(), claimed.usedEnd(), claimed.blocks()));
    return map;
  }

  /**
   * Whether the previous mount left no block in quarantine. Consecutive epochs prove that no other
   * writer, and hence no restore, came in between.
   */
  private boolean drained() {
    Anchor last = loaded.anchor();
    return last.drained()
        && loaded.journal().nextBatch() == last.firstBatch()
        && lock.epoch() == last.epoch() + 1;
  }

  /** A later writer stores its anchor before it changes any object. */
  private static void checkOwner(DeviceIo io, SuperBlock superBlock, VolumeLock lock)
      throws IOException {
    lock.check();
    if (new VolumeLoader(io).readAnchor(superBlock).epoch() != lock.epoch()) {
      throw new PfsException(Errno.ESTALE, "another writer has mounted the volume");
    }
  }
}
