package io.polarj.pfs.volume.meta;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.volume.format.MetadataObject.Inode;
import io.polarj.pfs.volume.format.VolumeLayout;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;

/**
 * An inode in memory. Its {@link Version} is replaced under the namespace's write lock and read
 * without a lock. Every data transfer holds {@link #io} in shared mode until it completes, which
 * works for asynchronous ones because stamps are not bound to a thread. Freeing blocks holds it
 * exclusively.
 */
public final class InodeState {
  private static final NavigableSet<Integer> NONE = Collections.emptyNavigableSet();

  private final long id;
  private final boolean directory;
  private volatile Locks locks;
  private volatile Version version;

  /** The newest version that was not {@linkplain Version#isBeingFreed being freed}. */
  private volatile Version whole;

  /** The time of the last in-place write since the last image, or 0. */
  private volatile long writtenMillis;

  private volatile long changedBy;

  private volatile Appended appended;

  /** For a directory, its entries by name. */
  private final NavigableMap<String, Child> children;

  /** The map that the namespace assembles from several objects, before it is published. */
  private ExtentMap nextMap = ExtentMap.EMPTY;

  /** The numbers of the file's extent objects that have free positions. */
  private NavigableSet<Integer> objectsWithSpace = NONE;

  private final Namespace owner;
  private int opens;
  private long known;
  private long parent;
  private volatile boolean removed;

  /**
   * The inode after one transaction. Read the size and the map from the same version, since a newer
   * one may be published at any time.
   */
  public record Version(Inode image, ExtentMap map) {
    public long size() {
      return image.size();
    }

    /** Whether the file is unlinked and some, but not all, of its blocks have been freed. */
    public boolean isBeingFreed() {
      return image.links() == 0 && image.truncating();
    }
  }

  /**
   * The sectors of an append whose data the journal may carry.
   *
   * @param from the file offset of the first byte
   * @param to the file offset after the last byte
   */
  public record Appended(long from, long to, long transaction) {
    public boolean touches(long offset, long bytes) {
      return offset < to && offset + bytes > from;
    }
  }

  /** A directory entry. {@code partObject} holds the remainder of a long name, or is 0. */
  public record Child(int entryObject, int partObject, long inode) {}

  InodeState(Namespace owner, Inode image) {
    this.owner = owner;
    this.id = image.id();
    this.directory = image.directory();
    this.version = new Version(image, ExtentMap.EMPTY);
    this.whole = version;
    this.children = directory ? new TreeMap<>() : null;
  }

  public long id() {
    return id;
  }

  public boolean directory() {
    return directory;
  }

  /** Whether this state belongs to that namespace, and not to one loaded earlier. */
  public boolean at(Namespace namespace) {
    return owner == namespace;
  }

  /** The volume's restore count when this state was loaded. */
  public int restores() {
    return owner.restores();
  }

  public StampedLock io() {
    return locks().io;
  }

  /**
   * Held while the file grows or fills a hole, so that one thread at a time allocates for it. Taken
   * before {@link #io}.
   */
  public ReentrantLock growth() {
    return locks().growth;
  }

  /** Held while a write transfers its data. Taken after {@link #io}, which writers may share. */
  public SectorLocks writes() {
    return locks().writes;
  }

  /** Created lazily, because most files are never read or written. */
  private static final class Locks {
    final StampedLock io = new StampedLock();
    final ReentrantLock growth = new ReentrantLock();
    final SectorLocks writes = new SectorLocks(VolumeLayout.SECTOR);
  }

  private Locks locks() {
    Locks made = locks;
    if (made == null) {
      synchronized (this) {
        made = locks;
        if (made == null) {
          made = new Locks();
          locks = made;
        }
      }
    }
    return made;
  }

  public Version version() {
    return version;
  }

  /** Like {@link #version}, but for a file that is being freed, its version before that began. */
  public Version whole() {
    return whole;
  }

  public ExtentMap map() {
    return version.map();
  }

  public long size() {
    return version.size();
  }

  /**
   * The modification time. It includes in-place writes that are not journaled yet, which override
   * even a time that was set to the future.
   */
  public long modifiedMillis() {
    long written = writtenMillis;
    return written == 0 ? version.image().modifiedMillis() : written;
  }

  /**
   * Records an in-place write. Its time is journaled with the next change or when a handle closes.
   */
  public void written(long nowMillis) {
    if (writtenMillis != nowMillis) {
      writtenMillis = nowMillis;
    }
  }

  /** Whether the modification time is not journaled yet. */
  public boolean hasUnjournaledTime() {
    return modifiedMillis() != version.image().modifiedMillis();
  }

  public int links() {
    return version.image().links();
  }

  /** The entries that have been read. */
  NavigableMap<String, Child> children() {
    return children;
  }

  public Access access() {
    return version.image().access();
  }

  /**
   * The newest transaction that changed or linked the inode, or 0 if this mount has made none. It
   * is set before the change is published. A caller that reads it last and waits for that
   * transaction therefore relies on nothing that a crash could undo.
   */
  public long changedBy() {
    return changedBy;
  }

  void changedBy(long transaction) {
    changedBy = Math.max(changedBy, transaction); // A link that is read late has no transaction.
  }

  /** The newest append, or null. */
  public Appended appended() {
    return appended;
  }

  /** Must be set before the size that includes the append is published. */
  public void appended(Appended newest) {
    appended = newest;
  }

  ExtentMap nextMap() {
    return nextMap;
  }

  void nextMap(ExtentMap changed) {
    nextMap = changed;
  }

  /** Publishes the image together with the next map. */
  void set(Inode image) {
    version = new Version(image, nextMap);
    whole = version.isBeingFreed() ? whole : version;
    writtenMillis = 0;
  }

  NavigableSet<Integer> objectsWithSpace() {
    return objectsWithSpace;
  }

  void setHasSpace(int objectNo, boolean hasSpace) {
    if (hasSpace) {
      objectsWithSpace = objectsWithSpace == NONE ? new TreeSet<>() : objectsWithSpace;
      objectsWithSpace.add(objectNo);
    } else if (objectsWithSpace != NONE) {
      objectsWithSpace.remove(objectNo);
    }
  }

  /**
   * Whether the inode has been freed, as an open handle on a read-only mount finds after the writer
   * has removed the file.
   */
  public boolean removed() {
    return removed;
  }

  void remove() {
    removed = true;
  }

  /** The open handles of this mount. Guarded by the namespace's write lock. */
  public int opens() {
    return opens;
  }

  public void opened() {
    opens++;
  }

  public void closed() {
    opens--;
  }

  /**
   * Adds references by inode ID, or drops them if negative. Called under the namespace's lock,
   * which lookups hold in shared mode.
   */
  public synchronized void known(long times) {
    known += times;
  }

  /** Under the namespace's write lock. */
  public boolean isKnown() {
    return known > 0;
  }

  /** Whether the inode must be kept even without links. Under the namespace's write lock. */
  public boolean inUse() {
    return opens > 0 || known > 0;
  }

  void adoptHandles(InodeState before) {
    opens += before.opens;
    known += before.known;
  }

  /** For a directory, the ID of its parent. */
  long parent() {
    return parent;
  }

  void parent(long directory) {
    parent = directory;
  }
}
