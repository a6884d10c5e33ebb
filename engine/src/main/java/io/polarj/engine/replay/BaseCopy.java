package io.polarj.engine.replay;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads and writes the tablespace files of a base copy. The source keeps running, so the pages are
 * from different times. Each is at least as new as a checkpoint chosen before the files were
 * listed, and replaying the redo from that checkpoint makes them consistent.
 */
public final class BaseCopy {
  private static final String DATA = "/data";
  private static final Pattern TABLE_FILE = Pattern.compile("t(\\d{1,10})\\.pjt");
  private static final int READ_ATTEMPTS = 20;
  private static final MemorySegment UNUSED_PAGE =
      MemorySegment.ofArray(new byte[PageLayout.PAGE_BYTES]);

  /** A tablespace and its size. Pages added after the listing are created by redo. */
  public record DataFile(int spaceId, long pages) {}

  private BaseCopy() {}

  public static List<DataFile> list(FileSystem fileSystem) throws IOException {
    List<DataFile> files = new ArrayList<>();
    for (FileStat file : fileSystem.readdir(DATA)) {
      spaceId(file.name())
          .ifPresent(id -> files.add(new DataFile(id, file.size() / PageLayout.PAGE_BYTES)));
    }
    return files;
  }

  private static OptionalInt spaceId(String name) {
    Matcher table = TABLE_FILE.matcher(name);
    if (table.matches()) {
      return OptionalInt.of(Integer.parseUnsignedInt(table.group(1)));
    }
    return IntStream.of(Tablespaces.DICTIONARY, Tablespaces.UNDO)
        .filter(id -> Tablespaces.path(id).equals(DATA + "/" + name))
        .findFirst();
  }

  /** Reads and verifies pages. Returns no bytes if the file has been dropped. */
  public static byte[] read(FileSystem fileSystem, long firstPageId, int count) throws IOException {
    try (PolarFile file = fileSystem.open(path(firstPageId), Set.of(OpenMode.READ));
        Arena arena = Arena.ofConfined()) {
      MemorySegment pages = arena.allocate((long) count * PageLayout.PAGE_BYTES, 4096);
      file.read(offset(firstPageId), pages);
      for (int i = 0; i < count; i++) {
        // A read that overlaps a flush of the page can be torn.
        for (int attempt = 1;
            attempt < READ_ATTEMPTS && defect(page(pages, i), firstPageId + i) != null;
            attempt++) {
          LockSupport.parkNanos(1_000_000L);
          file.read(offset(firstPageId + i), page(pages, i));
        }
      }
      verify(pages, firstPageId);
      return pages.toArray(PageBytes.BYTE);
    } catch (PfsException e) {
      if (e.errno() == Errno.ENOENT) {
        return new byte[0];
      }
      throw e;
    }
  }

  /** The highest page LSN in the result of {@link #read}. */
  public static long newestLsn(byte[] pages) {
    MemorySegment all = MemorySegment.ofArray(pages);
    return IntStream.range(0, pages.length / PageLayout.PAGE_BYTES)
        .mapToLong(i -> PageBytes.lsn(page(all, i)))
        .max()
        .orElse(0);
  }

  /** Removes any database from the target volume. */
  public static void clear(FileSystem fileSystem) throws IOException {
    removeIfPresent(fileSystem, CheckpointFile.PATH);
    removeIfPresent(fileSystem, "/creating");
    for (String directory : List.of("/redo", DATA)) {
      if (!fileSystem.exists(directory)) {
        fileSystem.mkdir(directory);
      }
      for (FileStat file : fileSystem.readdir(directory)) {
        fileSystem.unlink(directory + "/" + file.name());
      }
    }
  }

  /** Stores a result of {@link #read} durably; no bytes remove the file. */
  public static void write(FileSystem fileSystem, long firstPageId, byte[] bytes)
      throws IOException {
    if (bytes.length == 0) {
      removeIfPresent(fileSystem, path(firstPageId));
      return;
    }
    try (PolarFile file =
            fileSystem.open(path(firstPageId), Set.of(OpenMode.WRITE, OpenMode.CREATE));
        Arena arena = Arena.ofConfined()) {
      MemorySegment pages =
          arena.allocate(bytes.length, 4096).copyFrom(MemorySegment.ofArray(bytes));
      verify(pages, firstPageId);
      // Unused pages at the end are allocated but not written: most small tables consist of them.
      int used = bytes.length / PageLayout.PAGE_BYTES;
      while (used > 1 && page(pages, used - 1).mismatch(UNUSED_PAGE) < 0) {
        used--;
      }
      file.write(offset(firstPageId), pages.asSlice(0, (long) used * PageLayout.PAGE_BYTES));
      if (used < bytes.length / PageLayout.PAGE_BYTES) {
        file.allocate(offset(firstPageId), bytes.length);
      }
      file.sync();
    }
  }

  /** Throws {@code Corruption} unless each page is valid or unused. */
  public static void verify(MemorySegment pages, long firstPageId) {
    for (int i = 0; i < pages.byteSize() / PageLayout.PAGE_BYTES; i++) {
      String defect = defect(page(pages, i), firstPageId + i);
      if (defect != null) {
        throw corrupt(firstPageId + i, defect);
      }
    }
  }

  private static String defect(MemorySegment page, long pageId) {
    return page.mismatch(UNUSED_PAGE) < 0 ? null : PageBytes.defect(page, pageId);
  }

  static EngineException corrupt(long pageId, String defect) {
    return new EngineException.Corruption(
        "page " + PageId.toString(pageId) + " of " + path(pageId) + ": " + defect);
  }

  public static void removeIfPresent(FileSystem fileSystem, String path) throws IOException {
    if (fileSystem.exists(path)) {
      fileSystem.unlink(path);
    }
  }

  static long offset(long pageId) {
    return Integer.toUnsignedLong(PageId.pageNo(pageId)) * PageLayout.PAGE_BYTES;
  }

  private static String path(long pageId) {
    return Tablespaces.path(PageId.space(pageId));
  }

  private static MemorySegment page(MemorySegment pages, int index) {
    return pages.asSlice((long) index * PageLayout.PAGE_BYTES, PageLayout.PAGE_BYTES);
  }
}
