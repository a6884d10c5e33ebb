package io.polarj.pfs.volume.fsck;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.ObjectHomes;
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
import java.util.TreeMap;

/**
 * A volume's metadata read leniently: what is damaged is noted and left out. The journal is
 * replayed in memory, from the anchor or, when that is lost, as far back as the ring goes:
 * after-images may be repeated (F1).
 */
final class RawVolume {
  private static final int PIECE_BYTES = 1 << 20;

  private final DeviceIo io;
  private final Findings findings;
  private SuperBlock superBlock;
  private final Anchor[] anchors = new Anchor[2];
  private MetadataObject[] objects;
  private final BitSet damaged = new BitSet();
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

  /** By object number; null is free. */
  MetadataObject[] objects() {
    return objects;
  }

  /** Numbers of objects that neither their home nor the journal has. */
  BitSet damaged() {
    return damaged;
  }

  /** The newer sound anchor, or null. */
  Anchor anchor() {
    if (anchors[0] == null || anchors[1] == null) {
      return anchors[0] == null ? anchors[1] : anchors[0];
    }
    return anchors[0].version() > anchors[1].version() ? anchors[0] : anchors[1];
  }

  /** The number of the newest batch in the ring. */
  long lastBatch() {
    return lastBatch;
  }

  /** Data that may not be in its place, by that batch. */
  DataImages inJournal() {
    return inJournal;
  }

  /** False when there is nothing to go on with. */
  boolean read() throws IOException {
    if (!readSuperBlocks()) {
      return false;
    }
    readAnchors();
    readPaxosFile();
    readHomes();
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
        findings.hopeless("superblock at " + places[i] + ": " + newer.getMessage());
        return false;
      }
    }
    superBlock = copies[0] == null ? copies[1] : copies[0];
    if (superBlock == null) {
      findings.hopeless(
          "both superblocks are damaged, or there never was a file system: restore a snapshot");
      return false;
    }
    for (int i = 0; i < 2; i++) {
      if (!superBlock.equals(copies[i])) {
        findings.whole("the superblock at " + places[i] + " is damaged: its copy takes its place");
      }
    }
    return true;
  }

  private void readAnchors() throws IOException {
    for (int slot = 0; slot < 2; slot++) {
      long at = VolumeLayout.ANCHOR + (long) slot * VolumeLayout.SECTOR;
      anchors[slot] = Anchor.decode(io.readBytes(at, VolumeLayout.SECTOR), superBlock.volumeId());
      if (anchors[slot] == null) {
        findings.whole("anchor slot " + slot + " is damaged: it is rewritten");
      }
    }
  }

  private void readPaxosFile() throws IOException {
    byte[] area = io.readBytes(LockArea.OFFSET, LockArea.BYTES);
    for (int slot : LockArea.damagedSlots(area, superBlock.volumeId())) {
      findings.whole("the lock block of host id " + slot + " is damaged: it is cleared");
    }
  }

  private void readHomes() throws IOException {
    ObjectHomes homes = ObjectHomes.of(superBlock.layout(), readVolumeSize());
    objects = new MetadataObject[homes.objectCount()];
    int sectors = objects.length / MetadataObject.PER_SECTOR;
    int from = 0;
    while (from < sectors) {
      ObjectHomes.Run run = homes.runFrom(from, PIECE_BYTES / VolumeLayout.SECTOR);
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
      findings.whole("object 0, the volume's size, is damaged: the anchor has it once more");
      damaged.clear(Namespace.SIZE_OBJECT);
      put(Namespace.SIZE_OBJECT, anchor().volumeSize());
    }
  }

  /** Object 0, or what the anchor has of it: it says where the others are. */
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
    TreeMap<Long, JournalScan.Found> batches = JournalScan.read(io, superBlock);
    lastBatch = batches.isEmpty() ? 0 : batches.lastKey();
    Anchor anchor = anchor();
    NavigableMap<Long, JournalScan.Found> wanted = batches;
    if (anchor != null) {
      lastBatch = Math.max(lastBatch, anchor.firstBatch() - 1);
      wanted = batches.tailMap(anchor.firstBatch(), true);
      boolean ringMovedOn = !wanted.isEmpty() && wanted.firstKey() > anchor.firstBatch();
      if (ringMovedOn && (anchors[0] == null || anchors[1] == null)) {
        wanted = batches; // the newer anchor is the damaged one: what the ring has is enough
      }
    }
    long expected = 0;
    for (JournalScan.Found batch : wanted.values()) {
      boolean gap =
          expected == 0 && anchor != null && wanted != batches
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
      int count = ObjectHomes.of(superBlock.layout(), size).objectCount();
      objects = Arrays.copyOf(objects, Math.max(objects.length, count));
    }
    change.forEach((objectNo, image) -> {
      if (objectNo >= 0 && objectNo < objects.length) {
        if (damaged.get(objectNo)) { // no mount reads it: it has to be written anew
          findings.whole("metadata object " + objectNo + " is damaged: the journal has it");
          damaged.clear(objectNo);
        }
        put(objectNo, image);
      } else {
        findings.loss("the journal has an image of object " + objectNo + ": it is left out");
      }
    });
  }

  /**
   * Makes the volume what the objects are now, with an empty journal. Homes first, anchors last.
   */
  void write(int virginBlock, long epoch) throws IOException {
    inJournal.place(io);
    VolumeLayout layout = superBlock.layout();
    MetadataObject volumeSize = objects[Namespace.SIZE_OBJECT];
    ObjectHomes homes = ObjectHomes.of(layout, volumeSize);
    for (int sector = 0; sector < objects.length / MetadataObject.PER_SECTOR; sector++) {
      byte[] bytes = new byte[VolumeLayout.SECTOR];
      for (int i = 0; i < MetadataObject.PER_SECTOR; i++) {
        MetadataObject object = objects[sector * MetadataObject.PER_SECTOR + i];
        if (object != null) {
          System.arraycopy(
              object.encode(), 0, bytes, i * MetadataObject.BYTES, MetadataObject.BYTES);
        }
      }
      long at = homes.runFrom(sector, 1).offset();
      if (!Arrays.equals(bytes, io.readBytes(at, VolumeLayout.SECTOR))) {
        io.writeBytes(at, bytes);
      }
    }
    long newest = Math.max(generation, anchor() == null ? 0 : anchor().version());
    long lost = layout.journalBytes() / MetadataObject.BYTES; // inodes that only the journal had
    long version = newest + lost;
    for (int i = 0; i < 2; i++) {
      Anchor anchor =
          new Anchor(
              superBlock.volumeId(),
              version + i,
              lastBatch + 1,
              0,
              epoch,
              virginBlock,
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
