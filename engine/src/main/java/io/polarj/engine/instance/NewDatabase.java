package io.polarj.engine.instance;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.recovery.CheckpointFile;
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
 * Makes the files of a database. The file {@code /creating} is there from before the first of them
 * until the last is durable: it alone tells a database that a crash left unfinished, which is
 * removed and made again, from a damaged one, which nobody may touch.
 */
final class NewDatabase {
  private static final String MARK = "/creating";
  private static final List<String> FOLDERS = List.of("/redo", "/data");

  private NewDatabase() {}

  /** Whether a crash cut the making short; nothing was ever stored there then. */
  static boolean unfinished(FileSystem fileSystem) {
    try {
      return fileSystem.exists(MARK);
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the volume cannot be read", e);
    }
  }

  /** Durable on return. */
  static void make(FileSystem fileSystem, EngineConfig config, FormatLevel level) {
    try {
      if (fileSystem.exists(MARK)) {
        removeFiles(fileSystem);
      } else {
        requireNoFiles(fileSystem);
        fileSystem.open(MARK, Set.of(OpenMode.WRITE, OpenMode.CREATE)).close();
      }
      makeFiles(fileSystem, config, level);
      fileSystem.unlink(MARK);
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the database cannot be created", e);
    }
  }

  private static void requireNoFiles(FileSystem fileSystem) throws IOException {
    if (fileSystem.exists(CheckpointFile.PATH)) {
      throw new EngineException.AlreadyExists(CheckpointFile.PATH + ": the volume has a database");
    }
    for (String folder : FOLDERS) {
      if (fileSystem.exists(folder) && !fileSystem.readdir(folder).isEmpty()) {
        throw new EngineException.AlreadyExists(
            folder + " has files of a database whose " + CheckpointFile.PATH + " is missing");
      }
    }
  }

  private static void removeFiles(FileSystem fileSystem) throws IOException {
    for (String folder : FOLDERS) {
      if (fileSystem.exists(folder)) {
        for (FileStat file : fileSystem.readdir(folder)) {
          fileSystem.unlink(folder + "/" + file.name());
        }
      }
    }
    if (fileSystem.exists(CheckpointFile.PATH)) {
      fileSystem.unlink(CheckpointFile.PATH);
    }
  }

  private static void makeFiles(FileSystem fileSystem, EngineConfig config, FormatLevel level) {
    UUID id = UUID.randomUUID();
    Kernel.format(
        fileSystem, config.kernel(), id.getMostSignificantBits(), id.getLeastSignificantBits());
    try (Kernel kernel = Kernel.open(fileSystem, config.kernel(), Kernel.Environment.ALONE)) {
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
      Dictionary dictionary = new Dictionary(PrimaryEngine.dictionaryTree(kernel), 0);
      kernel.waitDurable(dictionary.markComplete());
      FormatUpgrade.raise(kernel, dictionary, level);
    }
  }
}
