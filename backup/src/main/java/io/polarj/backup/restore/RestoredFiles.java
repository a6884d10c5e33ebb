package io.polarj.backup.restore;

import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.repository.KnownStore;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Step;
import io.polarj.backup.repository.StoreIdentity;
import io.polarj.backup.repository.Workers;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.instance.ColdReferences;
import io.polarj.engine.instance.DatabaseImport;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.logservice.LogStorage;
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
 * their directory records the stage, so each stage can be interrupted and repeated. A {@link
 * DirectRestore} keeps only its plan here, and the import reads the backup target.
 */
public final class RestoredFiles {
  /** The directory of a restore that has not finished. */
  public static final String PARTIAL = "restore.partial";

  private static final String READY = "restore.ready";
  private static final String IMPORTED = "restore.imported";
  private static final int COPY_BYTES = 1 << 20;
  private static final long ALLOCATION_BYTES = 1 << 30;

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
      DirectRestore.remove(files);
      LogSummary end = new Restore(plan, DatabaseStorage.onVolume(files), output).run();
      ColdReferences references =
          new ColdReferences(first -> BaseCopy.read(files, first, ColdReferences.RUN_PAGES));
      return new Result(
          end,
          new ColdRestore(plan, recordOrigin(plan, files), cold, output).run(data, references));
    }
  }

  /** Checks the plan, secures its cold objects, and saves it for the import. */
  public Result prepareDirect(RestorePlan plan, ColdRestore.Options cold, Consumer<String> output)
      throws IOException {
    PrivateFiles.createDirectories(data.resolve(PARTIAL));
    try (FileSystem files = open()) {
      RestorePreview preview = new RestorePreview(plan, output);
      Restore.forgetProgress(files);
      BaseCopy.clear(files);
      DirectRestore.of(plan, preview.peakBytes()).write(files);
      return new Result(
          preview.end(),
          new ColdRestore(plan, recordOrigin(plan, files), cold, output)
              .run(data, preview.coldReferences()));
    }
  }

  private static KnownStores recordOrigin(RestorePlan plan, FileSystem files) throws IOException {
    ObjectStore origin = plan.repository().store();
    KnownStores known = KnownStores.on(files);
    known.put(
        KnownStore.of(
            origin.location(),
            KnownStore.Role.ORIGIN,
            new StoreIdentity(origin).read().orElse("")));
    return known;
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

  /** Whether an unfinished restore has written data files. */
  public boolean hasPages() {
    return Files.exists(data.resolve(PARTIAL + Tablespaces.path(Tablespaces.DICTIONARY)));
  }

  /** Whether the database is still in the backup target. */
  public boolean direct() throws IOException {
    try (FileSystem files = open()) {
      return DirectRestore.read(files).isPresent();
    }
  }

  /** The space that the database needs in a volume. */
  public long sizeBytes() throws IOException {
    try (FileSystem files = open()) {
      Optional<DirectRestore> direct = DirectRestore.read(files);
      return direct.isPresent() ? direct.get().sizeBytes() : totalBytes(sizes(files));
    }
  }

  /** Moves the database into a new cluster's storage. An interrupted import can be repeated. */
  public void importInto(
      DatabaseStorage storage, EngineConfig config, StoreAccess access, Consumer<String> output)
      throws IOException {
    FileSystem volume = storage.volume();
    try (FileSystem files = open()) {
      Optional<DirectRestore> direct = DirectRestore.read(files);
      if (direct.isPresent()) {
        direct.get().run(storage, access, output);
        ForkMarker.write(volume);
      } else {
        importFiles(files, storage, config, output);
      }
      copyKnownStores(files, volume);
    }
    discard();
  }

  private static void importFiles(
      FileSystem files, DatabaseStorage storage, EngineConfig config, Consumer<String> output)
      throws IOException {
    Map<String, Long> sizes = sizes(files);
    try (Step step = Step.ofBytes("from the restored database", totalBytes(sizes), output)) {
      if (storage instanceof LogStorage) {
        DatabaseImport.run(files, storage, config, step::advance);
      } else {
        BaseCopy.clear(storage.volume());
        copy(files, storage.volume(), sizes, step);
        ForkMarker.write(storage.volume());
      }
    }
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

  private static void copy(FileSystem from, FileSystem to, Map<String, Long> sizes, Step step)
      throws IOException {
    Workers.forEach(sizes.keySet(), path -> allocate(to, path, sizes.get(path)));
    try (Workers workers = new Workers()) {
      for (Map.Entry<String, Long> file : sizes.entrySet()) {
        for (long next = 0; next < file.getValue(); next += COPY_BYTES) {
          long offset = next;
          workers.submit(() -> step.advance(copyPiece(from, to, file.getKey(), offset)));
        }
      }
    }
  }

  private static void allocate(FileSystem volume, String path, long size) throws IOException {
    try (PolarFile file = volume.open(path, Set.of(OpenMode.WRITE, OpenMode.CREATE))) {
      for (long offset = 0; offset < size; offset += ALLOCATION_BYTES) {
        file.allocate(offset, Math.min(ALLOCATION_BYTES, size - offset));
      }
    }
  }

  /** Returns the number of bytes. */
  private static int copyPiece(FileSystem from, FileSystem to, String path, long offset)
      throws IOException {
    try (PolarFile source = from.open(path, Set.of(OpenMode.READ));
        PolarFile target = to.open(path, Set.of(OpenMode.WRITE));
        Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(COPY_BYTES, 4096);
      int read = source.read(offset, buffer);
      target.write(offset, buffer.asSlice(0, read));
      target.sync();
      return read;
    }
  }
}
