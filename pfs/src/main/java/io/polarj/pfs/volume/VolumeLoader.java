package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.ObjectHomes;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.journal.HomeImages;
import io.polarj.pfs.volume.journal.JournalReader;
import io.polarj.pfs.volume.journal.JournalScan;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.platform.net.MalformedMessageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads a volume's metadata at mount: anchor, homes, journal from the anchor on. While a writer
 * works, the homes may be ahead of the anchor that was read; replaying the journal to its end
 * brings everything to one state, because after-images are idempotent. The journal is read in
 * between the homes, so that a writer has to go around the whole ring within one piece of them to
 * overtake; then it is all read again.
 */
final class VolumeLoader {
  /** The metadata as of the journal's end. */
  record Loaded(
      SuperBlock superBlock,
      Anchor anchor,
      Namespace namespace,
      HomeImages homes,
      JournalReader journal) {}

  private static final int ATTEMPTS = 20;

  /** Read at once; the device takes it in smaller requests that are under way together. */
  private static final int PIECE_SECTORS = (4 << 20) / VolumeLayout.SECTOR;

  private final DeviceIo io;

  VolumeLoader(DeviceIo io) {
    this.io = io;
  }

  /** Reads that a restore fell between do not belong together: then all is read again. */
  Loaded load() throws IOException {
    while (true) {
      int restores = io.device().restores();
      try {
        Loaded loaded = load(restores);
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

  private Loaded load(int restores) throws IOException {
    SuperBlock superBlock = readSuperBlock();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      List<Anchor> anchors = readAnchors(superBlock);
      Anchor anchor = newest(anchors);
      try {
        long written = anchors.size() == 2 ? 0 : JournalScan.newest(io, superBlock);
        Loaded loaded = load(restores, superBlock, anchor, written);
        if (loaded != null) {
          return loaded;
        }
      } catch (MalformedMessageException e) {
        if (readAnchor(superBlock).version() == anchor.version()) {
          throw new PfsException(
              Errno.EIO,
              "the volume's metadata is damaged: "
                  + e.getMessage()
                  + "; `polarj pfs fsck` lists the damage, and with --repair saves the rest; until"
                  + " then --damaged lets `polarj pfs ls`, cp and mount read the intact files",
              e);
        }
      }
    }
    throw new PfsException(
        Errno.EAGAIN, "the writer cut its journal faster than it could be read; try again");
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

  private static Anchor newest(List<Anchor> anchors) throws PfsException {
    return anchors.stream()
        .max(Comparator.comparingLong(Anchor::version))
        .orElseThrow(
            () -> new PfsException(Errno.EIO, "both anchor slots of the volume are damaged"));
  }

  /** Those of the valid slots. */
  private List<Anchor> readAnchors(SuperBlock superBlock) throws IOException {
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
   * Null when the writer has overwritten batches that were not read yet. {@code written}: a batch
   * that the journal has to lead to. From the older anchor on it does, if the newer one was torn
   * while it was written; if that was lost later, the journal may have been overwritten since.
   */
  private Loaded load(int restores, SuperBlock superBlock, Anchor anchor, long written)
      throws IOException {
    VolumeLayout layout = superBlock.layout();
    JournalReader journal = new JournalReader(io, superBlock, anchor);
    List<Map<Integer, MetadataObject>> changes = new ArrayList<>();
    TreeMap<Integer, MetadataObject> images =
        readHomes(layout, anchor, () -> journal.readAll(changes::add));
    if (readAnchor(superBlock).firstBatch() > journal.nextBatch()) {
      return null;
    }
    if (journal.nextBatch() <= written) {
      throw new MalformedMessageException("the newer anchor is lost, and the journal has gone on");
    }
    HomeImages homes = new HomeImages(layout, anchor.version());
    images.forEach(homes::load);
    for (Map<Integer, MetadataObject> change : changes) {
      homes.replay(change);
      images.putAll(change);
    }
    Namespace namespace = new Namespace(layout, superBlock.volumeBytes(), restores);
    images.values().removeIf(image -> image instanceof MetadataObject.Free);
    namespace.apply(images);
    return new Loaded(superBlock, anchor, namespace, homes, journal);
  }

  @FunctionalInterface
  private interface Step {
    void run() throws IOException;
  }

  /** Only as far as the anchor says that there are any: what came later is in the journal. */
  private TreeMap<Integer, MetadataObject> readHomes(
      VolumeLayout layout, Anchor anchor, Step afterEachPiece) throws IOException {
    TreeMap<Integer, MetadataObject> images = new TreeMap<>();
    ObjectHomes homes = ObjectHomes.of(layout, null);
    int from = 0;
    while (from < usedSectors(homes, anchor)) {
      int left = usedSectors(homes, anchor) - from;
      ObjectHomes.Run run = homes.runFrom(from, Math.min(PIECE_SECTORS, left));
      byte[] piece = io.readBytes(run.offset(), run.sectors() * VolumeLayout.SECTOR);
      int first = from * MetadataObject.PER_SECTOR;
      for (int i = 0; i < piece.length / MetadataObject.BYTES; i++) {
        MetadataObject object = home(piece, i, first + i);
        if (!(object instanceof MetadataObject.Free)) {
          images.put(first + i, object);
        }
      }
      afterEachPiece.run();
      from += run.sectors();
      homes = ObjectHomes.of(layout, images.get(Namespace.SIZE_OBJECT)); // it came first
    }
    return images;
  }

  private static int usedSectors(ObjectHomes homes, Anchor anchor) {
    int count =
        anchor.usedObjects() == Anchor.ALL_OBJECTS
            ? homes.objectCount()
            : Math.min(homes.objectCount(), anchor.usedObjects());
    return Math.ceilDiv(count, MetadataObject.PER_SECTOR);
  }

  private static MetadataObject home(byte[] piece, int index, int objectNo) {
    try {
      return MetadataObject.decode(piece, index * MetadataObject.BYTES);
    } catch (MalformedMessageException e) {
      throw new MalformedMessageException("object " + objectNo + ": " + e.getMessage());
    }
  }
}
