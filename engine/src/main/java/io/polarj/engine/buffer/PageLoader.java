package io.polarj.engine.buffer;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/**
 * Fills a frame with the current content of its page: a base image, plus the pending redo above the
 * image's LSN. The frame is in the page table and latched exclusively from before {@link #begin}
 * until after {@link #finish}. Thread-safe.
 */
final class PageLoader {
  private static final int REPLICA_READ_ATTEMPTS = 20;

  /** Where the base image comes from. */
  enum Source {
    /** The pending redo initializes the page. */
    REDO,
    /** The replica's pool of a promoted node. */
    INHERITED,
    STORAGE
  }

  /** A load in progress. {@code changes} is null if the page has no pending redo. */
  record Load(Frame frame, long pageId, Source source, PendingRedo.Changes changes) {}

  private final PageSource pages;
  private final PageVersions versions;
  private final PendingRedo pending;
  private final FlushList flushList;
  private final boolean recovers;
  final LongAdder reads = new LongAdder();
  final LongAdder copies = new LongAdder();
  volatile LongConsumer readListener = _ -> {};
  volatile InheritedPages inherited = InheritedPages.none();

  PageLoader(
      PageSource pages,
      PageVersions versions,
      PendingRedo pending,
      FlushList flushList,
      boolean recovers) {
    this.pages = pages;
    this.versions = versions;
    this.pending = pending;
    this.flushList = flushList;
    this.recovers = recovers;
  }

  /**
   * Takes the page's pending redo, and fills in the base image unless it comes from storage.
   * Storage must be read after this call: a replica drops pending redo that storage has received.
   */
  Load begin(Frame frame, long pageId) {
    boolean inheritable = inherited.take(pageId);
    frame.replayedLsn = pending.endLsn();
    PendingRedo.Changes changes = pending.of(pageId);
    if (inheritable && inherited.copy(pageId, frame.memory)) {
      copies.increment();
      return new Load(frame, pageId, Source.INHERITED, changes);
    }
    if (changes != null && changes.initialize(frame.memory)) {
      return new Load(frame, pageId, Source.REDO, changes);
    }
    return new Load(frame, pageId, Source.STORAGE, changes);
  }

  /**
   * Completes the load. {@code image} is the page as a batched read returned it, or null. Without a
   * valid image the page is read on its own.
   */
  void finish(Load load, MemorySegment image) {
    try (PendingRedo.Changes changes = load.changes) {
      if (load.source == Source.STORAGE) {
        if (image != null && PageBytes.defect(image, load.pageId) == null) {
          load.frame.memory.copyFrom(image);
        } else {
          readVerified(load.frame, load.pageId);
        }
        readListener.accept(PageBytes.lsn(load.frame.memory));
      }
      if (changes != null) {
        applyPending(load);
      } else if (load.source == Source.STORAGE) {
        load.frame.changedSectors = 0;
      }
    }
  }

  private void applyPending(Load load) {
    // An inherited page may already contain changes that storage lacks.
    long storedLsn = load.source == Source.STORAGE ? PageBytes.lsn(load.frame.memory) : 0;
    load.changes.applyTo(load.frame.memory);
    if (recovers) {
      long dirtyLsn = load.changes.firstAbove(storedLsn);
      if (dirtyLsn != 0) {
        flushList.recovered(load.frame, dirtyLsn);
      }
      pending.remove(load.pageId);
    }
  }

  /**
   * A replica keeps the changes, because it can drop a tablespace before the primary removes the
   * file, and a promotion must recover every file that exists.
   */
  void spaceDropped(int spaceId) {
    if (recovers) {
      pending.dropSpace(spaceId);
    }
  }

  /** Reads consecutive pages without verifying them, and returns their number. */
  int read(long firstPageId, MemorySegment target) throws IOException {
    return versions.read(pages, firstPageId, target);
  }

  private void readVerified(Frame frame, long pageId) {
    Tablespace space = pages.tablespaces().of(PageId.space(pageId));
    int attempts = recovers ? 1 : REPLICA_READ_ATTEMPTS;
    for (int attempt = 1; ; attempt++) {
      String defect;
      try {
        reads.increment();
        defect =
            read(pageId, frame.memory) == 0
                ? "it is beyond the end of the file (" + space.file().size() + " bytes)"
                : PageBytes.defect(frame.memory, pageId);
        if (defect == null) {
          return;
        }
        if (attempt < attempts) {
          // The primary may be writing the page or growing the file at this moment.
          pages.tablespaces().refresh();
          LockSupport.parkNanos(1_000_000L);
          continue;
        }
      } catch (IOException e) {
        throw new EngineException.StorageFailure(
            "page "
                + PageId.toString(pageId)
                + " of "
                + space.path()
                + " cannot be read: "
                + e.getMessage(),
            e);
      }
      if (recovers) {
        readListener.accept(Long.MAX_VALUE);
      }
      throw new EngineException.Corruption(
          "page " + PageId.toString(pageId) + " of " + space.path() + ": " + defect);
    }
  }
}
