package io.polarj.backup;

import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.instance.DatabaseImport;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.redo.RedoFiles;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.ForkMarker;
import io.polarj.engine.replay.LogSummary;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The files of a restored database, from the restore until their import into a volume. The name of
 * their directory records the stage, so each stage can be interrupted and repeated.
 */
public final class RestoredFiles {
  /** The directory of a restore that has not finished. */
  public static final String PARTIAL = "restore.partial";

  private static final String READY = "restore.ready";
  private static final String IMPORTED = "restore.imported";
  private static final int COPY_BYTES = 1 << 20;

  private final Path data;

  /** {@code data} is the parent of the files' directory. */
  public RestoredFiles(Path data) {
    this.data = data;
  }

  /** The end of the restored log, and the location of the cold store that the database needs. */
  public record Result(LogSummary end, Optional<String> coldStore) {}

  /** Runs the plan, or resumes it. */
  public Result restore(RestorePlan plan, ColdRestore.Options cold, Consumer<String> output)
      throws IOException {
    PrivateFiles.createDirectories(data.resolve(PARTIAL));
    try (FileSystem files = open()) {
      LogSummary end = new Restore(plan, files, output).run();
      ObjectStore origin = plan.repository().store();
      KnownStores.on(files)
          .put(
              KnownStore.of(
                  origin.location(),
                  KnownStore.Role.ORIGIN,
                  new StoreIdentity(origin).read().orElse("")));
      return new Result(end, new ColdRestore(plan, files, cold, output).run(data));
    }
  }

  /** Marks the restored files as ready for their import. */
  public void finish() throws IOException {
    PrivateFiles.rename(data.resolve(PARTIAL), data.resolve(READY));
  }

  public boolean unfinished() {
    return Files.exists(data.resolve(PARTIAL));
  }

  public boolean ready() {
    return Files.exists(data.resolve(READY));
  }

  public FileSystem open() throws IOException {
    return new LocalFileSystem(data.resolve(unfinished() ? PARTIAL : READY), false);
  }

  public long sizeBytes() throws IOException {
    try (FileSystem files = open()) {
      return totalBytes(sizes(files));
    }
  }

  /** Moves the files into the volume. An interrupted import starts over at the next start. */
  public void importInto(FileSystem volume, Consumer<String> output) throws IOException {
    BaseCopy.clear(volume);
    try (FileSystem files = open()) {
      Map<String, Long> sizes = sizes(files);
      Progress progress = new Progress("from the restored database", totalBytes(sizes), output);
      Workers.forEach(
          sizes.keySet(), Workers.VOLUME_COPIES, path -> copy(files, volume, path, progress));
      copyKnownStores(files, volume);
    }
    ForkMarker.write(volume);
    discard();
  }

  /** Like {@link #importInto}, for storage that accepts only redo. */
  public void importThroughLog(
      DatabaseStorage storage, EngineConfig config, Consumer<String> output) throws IOException {
    try (FileSystem files = open()) {
      Progress progress =
          new Progress("from the restored database", totalBytes(sizes(files)), output);
      DatabaseImport.run(files, storage, config, progress::add);
      copyKnownStores(files, storage.volume());
    }
    discard();
  }

  private static void copyKnownStores(FileSystem files, FileSystem volume) throws IOException {
    KnownStores known = KnownStores.on(volume);
    for (KnownStore store : KnownStores.on(files).all()) {
      known.put(store);
    }
  }

  private void discard() throws IOException {
    PrivateFiles.rename(data.resolve(READY), data.resolve(IMPORTED));
    Directories.delete(data.resolve(IMPORTED));
  }

  private static Map<String, Long> sizes(FileSystem files) throws IOException {
    List<String> paths = new ArrayList<>(List.of(CheckpointFile.PATH));
    BaseCopy.list(files).forEach(file -> paths.add(Tablespaces.path(file.spaceId())));
    RedoFiles.existing(files).forEach(number -> paths.add(RedoFormat.fileName(number)));
    Map<String, Long> sizes = new TreeMap<>();
    for (String path : paths) {
      sizes.put(path, files.stat(path).size());
    }
    return sizes;
  }

  private static long totalBytes(Map<String, Long> sizes) {
    return sizes.values().stream().mapToLong(Long::longValue).sum();
  }

  private static void copy(FileSystem from, FileSystem to, String path, Progress progress)
      throws IOException {
    try (PolarFile source = from.open(path, Set.of(OpenMode.READ));
        PolarFile target = to.open(path, Set.of(OpenMode.WRITE, OpenMode.CREATE));
        Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(COPY_BYTES, 4096);
      long offset = 0;
      for (int read; (read = source.read(offset, buffer)) > 0; offset += read) {
        target.write(offset, buffer.asSlice(0, read));
        progress.add(read);
      }
      target.sync();
    }
  }
}
