package io.polarj.backup.restore;

import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.Extent;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Step;
import io.polarj.backup.repository.Workers;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes the pages of a backup with several threads. */
public record PageRestore(Repository repository, Contents contents, Step step) {
  public interface Sink {
    void write(long firstPageId, byte[] pages) throws IOException;
  }

  /** Only the downloads are concurrent, because a copy takes one write at a time. */
  public void intoCopy(Sink copy) throws IOException {
    Object writing = new Object();
    try (Workers workers = new Workers()) {
      contents.forEachList(
          repository,
          extents -> {
            for (Extent extent : extents) {
              workers.submit(() -> {
                byte[] pages = extent.read(repository);
                synchronized (writing) {
                  copy.write(extent.firstPageId(), pages);
                }
                step.advance(pages.length);
              });
            }
          });
    }
  }

  /**
   * Makes the target's data files equal to the backup's, and downloads only the extents that
   * differ.
   */
  void intoFiles(FileSystem target) throws IOException {
    Map<String, Long> keptSizes = removeOtherFiles(target);
    try (Workers workers = new Workers()) {
      contents.forEachList(
          repository,
          extents -> {
            allocate(target, extents.getFirst(), extents.getLast());
            for (Extent extent : extents) {
              boolean existed = offset(extent) < keptSizes.getOrDefault(path(extent), 0L);
              workers.submit(
                  () -> restore(target, extent, existed ? existing(target, extent) : new byte[0]));
            }
          });
    }
  }

  /**
   * Allocates a region in one piece, because writes that allocate would wait for each other. Its
   * last extent may be short, and is left to its write.
   */
  private static void allocate(FileSystem target, Extent first, Extent last) throws IOException {
    if (first.equals(last)) {
      return;
    }
    try (PolarFile file = target.open(path(first), Set.of(OpenMode.WRITE, OpenMode.CREATE))) {
      if (file.size() < offset(last)) {
        file.truncate(offset(last)); // A local file would otherwise be filled with zeros.
      }
      file.allocate(offset(first), offset(last) - offset(first));
    }
  }

  /**
   * Removes the log, and the data files that the backup lacks or that have outgrown it. Returns the
   * sizes of the others.
   */
  private Map<String, Long> removeOtherFiles(FileSystem target) throws IOException {
    if (!target.exists("/data") || !target.exists("/redo")) {
      BaseCopy.clear(target);
    }
    if (target.exists(CheckpointFile.PATH)) {
      target.unlink(CheckpointFile.PATH);
    }
    Map<String, Long> maxSizes = new HashMap<>();
    contents
        .filePages()
        .forEach((spaceId, pages) ->
            maxSizes.put(Tablespaces.path(spaceId), pages * PageLayout.PAGE_BYTES));
    Map<String, Long> kept = new HashMap<>();
    for (String directory : List.of("/redo", "/data")) {
      for (FileStat file : target.readdir(directory)) {
        String path = directory + "/" + file.name();
        if (file.size() > maxSizes.getOrDefault(path, -1L)) {
          target.unlink(path);
        } else {
          kept.put(path, file.size());
        }
      }
    }
    return kept;
  }

  private static byte[] existing(FileSystem target, Extent extent) throws IOException {
    try (PolarFile file = target.open(path(extent), Set.of(OpenMode.READ));
        Arena arena = Arena.ofConfined()) {
      MemorySegment pages = arena.allocate(Extent.BYTES, 4096);
      return pages.asSlice(0, file.read(offset(extent), pages)).toArray(ValueLayout.JAVA_BYTE);
    }
  }

  private void restore(FileSystem target, Extent extent, byte[] old) throws IOException {
    if (Extent.hashOf(old, repository).equals(extent.hash())) {
      step.advance(old.length);
      return;
    }
    byte[] pages = extent.read(repository);
    if (pages.length > 0 && Extent.nonZeroBytes(old) > 0) {
      // BaseCopy does not write unused pages, so stale ones would remain.
      try (PolarFile file = target.open(path(extent), Set.of(OpenMode.WRITE));
          Arena arena = Arena.ofConfined()) {
        file.write(offset(extent), arena.allocate(old.length, 4096));
      }
    }
    BaseCopy.write(target, extent.firstPageId(), pages);
    step.advance(pages.length);
  }

  private static String path(Extent extent) {
    return Tablespaces.path(PageId.space(extent.firstPageId()));
  }

  private static long offset(Extent extent) {
    return Integer.toUnsignedLong(PageId.pageNo(extent.firstPageId())) * PageLayout.PAGE_BYTES;
  }
}
