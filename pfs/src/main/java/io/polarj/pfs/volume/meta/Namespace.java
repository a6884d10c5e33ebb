package io.polarj.pfs.volume.meta;

import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.Entry;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.MetadataObject.Extents;
import io.polarj.pfs.volume.format.MetadataObject.Free;
import io.polarj.pfs.volume.format.MetadataObject.Inode;
import io.polarj.pfs.volume.format.MetadataObject.NamePart;
import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.pfs.volume.format.MetadataObject.VolumeSize;
import io.polarj.pfs.volume.format.ObjectSlots;
import io.polarj.pfs.volume.format.SlotKey;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.platform.net.MalformedMessageException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * All metadata objects of a mounted volume, with indexes of inodes by ID and entries by directory.
 * It changes only through {@link #apply}, with after-images, in the same way on a read-write mount
 * and on a read-only one that follows the journal. The owner's lock guards it.
 *
 * <p>A mount with an index begins with the directories. A query that needs other objects throws
 * {@link UnreadException}, so a change must make its queries before it has any effect.
 */
public final class Namespace {
  /**
   * The root directory: object 1, generation 1. Object 0 is the volume's size, so that 0 can mean
   * none.
   */
  public static final long ROOT = (1L << 32) | 1;

  /** The object that holds the volume's size. */
  public static final int SIZE_OBJECT = 0;

  private final VolumeLayout layout;
  private final int restores;
  private MetadataObject[] objects;
  private final BitSet used = new BitSet();
  private final Map<Long, InodeState> inodes = new HashMap<>();

  /** The IDs of the inodes that have no links or an unfinished truncation. */
  private final Set<Long> unfinished = new TreeSet<>();

  private final UnreadObjects unread;
  private long generation;
  private volatile long volumeBytes;
  private int lowestFree = 1;
  private long usedBlocks;

  /** {@code volumeBytes} is the size at mkfs, and {@code restores} the volume's restore count. */
  public Namespace(VolumeLayout layout, long volumeBytes, int restores) {
    this(layout, volumeBytes, restores, new UnreadObjects(new long[0]));
  }

  public Namespace(VolumeLayout layout, long volumeBytes, int restores, UnreadObjects unread) {
    this.layout = layout;
    this.unread = unread;
    this.restores = restores;
    this.volumeBytes = volumeBytes;
    objects = new MetadataObject[layout.objectCount()];
    used.set(0);
    used.or(unread.all());
  }

  public UnreadObjects unread() {
    return unread;
  }

  public boolean isComplete() {
    return unread.isEmpty();
  }

  public void requireAll() {
    require(unread.all());
  }

  /** Requires the inodes and extents of all these files at once. */
  public void requireFiles(Stream<Long> ids) {
    if (!isComplete()) {
      long[] groups =
          ids.filter(id -> !inodes.containsKey(id)).mapToLong(SlotKey::ofFile).sorted().toArray();
      if (groups.length > 0) {
        require(unread.select(key -> Arrays.binarySearch(groups, SlotKey.group(key)) >= 0));
      }
    }
  }

  private void require(BitSet missing) {
    if (!missing.isEmpty()) {
      throw new UnreadException(this, missing);
    }
  }

  /** The directory's entry of that name, or null. */
  public InodeState.Child child(InodeState directory, String name) {
    InodeState.Child child = directory.children().get(name);
    if (child == null && !isComplete()) {
      long wanted = SlotKey.ofName(directory.id(), MetadataObject.pieces(name)[0]);
      require(unread.select(key -> key == wanted));
    }
    return child;
  }

  public NavigableMap<String, InodeState.Child> children(InodeState directory) {
    if (!isComplete()) {
      long wanted = SlotKey.ofDirectory(directory.id());
      require(unread.select(key -> SlotKey.group(key) == wanted));
    }
    return directory.children();
  }

  public MetadataObject object(int objectNo) {
    MetadataObject object = objects[objectNo];
    return object == null ? MetadataObject.FREE : object;
  }

  /** All objects in use, by number. */
  public NavigableMap<Integer, MetadataObject> images() {
    NavigableMap<Integer, MetadataObject> images = new TreeMap<>();
    used.stream()
        .filter(number -> objects[number] != null)
        .forEach(number -> images.put(number, objects[number]));
    return images;
  }

  public int objectCount() {
    return objects.length;
  }

  public VolumeLayout layout() {
    return layout;
  }

  /** The slot areas added since mkfs. */
  public List<SlotArea> addedSlots() {
    return slots().added();
  }

  public ObjectSlots slots() {
    return ObjectSlots.of(layout, objects[SIZE_OBJECT]);
  }

  /** Applies durable images: a transaction of the writer, or the whole volume at mount. */
  public void apply(Map<Integer, MetadataObject> images) {
    apply(images, 0);
  }

  /**
   * Applies the after-images of one transaction. {@code number} becomes {@link
   * InodeState#changedBy()}.
   */
  public void apply(Map<Integer, MetadataObject> newer, long number) {
    Map<Integer, MetadataObject> images =
        isComplete() ? newer : unread.admit(newer, inodes::containsKey);
    if (images.get(SIZE_OBJECT) instanceof VolumeSize size) {
      objects = Arrays.copyOf(objects, ObjectSlots.of(layout, size).objectCount());
    }
    for (Map.Entry<Integer, MetadataObject> image : images.entrySet()) {
      int objectNo = image.getKey();
      boolean placed =
          image.getValue() instanceof VolumeSize ? objectNo == SIZE_OBJECT : objectNo > 0;
      if (!placed || objectNo >= objects.length) {
        throw new MalformedMessageException("metadata object number " + objectNo);
      }
      MetadataObject old = object(objectNo);
      forget(objectNo, old);
      takeExtents(objectNo, old, image.getValue());
    }
    images.forEach(this::put);
    images.forEach((objectNo, image) -> announce(objectNo, image, number));
    // Entries and extents refer to other objects of the same transaction, so they come last.
    images.forEach(this::connect);
  }

  private void forget(int objectNo, MetadataObject old) {
    if (old instanceof Entry entry) {
      InodeState directory = inodes.get(entry.directory());
      if (directory != null) {
        String name = nameOf(entry);
        InodeState.Child child = directory.children().get(name);
        if (child != null && child.entryObject() == objectNo) {
          directory.children().remove(name);
        }
      }
    }
  }

  /** Removes the extents that the object loses from their file's next map. */
  private void takeExtents(int objectNo, MetadataObject old, MetadataObject image) {
    InodeState state = concerned(old);
    if (state == null) {
      return;
    }
    state.setHasSpace(objectNo, false);
    boolean same = concerned(image) == state;
    for (Extent extent : old.extents()) {
      if (!same || !image.extents().contains(extent)) {
        state.nextMap(state.nextMap().without(extent));
      }
    }
  }

  /** The inode that an object refers to, or null. */
  private InodeState concerned(MetadataObject object) {
    return switch (object) {
      case Inode inode -> inodes.get(inode.id());
      case Extents more -> inodes.get(more.inode());
      case Entry entry -> inodes.get(entry.inode());
      default -> null;
    };
  }

  private void put(int objectNo, MetadataObject image) {
    MetadataObject old = object(objectNo);
    if (old instanceof Inode was && !(image instanceof Inode is && is.id() == was.id())) {
      InodeState gone = inodes.remove(was.id());
      unfinished.remove(was.id());
      if (gone != null) {
        usedBlocks -= gone.map().blocks();
        gone.remove();
      }
    }
    objects[objectNo] = image instanceof Free ? null : image;
    used.set(objectNo, !(image instanceof Free) || unread.isPart(objectNo));
    if (!used.get(objectNo)) {
      lowestFree = Math.min(lowestFree, objectNo);
    }
    if (image instanceof Inode inode) {
      if (MetadataObject.objectOf(inode.id()) != objectNo) {
        throw new MalformedMessageException("inode " + inode.id() + " in object " + objectNo);
      }
      inodes.computeIfAbsent(inode.id(), id -> new InodeState(this, inode));
      if (inode.isUnfinished()) {
        unfinished.add(inode.id());
      } else {
        unfinished.remove(inode.id());
      }
    }
  }

  /**
   * Stages an image in its inode's next map. Concurrent readers see either the old or the new
   * version of the inode.
   */
  private void announce(int objectNo, MetadataObject image, long number) {
    InodeState state = concerned(image);
    if (state == null) {
      return;
    }
    state.changedBy(number);
    for (Extent extent : image.extents()) {
      state.nextMap(state.nextMap().with(extent, objectNo));
    }
    if (image instanceof Extents more) {
      state.setHasSpace(objectNo, more.extents().size() < MetadataObject.MORE_EXTENTS);
    }
  }

  private void connect(int objectNo, MetadataObject image) {
    switch (image) {
      case Inode inode -> show(inodes.get(inode.id()), inode);
      case Extents more -> {} // their inode is in the same transaction
      case Entry entry -> {
        InodeState directory = inodes.get(entry.directory());
        if (directory == null || !directory.directory()) {
          throw new MalformedMessageException(
              "entry " + objectNo + " of missing directory " + entry.directory());
        }
        directory
            .children()
            .put(nameOf(entry), new InodeState.Child(objectNo, entry.nextPart(), entry.inode()));
        InodeState named = inodes.get(entry.inode());
        if (named != null) {
          named.parent(entry.directory());
        }
      }
      case VolumeSize size -> volumeBytes = Math.max(volumeBytes, size.bytes());
      case NamePart part -> {}
      case Free free -> {}
    }
  }

  /** Publishes the inode, once all of its extents are in its next map. */
  private void show(InodeState state, Inode inode) {
    if (state.nextMap().size() != inode.extentCount()) {
      throw new MalformedMessageException(
          "inode %d has %d extents, but counts %d"
              .formatted(inode.id(), state.nextMap().size(), inode.extentCount()));
    }
    usedBlocks += state.nextMap().blocks() - state.map().blocks();
    state.set(inode);
  }

  /** The data blocks used by files and added slot areas. */
  public long usedBlocks() {
    return usedBlocks + unread.blocks() + addedSlots().stream().mapToLong(SlotArea::blocks).sum();
  }

  private String nameOf(Entry entry) {
    if (entry.nextPart() == 0) {
      return new String(entry.name(), StandardCharsets.UTF_8);
    }
    if (!(object(entry.nextPart()) instanceof NamePart part)) {
      throw new MalformedMessageException("a long name lacks its second part");
    }
    byte[] whole = Arrays.copyOf(entry.name(), entry.name().length + part.name().length);
    System.arraycopy(part.name(), 0, whole, entry.name().length, part.name().length);
    return new String(whole, StandardCharsets.UTF_8);
  }

  /** The size of the volume as the file system uses it. */
  public long volumeBytes() {
    return volumeBytes;
  }

  /** Null if the inode does not exist. */
  public InodeState inode(long id) {
    InodeState inode = inodes.get(id);
    if (inode == null) {
      requireFiles(Stream.of(id));
    }
    return inode;
  }

  /** Like {@link #inode}, for one that this mount has returned earlier. Never throws. */
  public InodeState knownInode(long id) {
    return inodes.get(id);
  }

  /**
   * The current state of an inode from an earlier namespace, or null if it is gone. After a restore
   * its ID may belong to another file, because generations continue from the snapshot's.
   */
  public InodeState successor(InodeState before) {
    if (before.at(this)) {
      return before;
    }
    return before.restores() == restores ? inodes.get(before.id()) : null;
  }

  /** The volume's restore count when this was loaded. */
  public int restores() {
    return restores;
  }

  /** The inodes that have been read. */
  public Collection<InodeState> inodes() {
    return inodes.values();
  }

  /** Whether a directory is the other inode or one of its descendants. */
  public boolean isWithin(InodeState directory, InodeState above) {
    if (!above.directory()) {
      return false;
    }
    requireAll(); // Only its entry names a directory's parent.
    InodeState at = directory;
    // Only a cycle, which damage can create, makes the path longer than this.
    for (int steps = 0; at != null && steps < objects.length; steps++) {
      if (at == above) {
        return true;
      }
      at = at.id() == ROOT ? null : inodes.get(at.parent());
    }
    return at != null;
  }

  /** Takes over the open handles and references from before a reload. */
  public void adoptHandles(Namespace before) {
    for (InodeState old : before.inodes()) {
      InodeState now = old.inUse() ? successor(old) : null;
      if (now != null) {
        now.adoptHandles(old);
      }
    }
  }

  public long files() {
    return inodes.size() + unread.files();
  }

  /** The inodes without links, which were removed while open or left by a crash. */
  public List<InodeState> orphans() {
    requireFiles(
        unread
            .parts()
            .flatMap(part ->
                part instanceof Inode inode && inode.isUnfinished()
                    ? Stream.of(inode.id())
                    : Stream.empty()));
    return unfinished.stream().map(inodes::get).filter(inode -> inode.links() == 0).toList();
  }

  public int freeObjects() {
    return objects.length - used.cardinality();
  }

  /** The files with an unfinished truncation. {@link #orphans} has required them. */
  public List<InodeState> truncating() {
    return unfinished.stream()
        .map(inodes::get)
        .filter(inode ->
            object(MetadataObject.objectOf(inode.id())) instanceof Inode image
                && image.truncating())
        .toList();
  }

  /** A free object number that is not in {@code reserved}, or -1. */
  int freeObject(Map<Integer, MetadataObject> reserved) {
    int at = used.nextClearBit(lowestFree);
    lowestFree = at;
    while (at < objects.length && reserved.containsKey(at)) {
      at = used.nextClearBit(at + 1);
    }
    return at < objects.length ? at : -1;
  }

  /** One counter serves all inodes, so that the ID of a removed one is never reused. */
  int nextGeneration() {
    return (int) ++generation;
  }

  /** Sets the newest generation assigned before this mount. */
  public void generation(long newest) {
    generation = newest;
  }

  /** The query must be repeated once these objects have been read. */
  public static final class UnreadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Namespace namespace;
    private final BitSet objects;

    UnreadException(Namespace namespace, BitSet objects) {
      super("metadata objects are not read yet", null, false, false);
      this.namespace = namespace;
      this.objects = objects;
    }

    public Namespace namespace() {
      return namespace;
    }

    public BitSet objects() {
      return objects;
    }
  }

  /** All metadata slots are in use. */
  public static final class OutOfObjectsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int objectCount;

    OutOfObjectsException(int objectCount) {
      super("none of " + objectCount + " metadata objects is free", null, false, false);
      this.objectCount = objectCount;
    }

    /** The number of slots at the time. */
    public int objectCount() {
      return objectCount;
    }
  }
}
