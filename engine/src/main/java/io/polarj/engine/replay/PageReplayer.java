package io.polarj.engine.replay;

import io.polarj.engine.background.Workers;
import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.buffer.Tablespace;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.space.FileTail;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Applies batches of redo to the tablespace files. The redo of a page depends on no other page, so
 * workers take pages in any order and read and write each once per batch. Applying a batch again,
 * after a crash or an error, gives the same result.
 */
public final class PageReplayer implements Replayer {
  private static final int WORKERS = Math.max(16, Runtime.getRuntime().availableProcessors());
  private static final int PAGES_PER_TASK = 4;

  private final FileSystem fileSystem;
  private volatile boolean cancelled;

  public PageReplayer(FileSystem fileSystem) {
    this.fileSystem = fileSystem;
  }

  /** A large batch writes a page once for many changes. */
  @Override
  public long targetBatchBytes(long maxBatchBytes) {
    return maxBatchBytes;
  }

  @Override
  public void prepare(List<RedoGroup> groups) {
    // Files are created and grown when their pages are written.
  }

  @Override
  public void apply(RedoBatch batch, long endLsn) throws IOException {
    for (int spaceId : batch.dropped) {
      BaseCopy.removeIfPresent(fileSystem, Tablespaces.path(spaceId));
    }
    try (Tablespaces spaces = new Tablespaces(fileSystem, false)) {
      for (int spaceId : batch.created) {
        if (!batch.dropped.contains(spaceId) && !spaces.exists(spaceId)) {
          spaces.create(spaceId);
        }
      }
      // The FILE_DROP of a missing file can be in a later batch. The caller checks that.
      Set<Integer> present =
          batch.changed.stream().filter(spaces::exists).collect(Collectors.toSet());
      List<List<Long>> runs =
          batch
              .pages
              .pageIds()
              .filter(pageId -> present.contains(PageId.space(pageId)))
              .boxed()
              .gather(Gatherers.windowFixed(PAGES_PER_TASK))
              .toList();
      try (Workers workers = new Workers("standby", WORKERS)) {
        workers.forEach(runs, pageIds -> replay(batch, spaces, pageIds));
      } catch (UncheckedIOException e) {
        throw new IOException(e.getMessage(), e.getCause());
      } catch (RuntimeException e) {
        throw new IOException(e.getMessage(), e);
      }
      for (int spaceId : present) {
        spaces.of(spaceId).file().sync();
      }
    }
  }

  /** Shrinks the undo file as the source did. See {@link FileTail}. */
  @Override
  public void release(long retainedLsn) throws IOException {
    String path = Tablespaces.path(Tablespaces.UNDO);
    if (retainedLsn == 0 || !fileSystem.exists(path) || fileSystem.stat(path).size() == 0) {
      return; // Replay has not begun, or has not reached the tablespace's header.
    }
    try (Tablespaces spaces = new Tablespaces(fileSystem, false);
        Arena arena = Arena.ofConfined()) {
      Tablespace undo = spaces.of(Tablespaces.UNDO);
      MemorySegment header = arena.allocate(PageLayout.PAGE_BYTES, 4096);
      read(undo, PageId.of(Tablespaces.UNDO, 0), header);
      FileTail.of(header).truncateIfUnused(undo, retainedLsn);
    }
  }

  @Override
  public void cancel() {
    cancelled = true;
  }

  private void replay(RedoBatch batch, Tablespaces spaces, List<Long> pageIds) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment page = arena.allocate(PageLayout.PAGE_BYTES, 4096);
      for (long pageId : pageIds) {
        if (cancelled) {
          throw new InterruptedIOException("redo replay was cancelled");
        }
        replay(spaces.of(PageId.space(pageId)), pageId, batch.pages, page);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private static void read(Tablespace space, long pageId, MemorySegment page) throws IOException {
    page.fill((byte) 0); // The file may end before it.
    space.file().read(BaseCopy.offset(pageId), page);
    String defect = PageBytes.defect(page, pageId);
    if (defect != null) {
      throw BaseCopy.corrupt(pageId, defect);
    }
  }

  private static void replay(Tablespace space, long pageId, PendingRedo redo, MemorySegment page)
      throws IOException {
    if (redo.replay(pageId, page, () -> read(space, pageId, page))) {
      PageBytes.seal(page);
      space.ensurePages(PageId.pageNo(pageId) + 1);
      space.file().write(BaseCopy.offset(pageId), page);
    }
  }
}
