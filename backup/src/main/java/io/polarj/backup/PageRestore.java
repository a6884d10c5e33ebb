package io.polarj.backup;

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

/**
 * Makes the target's data files equal to a backup's, and downloads only the extents that differ.
 */
final class PageRestore {
  private static final int EXTENT_BYTES = Extent.PAGES * PageLayout.PAGE_BYTES;

  private final Repository repository;
  private final FileSystem target;
  private final List<Extent> extents;

  PageRestore(Repository repository, FileSystem target, List<Extent> extents) {
    this.repository = repository;
    this.target = target;
    this.extents = extents;
  }

  void run(Progress progress) throws IOException {
    removeOtherFiles();
    Workers.forEach(
        extents,
        Workers.TRANSFERS,
        extent -> {
          byte[] pages = existing(extent);
          if (!Repository.hash(pages).equals(extent.hash())) {
            pages = extent.read(repository);
            write(extent, pages);
          }
          progress.add(pages.length);
        });
  }

  /** Removes the log, and the data files that the backup lacks or that have outgrown it. */
  private void removeOtherFiles() throws IOException {
    if (!target.exists("/data") || !target.exists("/redo")) {
      BaseCopy.clear(target);
    }
    if (target.exists(CheckpointFile.PATH)) {
      target.unlink(CheckpointFile.PATH);
    }
    Map<String, Long> maxSizes = new HashMap<>();
    extents.forEach(
        extent -> maxSizes.merge(path(extent), offset(extent) + EXTENT_BYTES, Math::max));
    for (String directory : List.of("/redo", "/data")) {
      for (FileStat file : target.readdir(directory)) {
        String path = directory + "/" + file.name();
        if (file.size() > maxSizes.getOrDefault(path, -1L)) {
          target.unlink(path);
        }
      }
    }
  }

  private byte[] existing(Extent extent) throws IOException {
    if (!target.exists(path(extent))) {
      return new byte[0];
    }
    try (PolarFile file = target.open(path(extent), Set.of(OpenMode.READ));
        Arena arena = Arena.ofConfined()) {
      MemorySegment pages = arena.allocate(EXTENT_BYTES, 4096);
      return pages.asSlice(0, file.read(offset(extent), pages)).toArray(ValueLayout.JAVA_BYTE);
    }
  }

  /** Writes are serialized because each may extend the same file. */
  private synchronized void write(Extent extent, byte[] pages) throws IOException {
    byte[] old = existing(extent);
    if (pages.length > 0 && Extent.nonZeroBytes(old) > 0) {
      // BaseCopy does not write unused pages, so stale ones would remain.
      try (PolarFile file = target.open(path(extent), Set.of(OpenMode.WRITE));
          Arena arena = Arena.ofConfined()) {
        file.write(offset(extent), arena.allocate(old.length, 4096));
      }
    }
    BaseCopy.write(target, extent.firstPageId(), pages);
  }

  private static String path(Extent extent) {
    return Tablespaces.path(PageId.space(extent.firstPageId()));
  }

  private static long offset(Extent extent) {
    return Integer.toUnsignedLong(PageId.pageNo(extent.firstPageId())) * PageLayout.PAGE_BYTES;
  }
}
