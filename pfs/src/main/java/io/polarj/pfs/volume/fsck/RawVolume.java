package io.polarj.pfs.volume.fsck;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.ObjectSlots;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.journal.DataImages;
import io.polarj.pfs.volume.journal.JournalScan;
import io.polarj.pfs.volume.lock.LockArea;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.platform.net.MalformedMessageException;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;

/**
 * A volume's metadata, read leniently: damaged parts are reported and skipped. The journal is
 * replayed in memory from the anchor or, if that is lost, from the oldest batch in the ring. That
 * is safe because after-images are idempotent (F1).
 */
final class RawVolume {
  private static final int PIECE_BYTES = 1 << 20;

  private final DeviceIo io;
  private final Findings findings;
  private SuperBlock superBlock;
  private final Anchor[] anchors = new Anchor[2];
  private MetadataObject[] objects;
  private final BitSet damaged = new BitSet();
  private final BitSet journaled = new BitSet();
  private long lastBatch;
  private DataImages inJournal = DataImages.NONE;
  private long generation;

  RawVolume(DeviceIo io, Findings findings) {
    this.io = io;
    this.findings = findings;
  }

  SuperBlock superBlock() {
    return superBlock;
  }

  /** The objects by number, with null for a free one. */
  MetadataObject[] objects() {
    return objects;
  }

  /** The numbers of objects that are damaged in their slot and absent from the journal. */
  BitSet damaged() {
    return damaged;
  }

  boolean isJournaled(int objectNo) {
    return journaled.get(objectNo);
  }

  boolean hasBothAnchors() {
    return anchors[0] != null && anchors[1] != null;
  }

  /** The newer valid anchor, or null. */
  Anchor anchor() {
    if (anchors[0] == null || anchors[1] == null) {
      return anchors[0] == null ? anchors[1] : anchors[0];
    }
    return anchors[0].version() > anchors[1].version() ? anchors[0] : anchors[1];
  }

  /** That batch's data, which may not be in place. */
  DataImages inJournal() {
    return inJournal;
  }

  /** Returns false if the volume is too damaged to continue. */
  boolean read() throws IOException {
    if (!readSuperBlocks()) {
      return false;
    }
    readAnchors();
    readPaxosFile();
    readSlots();
    replay();
    for (int at = damaged.nextSetBit(0); at >= 0; at = damaged.nextSetBit(at + 1)) {
      findings.loss("metadata object " + at + " is damaged and not in the journal");
    }
    return true;
  }

  private boolean readSuperBlocks() throws IOException {
    SuperBlock[] copies = new SuperBlock[2];
    long[] places = {VolumeLayout.SUPERBLOCK, VolumeLayout.SUPERBLOCK_COPY};
    for (int i = 0; i < 2; i++) {
      try {
        copies[i] = SuperBlock.decode(io.readBytes(places[i], VolumeLayout.SECTOR));
      } catch (MalformedMessageException newer) {
        findings.unrepairable("superblock at " + places[i] + ": " + newer.getMessage());
        return false;
      }
    }
    superBlock = copies[0] == null ? copies[1] : copies[0];
    if (superBlock == null) {
      findings.unrepairable(
          "both superblocks are damaged, or there never was a file system: restore a snapshot");
      return false;
    }
    for (int i = 0; i < 2; i++) {
      if (!superBlock.equals(copies[i])) {
        findings.repairable(
            "the superblock at " + places[i] + " is damaged: it is restored from its copy");
      }
    }
    return true;
  }

  private void readAnchors() throws IOException {
    for (int slot = 0; slot < 2; slot++) {
      long at = VolumeLayout.ANCHOR + (long) slot * VolumeLayout.SECTOR;
      anchors[slot] = Anchor.decode(io.readBytes(at, VolumeLayout.SECTOR), superBlock.volumeId());
      if (anchors[slot] == null) {
        findings.repairable("anchor slot " + slot + " is damaged: it is rewritten");
      }
    }
  }

  private void readPaxosFile() throws IOException {
    byte[] area = io.readBytes(LockArea.OFFSET, LockArea.BYTES);
    for (int slot : LockArea.damagedSlots(area, superBlock.volumeId())) {
      findings.repairable("the lock block of host id " + slot + " is damaged: it is cleared");
    }
  }

  private void readSlots() throws IOException {
    ObjectSlots slots = ObjectSlots.of(superBlock.layout(), readVolumeSize());
    objects = new MetadataObject[slots.objectCount()];
    int sectors = objects.length / MetadataObject.PER_SECTOR;
    int from = 0;
    while (from < sectors) {
      ObjectSlots.Run run = slots.runFrom(from, PIECE_BYTES / VolumeLayout.SECTOR);
      byte[] piece = io.readBytes(run.offset(), run.sectors() * VolumeLayout.SECTOR);
      int first = from * MetadataObject.PER_SECTOR;
      for (int i = 0; i < piece.length / MetadataObject.BYTES; i++) {
        try {
          put(first + i, MetadataObject.decode(piece, i * MetadataObject.BYTES));
        } catch (MalformedMessageException broken) {
          damaged.set(first + i);
        }
      }
      from += run.sectors();
    }
    boolean known = anchor() != null && anchor().volumeSize() instanceof MetadataObject.VolumeSize;
    if (damaged.get(Namespace.SIZE_OBJECT) && known) {
      findings.repairable(
          "object 0, the volume's size, is damaged: it is restored from the anchor");
      damaged.clear(Namespace.SIZE_OBJECT);
      put(Namespace.SIZE_OBJECT, anchor().volumeSize());
    }
  }

  /** Object 0, or the anchor's copy of it, which locates the other slots. */
  private MetadataObject readVolumeSize() throws IOException {
    byte[] sector = io.readBytes(superBlock.layout().objectsOffset(), VolumeLayout.SECTOR);
    try {
      return MetadataObject.decode(sector, Namespace.SIZE_OBJECT);
    } catch (MalformedMessageException damagedObject) {
      return anchor() == null ? MetadataObject.FREE : anchor().volumeSize();
    }
  }

  private void put(int objectNo, MetadataObject object) {
    objects[objectNo] = object instanceof MetadataObject.Free ? null : object;
    if (object instanceof MetadataObject.Inode inode) {
      generation = Math.max(generation, inode.id() >>> 32);
    }
  }

  private void replay() throws IOException {
    NavigableMap<Long, JournalScan.Found> batches = JournalScan.read(io, superBlock);
    lastBatch = batches.isEmpty() ? 0 : batches.lastKey();
    Anchor anchor = anchor();
    NavigableMap<Long, JournalScan.Found> wanted = batches;
    if (anchor != null) {
      lastBatch = Math.max(lastBatch, anchor.firstBatch() - 1);
      wanted = batches.tailMap(anchor.firstBatch(), true);
      boolean ringMovedOn = !wanted.isEmpty() && wanted.firstKey() > anchor.firstBatch();
      if (ringMovedOn && (anchors[0] == null || anchors[1] == null)) {
        wanted = batches; // the newer anchor is the damaged one, so the ring's batches suffice
      }
    }
    long expected = 0;
    for (JournalScan.Found batch : wanted.values()) {
      boolean gap =
          (expected == 0 && anchor != null && wanted != batches)
              ? batch.number() != anchor.firstBatch()
              : expected != 0 && batch.number() != expected;
      if (gap) {
        long from = expected == 0 ? anchor.firstBatch() : expected;
        findings.loss(
            "journal batches "
                + from
                + " to "
                + (batch.number() - 1)
                + " are damaged: their"
                + " transactions are lost, later ones are kept");
      }
      batch.changes().forEach(this::apply);
      inJournal = batch.changes().isEmpty() ? inJournal : batch.data();
      expected = batch.number() + 1;
    }
  }

  private void apply(Map<Integer, MetadataObject> change) {
    if (change.get(Namespace.SIZE_OBJECT) instanceof MetadataObject.VolumeSize size) {
      int count = ObjectSlots.of(superBlock.layout(), size).objectCount();
      objects = Arrays.copyOf(objects, Math.max(objects.length, count));
    }
    change.forEach((objectNo, image) -> {
      if (objectNo >= 0 && objectNo < objects.length) {
        if (damaged.get(objectNo)) { // a mount could not read it, so it must be rewritten
          findings.repairable(
              "metadata object " + objectNo + " is damaged: it is restored from the journal");
          damaged.clear(objectNo);
        }
        journaled.set(objectNo);
        put(objectNo, image);
      } else {
        findings.loss(
            "the journal has an image of nonexistent object " + objectNo + ": it is ignored");
      }
    });
  }

  /** Writes the current objects to the volume with an empty journal: slots first, then anchors. */
  void write(int highWaterMark, long epoch) throws IOException {
    inJournal.place(io);
    VolumeLayout layout = superBlock.layout();
    MetadataObject volumeSize = objects[Namespace.SIZE_OBJECT];
    ObjectSlots slots = ObjectSlots.of(layout, volumeSize);
    for (int sector = 0; sector < objects.length / MetadataObject.PER_SECTOR; sector++) {
      byte[] bytes = new byte[VolumeLayout.SECTOR];
      for (int i = 0; i < MetadataObject.PER_SECTOR; i++) {
        MetadataObject object = objects[sector * MetadataObject.PER_SECTOR + i];
        if (object != null) {
          System.arraycopy(
              object.encode(), 0, bytes, i * MetadataObject.BYTES, MetadataObject.BYTES);
        }
      }
      long at = slots.runFrom(sector, 1).offset();
      if (!Arrays.equals(bytes, io.readBytes(at, VolumeLayout.SECTOR))) {
        io.writeBytes(at, bytes);
      }
    }
    long newest = Math.max(generation, anchor() == null ? 0 : anchor().version());
    long lost =
        layout.journalBytes()
            / MetadataObject.BYTES; // an upper bound on the inodes that only the journal had
    long version = newest + lost;
    for (int i = 0; i < 2; i++) {
      Anchor anchor =
          new Anchor(
              superBlock.volumeId(),
              version + i,
              lastBatch + 1,
              0,
              epoch,
              highWaterMark,
              Anchor.ALL_OBJECTS,
              false,
              volumeSize == null ? MetadataObject.FREE : volumeSize);
      io.writeBytes(anchor.slotOffset(), anchor.encode());
    }
    byte[] area = io.readBytes(LockArea.OFFSET, LockArea.BYTES);
    for (int slot : LockArea.damagedSlots(area, superBlock.volumeId())) {
      io.writeBytes(LockArea.offsetOfSlot(slot), new byte[2 * VolumeLayout.SECTOR]);
    }
    byte[] superBytes = superBlock.encode();
    io.writeBytes(VolumeLayout.SUPERBLOCK_COPY, superBytes);
    io.writeBytes(VolumeLayout.SUPERBLOCK, superBytes);
  }
}
