package io.polarj.pfs.volume.meta;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.Entry;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.MetadataObject.Inode;
import io.polarj.pfs.volume.format.MetadataObject.NamePart;
import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A metadata transaction under construction: the after-images of the objects that it changes. It is
 * built and applied under the namespace's write lock, then journaled as one unit (F1).
 */
public final class Change {
  private final Namespace namespace;
  private final NavigableMap<Integer, MetadataObject> images = new TreeMap<>();

  public Change(Namespace namespace) {
    this.namespace = namespace;
  }

  public NavigableMap<Integer, MetadataObject> images() {
    return images;
  }

  /** The object, including this change's modifications. */
  MetadataObject object(int objectNo) {
    MetadataObject image = images.get(objectNo);
    return image == null ? namespace.object(objectNo) : image;
  }

  /** Reserves a free object number for this change. */
  int reserveObject() {
    int objectNo = namespace.freeObject(images);
    if (objectNo < 0) {
      throw new Namespace.OutOfObjectsException(namespace.objectCount());
    }
    images.put(objectNo, MetadataObject.FREE);
    return objectNo;
  }

  /** Creates an inode and returns its ID. */
  public long createInode(boolean directory, long nowMillis, Access access) {
    int objectNo = reserveObject();
    long id = idFor(objectNo);
    images.put(objectNo, new Inode(id, directory, 1, 0, nowMillis, 0, List.of(), access, false));
    return id;
  }

  /** Creates a file whose content has already been written. */
  public long createInode(long nowMillis, long size, Extent content, Access access) {
    int objectNo = reserveObject();
    long id = idFor(objectNo);
    images.put(
        objectNo, new Inode(id, false, 1, size, nowMillis, 1, List.of(content), access, false));
    return id;
  }

  private long idFor(int objectNo) {
    return ((long) namespace.nextGeneration() << 32) | objectNo;
  }

  /** Adds a directory entry, and updates the directory's modification time. */
  public void addName(InodeState directory, String name, long inode, long nowMillis) {
    touch(directory, nowMillis);
    int objectNo = reserveObject();
    byte[][] pieces = MetadataObject.pieces(name);
    int part = 0;
    if (pieces.length > 1) {
      part = reserveObject();
      images.put(part, new NamePart(pieces[1]));
    }
    images.put(objectNo, new Entry(directory.id(), inode, pieces[0], part));
  }

  /** Records the volume's new size. */
  public void resize(long volumeBytes) {
    images.put(
        Namespace.SIZE_OBJECT, new MetadataObject.VolumeSize(volumeBytes, namespace.addedSlots()));
  }

  /** Adds a slot area, which must already be zeroed. */
  public void addSlots(SlotArea area) {
    List<SlotArea> areas = new ArrayList<>(namespace.addedSlots());
    areas.add(area);
    images.put(
        Namespace.SIZE_OBJECT, new MetadataObject.VolumeSize(namespace.volumeBytes(), areas));
  }

  public void removeName(InodeState directory, String name, long nowMillis) {
    touch(directory, nowMillis);
    InodeState.Child child = directory.children().get(name);
    images.put(child.entryObject(), MetadataObject.FREE);
    if (child.partObject() != 0) {
      images.put(child.partObject(), MetadataObject.FREE);
    }
  }

  private void touch(InodeState inode, long nowMillis) {
    update(inode, inode.size(), nowMillis, inode.links());
  }

  /** Gives an inode a new size, time and link count. */
  public void update(InodeState inode, long size, long modifiedMillis, int links) {
    update(inode, size, modifiedMillis, links, inode.access());
  }

  private void update(InodeState inode, long size, long modifiedMillis, int links, Access access) {
    int objectNo = MetadataObject.objectOf(inode.id());
    Inode image = (Inode) object(objectNo);
    images.put(
        objectNo,
        new Inode(
            inode.id(),
            inode.directory(),
            links,
            size,
            modifiedMillis,
            image.extentCount(),
            image.extents(),
            access,
            false));
  }

  /** Fills holes of a file with blocks. A transaction may call this or {@link #takeBlocks} once. */
  public void addBlocks(InodeState inode, List<Extent> runs) {
    ExtentPlacement places = new ExtentPlacement(this, inode);
    runs.forEach(places::add);
    places.store();
  }

  /**
   * Removes a file's blocks [from, to) and returns them. Removes only some if their extents are
   * stored in more than {@code objects} objects.
   */
  public List<Extent> takeBlocks(InodeState inode, int from, int to, int objects) {
    ExtentPlacement places = new ExtentPlacement(this, inode);
    List<Extent> removed = places.remove(from, to, objects);
    places.store();
    return removed;
  }

  /** Records that later transactions, or the next mount, must free more blocks beyond the size. */
  public void markTruncating(InodeState inode) {
    images.computeIfPresent(
        MetadataObject.objectOf(inode.id()), (no, image) -> ((Inode) image).whileTruncating());
  }

  /** Sets an inode's permissions. */
  public void access(InodeState inode, Access access) {
    update(inode, inode.size(), inode.modifiedMillis(), inode.links(), access);
  }

  /** Frees an inode and its extent objects. The caller releases its blocks once this is durable. */
  public void removeInode(InodeState inode) {
    for (ExtentNode node : inode.map().touching(0, Integer.MAX_VALUE)) {
      images.put(node.objectNo(), MetadataObject.FREE);
    }
    images.put(MetadataObject.objectOf(inode.id()), MetadataObject.FREE);
  }
}
