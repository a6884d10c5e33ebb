package io.polarj.engine.instance;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.trx.UndoLog;
import io.polarj.engine.trx.UndoSegments;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Creates the files of a database. The marker {@code /creating} exists from before the first file
 * is created until the last is durable. It distinguishes an interrupted creation, which is removed
 * and repeated, from a damaged database, which must be left untouched.
 */
final class NewDatabase {
  private static final String MARKER = "/creating";
  private static final List<String> DIRECTORIES = List.of("/redo", "/data");

  private NewDatabase() {}

  /** Whether a crash interrupted the creation. No user data was ever stored in that case. */
  static boolean unfinished(FileSystem fileSystem) {
    try {
      return fileSystem.exists(MARKER);
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the volume cannot be read", e);
    }
  }

  /** Durable on return. */
  static void create(DatabaseStorage storage, EngineConfig config, FormatLevel level) {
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
    Kernel.format(
        storage, config.kernel(), id.getMostSignificantBits(), id.getLeastSignificantBits());
    try (Kernel kernel =
        Kernel.open(storage, config.kernel(), Kernel.Environment.STANDALONE, WarmStart.cold())) {
      kernel.start();
      kernel.createSpace(Tablespaces.UNDO);
      UndoSegments.create(new UndoLog(Tablespaces.UNDO, kernel));
      kernel.createSpace(Tablespaces.DICTIONARY);
      Mtr mtr = kernel.begin();
      try {
        BTree.create(mtr, Tablespaces.DICTIONARY, Dictionary.INDEX_ID);
        mtr.commit();
      } finally {
        mtr.close();
      }
      Dictionary dictionary =
          new Dictionary(SystemPages.dictionaryTree(kernel, kernel.treeLatches()), 0);
      kernel.waitDurable(dictionary.markComplete());
      FormatUpgrade.raise(kernel, dictionary, level);
    }
  }
}
