package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.ObjectSlots;
import io.polarj.pfs.volume.format.SlotIndex;
import io.polarj.pfs.volume.format.SlotKey;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.journal.JournalReader;
import io.polarj.pfs.volume.journal.JournalScan;
import io.polarj.pfs.volume.journal.SlotImages;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.pfs.volume.meta.UnreadObjects;
import io.polarj.platform.net.MalformedMessageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Loads a volume's metadata at mount: the anchor, the slots, and the journal from the anchor on.
 * With a {@link SlotIndex}, a new mount leaves most slots to the {@link SlotLoader}.
 *
 * <p>With an active writer, the slots may be newer than the anchor that was read. Replaying the
 * journal to its end gives a consistent state, because after-images are idempotent. The journal is
 * read between pieces of the slot area, so the writer can overtake the loader only by wrapping
 * around the ring within one piece. The load then starts again.
 */
final class VolumeLoader {
  /**
   * The metadata as of the journal's end.
   *
   * @param index that of the anchor, as far as it can be trusted
   */
  record Loaded(
      SuperBlock superBlock,
      Anchor anchor,
      SlotIndex index,
      Namespace namespace,
      SlotImages slots,
      JournalReader journal) {}

  /** The metadata that a read-only mount has kept current, and the position that it has reached. */
  record Followed(WriterMetadata metadata, Anchor anchor, long nextBatch, long epoch) {}

  private static final int ATTEMPTS = 20;

  /** The sectors per read, which the device splits into concurrent requests. */
  private static final int PIECE_SECTORS = (4 << 20) / VolumeLayout.SECTOR;

  private final DeviceIo io;

  VolumeLoader(DeviceIo io) {
    this.io = io;
  }

  /** Loads all metadata. */
  Loaded load() throws IOException {
    return load(false);
  }

  /** Loads the directories, and the objects that the index does not cover. */
  Loaded loadLazily() throws IOException {
    return load(true);
  }

  /** Starts again if the volume is restored meanwhile. */
  private Loaded load(boolean lazily) throws IOException {
    while (true) {
      int restores = io.device().restores();
      try {
        Loaded loaded = load(restores, lazily);
        if (restores == io.device().restores()) {
          return loaded;
        }
      } catch (IOException e) {
        if (restores == io.device().restores()) {
          throw e;
        }
      }
    }
  }

  private Loaded load(int restores, boolean lazily) throws IOException {
    SuperBlock superBlock = readSuperBlock();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      List<Anchor> anchors = readAnchors(superBlock);
      Anchor anchor = newest(anchors);
      try {
        long written = anchors.size() == 2 ? 0 : JournalScan.newest(io, superBlock);
        // The lost anchor may be that of a writer which has reused the index's blocks.
        SlotIndex index = anchors.size() == 2 ? anchor.index() : SlotIndex.NONE;
        Optional<long[]> keys = lazily ? index.read(io, superBlock) : Optional.of(new long[0]);
        index = keys.isPresent() ? index : new SlotIndex(index.areas(), 0);
        Loaded loaded =
            load(restores, superBlock, anchor, written, index, keys.orElse(new long[0]));
        if (loaded != null) {
          return loaded;
        }
      } catch (MalformedMessageException e) {
        if (readAnchor(superBlock).version() == anchor.version()) {
          throw damaged(e);
        }
      }
    }
    throw new PfsException(
        Errno.EAGAIN, "the writer truncated its journal faster than it could be read; try again");
  }

  static PfsException damaged(MalformedMessageException cause) {
    return new PfsException(
        Errno.EIO,
        "the volume's metadata is damaged: "
            + cause.getMessage()
            + "; `polarj pfs fsck` lists the damage, and with --repair saves the rest; until"
            + " then --damaged lets `polarj pfs ls`, cp and mount read the intact files",
        cause);
  }

  /**
   * Loads the metadata without reading the slots, if the journal still ends where the read-only
   * mount has stopped. No other writer may be active.
   */
  Optional<Loaded> resume(Followed followed) throws IOException {
    SuperBlock superBlock = readSuperBlock();
    List<Anchor> anchors = readAnchors(superBlock);
    Anchor anchor = newest(anchors);
    if (anchors.size() < 2 || !anchor.equals(followed.anchor())) {
      return Optional.empty();
    }
    JournalReader journal = new JournalReader(io, superBlock, anchor);
    SlotImages slots = followed.metadata().slots();
    Namespace namespace = followed.metadata().namespace();
    try {
      journal.readAll(slots::replay); // marks the slots that the first checkpoint must write
    } catch (MalformedMessageException _) {
      return Optional.empty(); // A complete load reports the damage.
    }
    slots.raiseGeneration(anchor.version());
    return journal.nextBatch() == followed.nextBatch()
            && journal.epoch() == followed.epoch()
            && namespace.restores() == io.device().restores()
        ? Optional.of(new Loaded(superBlock, anchor, anchor.index(), namespace, slots, journal))
        : Optional.empty();
  }

  SuperBlock readSuperBlock() throws IOException {
    try {
      SuperBlock superBlock = Mkfs.superBlock(io);
      if (superBlock == null) {
        throw new PfsException(Errno.EINVAL, "there is no file system on the volume; run mkfs");
      }
      if (io.device().size() < superBlock.volumeBytes()) {
        throw new PfsException(
            Errno.EIO,
            "the volume has "
                + io.device().size()
                + " bytes, its file system needs "
                + superBlock.volumeBytes());
      }
      return superBlock;
    } catch (MalformedMessageException e) {
      throw new PfsException(Errno.ENOTSUP, e.getMessage(), e);
    }
  }

  /** The newer valid slot. */
  Anchor readAnchor(SuperBlock superBlock) throws IOException {
    return newest(readAnchors(superBlock));
  }

  static Anchor newest(List<Anchor> anchors) throws PfsException {
    return anchors.stream()
        .max(Comparator.comparingLong(Anchor::version))
        .orElseThrow(
            () -> new PfsException(Errno.EIO, "both anchor slots of the volume are damaged"));
  }

  /** The anchors in the valid slots. */
  List<Anchor> readAnchors(SuperBlock superBlock) throws IOException {
    List<Anchor> anchors = new ArrayList<>(2);
    for (int slot = 0; slot < 2; slot++) {
      byte[] bytes =
          io.readBytes(
              VolumeLayout.ANCHOR + (long) slot * VolumeLayout.SECTOR, VolumeLayout.SECTOR);
      Anchor anchor = Anchor.decode(bytes, superBlock.volumeId());
      if (anchor != null) {
        anchors.add(anchor);
      }
    }
    return anchors;
  }

  /**
   * Returns null if the writer has overwritten unread batches. The journal must reach batch {@code
   * written}. From the older anchor it does if the newer one was torn while being written. If the
   * newer one was damaged later, the journal may have been overwritten since.
   */
  private Loaded load(
      int restores,
      SuperBlock superBlock,
      Anchor anchor,
      long written,
      SlotIndex index,
      long[] keys)
      throws IOException {
    VolumeLayout layout = superBlock.layout();
    JournalReader journal = new JournalReader(io, superBlock, anchor);
    List<Map<Integer, MetadataObject>> changes = new ArrayList<>();
    NavigableMap<Integer, MetadataObject> images =
        readSlots(layout, anchor, keys, () -> journal.readAll(changes::add));
    if (readAnchor(superBlock).firstBatch() > journal.nextBatch()) {
      return null;
    }
    if (journal.nextBatch() <= written) {
      throw new MalformedMessageException(
          "the newer anchor is lost, and the journal has been overwritten");
    }
    SlotImages slots =
        new SlotImages(layout, anchor.version(), keys, keys.length == 0 ? 0 : anchor.usedObjects());
    images.forEach(slots::load);
    for (Map<Integer, MetadataObject> change : changes) {
      slots.replay(change);
      images.putAll(change);
    }
    Namespace namespace =
        new Namespace(layout, superBlock.volumeBytes(), restores, new UnreadObjects(keys));
    images
        .entrySet()
        .removeIf(image ->
            image.getValue() instanceof MetadataObject.Free
                && !namespace.unread().isUnread(image.getKey()));
    namespace.apply(images);
    return new Loaded(superBlock, anchor, index, namespace, slots, journal);
  }

  @FunctionalInterface
  private interface Step {
    void run() throws IOException;
  }

  /** Reads only the slots that the anchor lists as used. Newer objects are in the journal. */
  private NavigableMap<Integer, MetadataObject> readSlots(
      VolumeLayout layout, Anchor anchor, long[] keys, Step afterEachPiece) throws IOException {
    NavigableMap<Integer, MetadataObject> images = new TreeMap<>();
    ObjectSlots slots = ObjectSlots.of(layout, null);
    int indexed = keys.length / MetadataObject.PER_SECTOR;
    BitSet wanted = sectorsAtMount(keys);
    int from = 0;
    while (from < usedSectors(slots, anchor)) {
      int max = Math.min(PIECE_SECTORS, usedSectors(slots, anchor) - from);
      ObjectSlots.Run run =
          slots.runFrom(from, from < indexed ? SlotLoader.span(wanted, from, max) : max);
      byte[] piece = io.readBytes(run.offset(), run.sectors() * VolumeLayout.SECTOR);
      int first = from * MetadataObject.PER_SECTOR;
      for (int i = 0; i < piece.length / MetadataObject.BYTES; i++) {
        MetadataObject object = slot(piece, i, first + i);
        if (!(object instanceof MetadataObject.Free)) {
          images.put(first + i, object);
        }
      }
      afterEachPiece.run();
      from += run.sectors();
      from = from < indexed ? wanted.nextSetBit(from) : from;
      slots =
          ObjectSlots.of(
              layout, images.get(Namespace.SIZE_OBJECT)); // object 0 is in the first piece
    }
    return images;
  }

  /** Includes the first sector that the index does not cover. */
  private static BitSet sectorsAtMount(long[] keys) {
    BitSet sectors = new BitSet();
    for (int objectNo = 0; objectNo < keys.length; objectNo++) {
      if (keys[objectNo] == SlotKey.AT_MOUNT) {
        sectors.set(objectNo / MetadataObject.PER_SECTOR);
      }
    }
    sectors.set(keys.length / MetadataObject.PER_SECTOR);
    return sectors;
  }

  private static int usedSectors(ObjectSlots slots, Anchor anchor) {
    int count =
        anchor.usedObjects() == Anchor.ALL_OBJECTS
            ? slots.objectCount()
            : Math.min(slots.objectCount(), anchor.usedObjects());
    return Math.ceilDiv(count, MetadataObject.PER_SECTOR);
  }

  static MetadataObject slot(byte[] piece, int index, int objectNo) {
    try {
      return MetadataObject.decode(piece, index * MetadataObject.BYTES);
    } catch (MalformedMessageException e) {
      throw new MalformedMessageException("object " + objectNo + ": " + e.getMessage());
    }
  }
}
