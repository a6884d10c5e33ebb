package io.polarj.engine.buffer;

import io.polarj.engine.background.FileTasks;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.OutOfSpaceState;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The tablespaces of a volume, by id. Each file is opened on first use. Thread-safe. */
public final class Tablespaces implements AutoCloseable {
  public static final int DICTIONARY = 1;
  public static final int UNDO = 2;

  /** Lower ids are reserved for the engine. */
  public static final int FIRST_TABLE = 16;

  private final FileSystem fileSystem;
  private final boolean readOnly;
  private final boolean holdPages;
  private final ConcurrentHashMap<Integer, Tablespace> open = new ConcurrentHashMap<>();

  /** Ids are consecutive and never reused, so each costs one bit. Guarded by itself. */
  private final BitSet dropped = new BitSet();

  private final Set<Integer> toRemove = ConcurrentHashMap.newKeySet();

  public Tablespaces(FileSystem fileSystem, boolean readOnly) {
    this(fileSystem, readOnly, true);
  }

  /** Tablespaces whose files only record a name and a size, because their pages are elsewhere. */
  public static Tablespaces withoutPages(FileSystem fileSystem, boolean readOnly) {
    return new Tablespaces(fileSystem, readOnly, false);
  }

  private Tablespaces(FileSystem fileSystem, boolean readOnly, boolean holdPages) {
    this.holdPages = holdPages;
    this.fileSystem = fileSystem;
    this.readOnly = readOnly;
  }

  /** The path of a tablespace's file. A table's tablespace has the table's id. */
  public static String path(int spaceId) {
    return switch (spaceId) {
      case DICTIONARY -> "/data/dictionary.pjd";
      case UNDO -> "/data/undo.pju";
      default -> "/data/t" + Integer.toUnsignedString(spaceId) + ".pjt";
    };
  }

  public boolean exists(int spaceId) {
    if (open.containsKey(spaceId)) {
      return true;
    }
    if (isDropped(spaceId)) {
      return false;
    }
    try {
      return fileSystem.exists(path(spaceId));
    } catch (IOException e) {
      throw new EngineException.StorageFailure(path(spaceId) + " cannot be looked up", e);
    }
  }

  /** Throws {@code StorageFailure} if the tablespace's file cannot be opened. */
  public Tablespace of(int spaceId) {
    Tablespace known = open.get(spaceId);
    return known != null ? known : open.computeIfAbsent(spaceId, id -> openFile(id, false));
  }

  /**
   * Creates the file. Throws {@code AlreadyExists}. It waits for the file system outside the map,
   * whose locks would otherwise serialize concurrent creations.
   */
  public Tablespace create(int spaceId) {
    Tablespace created = openFile(spaceId, true);
    Tablespace openedMeanwhile = open.putIfAbsent(spaceId, created);
    if (openedMeanwhile == null) {
      return created;
    }
    closeFile(created);
    return openedMeanwhile;
  }

  private Tablespace openFile(int spaceId, boolean create) {
    String path = path(spaceId);
    if (isDropped(spaceId)) {
      throw new EngineException.TableChanged("in tablespace " + path);
    }
    try {
      Set<OpenMode> modes =
          create
              ? Set.of(OpenMode.READ, OpenMode.WRITE, OpenMode.CREATE, OpenMode.EXCLUSIVE)
              : readOnly
                  ? Set.of(OpenMode.READ, OpenMode.AS_OF_REFRESH)
                  : Set.of(OpenMode.READ, OpenMode.WRITE);
      if (readOnly) {
        fileSystem.refresh(); // From here on, reads see all pages up to the starting checkpoint.
      }
      // Full disks must refuse the growth of undo and not its flush: only a checkpoint lets it
      // shrink.
      return new Tablespace(spaceId, fileSystem.open(path, modes), holdPages && spaceId == UNDO);
    } catch (PfsException e) {
      if (e.errno() == Errno.EEXIST) {
        throw new EngineException.AlreadyExists(path);
      }
      if (e.errno() == Errno.ENOSPC) {
        throw new EngineException.NoSpace(path + " cannot be created: " + e.reason(), e);
      }
      throw new EngineException.StorageFailure("tablespace " + path + " cannot be opened", e);
    } catch (IOException e) {
      throw new EngineException.StorageFailure("tablespace " + path + " cannot be opened", e);
    }
  }

  /**
   * Marks the tablespace as dropped, so that its pages are no longer written. Returns it if it was
   * open, and otherwise null. Its file stays open for current users until {@link #closeFile}.
   */
  Tablespace forget(int spaceId) {
    synchronized (dropped) {
      dropped.set(spaceId);
    }
    return open.remove(spaceId);
  }

  /** Permanent, because ids are never reused. */
  boolean isDropped(int spaceId) {
    synchronized (dropped) {
      return spaceId >= 0 && dropped.get(spaceId);
    }
  }

  void refresh() throws IOException {
    fileSystem.refresh();
  }

  /**
   * Removes a dropped tablespace's file. Full disks postpone that to {@link #removeDroppedFiles}.
   */
  public void remove(int spaceId) {
    toRemove.add(spaceId);
    try {
      unlink(spaceId);
      toRemove.remove(spaceId);
    } catch (EngineException.StorageFailure e) {
      if (OutOfSpaceState.outOfSpaceMessage(e) == null) {
        throw e;
      }
    }
  }

  /** Repeats the removals that have failed. */
  @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // The collection is concurrent.
  public void removeDroppedFiles() {
    for (int spaceId : toRemove) {
      unlink(spaceId);
      toRemove.remove(spaceId);
    }
  }

  private void unlink(int spaceId) {
    try {
      fileSystem.unlink(path(spaceId));
    } catch (PfsException e) {
      if (e.errno() != Errno.ENOENT) {
        throw new EngineException.StorageFailure(path(spaceId) + " cannot be removed", e);
      }
    } catch (IOException e) {
      throw new EngineException.StorageFailure(path(spaceId) + " cannot be removed", e);
    }
  }

  static void closeFile(Tablespace space) {
    try {
      space.file().close();
    } catch (IOException e) {
      // Closing stores the modification time, which the engine does not need.
      if (OutOfSpaceState.outOfSpaceMessage(e) == null) {
        throw new EngineException.StorageFailure(space.path() + " cannot be closed", e);
      }
    }
  }

  @Override
  public void close() {
    FileTasks.forEach(List.copyOf(open.values()), Tablespaces::closeFile);
    open.clear();
  }
}
