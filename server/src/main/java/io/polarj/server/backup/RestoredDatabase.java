package io.polarj.server.backup;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.redo.RedoFiles;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.LogSummary;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.ByteSize;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Directories;
import io.polarj.server.config.SecurityDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A restored database that waits in a data directory for the first {@code polarj up}. That command
 * fixes the cluster's ports and sizes, creates the volume and moves the files into it.
 */
public final class RestoredDatabase {
  private static final String PARTIAL = "restore.partial";
  private static final String READY = "restore.ready";
  private static final String IMPORTED = "restore.imported";
  private static final Set<String> ALLOWED_ENTRIES =
      Set.of(
          Settings.FILE,
          SecurityDirectory.DEFAULT_NAME,
          DataDirectory.PID_FILE,
          "lock",
          "log",
          "lost+found",
          PARTIAL);
  private static final int COPY_BYTES = 1 << 20;

  private final Path data;

  public RestoredDatabase(Path data) {
    this.data = data;
  }

  /** Refuses a directory that holds more than settings or an interrupted restore. */
  public void requireUnused() throws IOException {
    if (Files.notExists(data)) {
      return;
    }
    try (Stream<Path> entries = Files.list(data)) {
      if (!entries.allMatch(entry -> ALLOWED_ENTRIES.contains(entry.getFileName().toString()))) {
        throw new IOException(
            data
                + " is not empty; restore into a new directory, which may hold a polarj.conf and certificates");
      }
    }
  }

  /** Runs the plan and returns the end of the restored log. */
  public LogSummary create(RestorePlan plan, Consumer<String> output) throws IOException {
    try (DataDirectory directory = DataDirectory.open(data)) {
      requireUnused();
      directory.restrictIfDedicated();
      Path partial = PrivateFiles.createDirectories(data.resolve(PARTIAL));
      LogSummary end;
      try (FileSystem files = new LocalFileSystem(partial, false)) {
        end = new Restore(plan, files, output).run();
        if (Files.notExists(data.resolve(Settings.FILE))) {
          PrivateFiles.write(
              data.resolve(Settings.FILE),
              SourceSettings.file(plan.backup().settings(), totalBytes(sizes(files))));
        }
      }
      PrivateFiles.rename(partial, data.resolve(READY));
      return end;
    }
  }

  /** Whether files await their import. Refuses a failed restore, which would start out empty. */
  public boolean pending() {
    if (Files.exists(data.resolve(PARTIAL))) {
      throw new StartException(
          "the restore into " + data + " did not finish; run `polarj restore` again");
    }
    return Files.exists(data.resolve(READY));
  }

  public FileSystem open() throws IOException {
    return new LocalFileSystem(data.resolve(READY), false);
  }

  /** Refuses, before a cluster exists, a volume that cannot hold the files. Returns their size. */
  public long requireFits(long volumeBytes) {
    try (FileSystem files = open()) {
      long bytes = totalBytes(sizes(files));
      long needed = SourceSettings.volumeBytesFor(bytes);
      if (needed > volumeBytes) {
        throw new StartException(
            "the restored database needs a volume of %s; raise volume.size in %s"
                .formatted(ByteSize.format(needed), data.resolve(Settings.FILE)));
      }
      return bytes;
    } catch (IOException e) {
      throw new StartException("cannot read the restored database: " + e, e);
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
    }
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
