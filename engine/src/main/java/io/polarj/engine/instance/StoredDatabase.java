package io.polarj.engine.instance;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.space.DatabaseHeader;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.trx.UndoLog;
import io.polarj.engine.trx.UndoSegments;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Creates and opens the database of a volume.
 *
 * <p>The marker {@code /creating} exists from before the first file is created until the last is
 * durable. It distinguishes an interrupted creation, which is removed and repeated, from a damaged
 * database, which must be left untouched.
 */
public final class StoredDatabase {
  private static final String MARKER = "/creating";
  private static final List<String> DIRECTORIES = List.of("/redo", "/data");

  private StoredDatabase() {}

  /** Creates a database on an empty volume and opens it. */
  public static PrimaryEngine create(FileSystem fileSystem, EngineConfig config) {
    return create(fileSystem, config, FormatLevel.NEWEST);
  }

  /** Creates a database that releases from {@code level} on can read. */
  public static PrimaryEngine create(
      FileSystem fileSystem, EngineConfig config, FormatLevel level) {
    return create(DatabaseStorage.onVolume(fileSystem), config, level);
  }

  public static PrimaryEngine create(
      DatabaseStorage storage, EngineConfig config, FormatLevel level) {
    format(storage, config, level);
    return open(storage, config);
  }

  /** Opens and recovers the database of a volume without replicas. */
  public static PrimaryEngine open(FileSystem fileSystem, EngineConfig config) {
    return open(DatabaseStorage.onVolume(fileSystem), config);
  }

  public static PrimaryEngine open(DatabaseStorage storage, EngineConfig config) {
    return new PrimaryEngine(
        PrimaryComponents.open(
            storage, config, /* held= */ false, ReplicaMemory.none(), SystemClock.INSTANCE));
  }

  /**
   * Opens the database of a volume that may have replicas. No page is flushed, nothing is purged
   * and no redo is removed until the caller has set the {@link PrimaryEngine#bounds}.
   */
  public static PrimaryEngine openHeld(FileSystem fileSystem, EngineConfig config) {
    return openHeld(DatabaseStorage.onVolume(fileSystem), config, ReplicaMemory.none());
  }

  /** Opens the database on a promoted node. If this fails, the caller closes the lent pages. */
  public static PrimaryEngine openHeld(
      DatabaseStorage storage, EngineConfig config, ReplicaMemory lent) {
    return openHeld(storage, config, lent, SystemClock.INSTANCE);
  }

  public static PrimaryEngine openHeld(
      DatabaseStorage storage, EngineConfig config, ReplicaMemory lent, Clock clock) {
    return new PrimaryEngine(
        PrimaryComponents.open(storage, config, /* held= */ true, lent, clock));
  }

  /** Whether the volume has a database whose creation was completed. */
  public static boolean exists(FileSystem fileSystem) {
    try {
      return fileSystem.exists(CheckpointFile.PATH) && !fileSystem.exists(MARKER);
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the volume cannot be read", e);
    }
  }

  /** Durable on return. */
  private static void format(DatabaseStorage storage, EngineConfig config, FormatLevel level) {
    FileSystem fileSystem = storage.volume();
    try {
      if (fileSystem.exists(MARKER)) {
        removeFiles(fileSystem);
      } else {
        requireNoFiles(fileSystem);
        fileSystem.open(MARKER, Set.of(OpenMode.WRITE, OpenMode.CREATE)).close();
      }
      createFiles(storage, config, level);
      fileSystem.unlink(MARKER);
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the database cannot be created", e);
    }
  }

  private static void requireNoFiles(FileSystem fileSystem) throws IOException {
    if (fileSystem.exists(CheckpointFile.PATH)) {
      throw new EngineException.AlreadyExists(CheckpointFile.PATH + ": the volume has a database");
    }
    for (String directory : DIRECTORIES) {
      if (fileSystem.exists(directory) && !fileSystem.readdir(directory).isEmpty()) {
        throw new EngineException.AlreadyExists(
            directory + " has files of a database whose " + CheckpointFile.PATH + " is missing");
      }
    }
  }

  private static void removeFiles(FileSystem fileSystem) throws IOException {
    for (String directory : DIRECTORIES) {
      if (fileSystem.exists(directory)) {
        for (FileStat file : fileSystem.readdir(directory)) {
          fileSystem.unlink(directory + "/" + file.name());
        }
      }
    }
    if (fileSystem.exists(CheckpointFile.PATH)) {
      fileSystem.unlink(CheckpointFile.PATH);
    }
  }

  private static void createFiles(DatabaseStorage storage, EngineConfig config, FormatLevel level) {
    UUID id = UUID.randomUUID();
    KernelFormat.format(
        storage, config.kernel(), id.getMostSignificantBits(), id.getLeastSignificantBits());
    try (Kernel kernel =
        Kernel.open(storage, config.kernel(), Kernel.Environment.STANDALONE, WarmStart.cold())) {
      kernel.start();
      kernel.spaces().create(Tablespaces.UNDO);
      UndoSegments.create(new UndoLog(Tablespaces.UNDO, kernel));
      kernel.spaces().create(Tablespaces.DICTIONARY);
      try (Mtr mtr = kernel.begin()) {
        BTree.create(mtr, Tablespaces.DICTIONARY, Dictionary.INDEX_ID);
        if (level.atLeast(FormatLevel.V0_7)) {
          DatabaseHeader.TRACE_FROM.write(mtr, DatabaseHeader.NO_TABLESPACE);
        }
        mtr.commit();
      }
      Dictionary dictionary =
          new Dictionary(SystemPages.dictionaryTree(kernel, kernel.treeLatches()), 0);
      kernel.redo().waitDurable(dictionary.markComplete());
      FormatUpgrade.raise(kernel, dictionary, level);
    }
  }
}
