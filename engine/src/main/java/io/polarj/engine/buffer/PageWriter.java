package io.polarj.engine.buffer;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageSectors;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.file.SectorSet;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.Uninterruptible;
import io.polarj.platform.memory.IoArena;
import io.polarj.platform.memory.LazyMemory;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes dirty pages. Each page is copied with its LSN under a shared latch. The copy is written
 * once redo is durable up to that LSN (E1) and every live replica has applied it (R3), however much
 * the page changes meanwhile. The page leaves the flush list when its copy is durable.
 *
 * <p>Adjacent pages share one request, which may be torn between pages but not within one (S3). It
 * names the unchanged sectors, which storage need not write. Thread-safe. The background flusher
 * may wait for replicas; the eviction cleaner does not.
 */
final class PageWriter implements PageCleaner {
  private static final long LATCH_WAIT_MILLIS = 10;
  private static final long BOUND_POLL_NANOS = 500_000;

  private record Copy(
      Frame frame, long pageId, long lsn, MemorySegment bytes, int changedSectors) {}

  private final BufferPool pool;
  private final FlushList flushList;
  private final Tablespaces tablespaces;
  private final LogWriter log;
  private final FlushBound bound;
  private final IoArena arena = new IoArena();
  private final MemorySegment evictionStaging;
  private final MemorySegment backgroundStaging;
  private final LongAdder pagesWritten = new LongAdder();
  private final LongAdder changedSectors = new LongAdder();
  private final LongAdder writeRequests = new LongAdder();
  private volatile boolean closed;

  PageWriter(BufferPool pool, Tablespaces tablespaces, LogWriter log, FlushBound bound) {
    this.pool = pool;
    this.flushList = pool.flushList();
    this.tablespaces = tablespaces;
    this.log = log;
    this.bound = bound;
    this.backgroundStaging = staging();
    this.evictionStaging = staging();
  }

  private int batchPages() {
    return Math.clamp(pool.frameCount() / 16, 2 * MIN_BATCH, MAX_BATCH);
  }

  private MemorySegment staging() {
    return LazyMemory.allocate(arena, (long) MAX_BATCH * PageLayout.PAGE_BYTES);
  }

  /** A page that is flushed early must be flushed again, so it waits for half of the limit. */
  @Override
  public long targetAgeBytes(long maxCheckpointAgeBytes) {
    return maxCheckpointAgeBytes / 2;
  }

  @Override
  public long pagesWritten() {
    return pagesWritten.sum();
  }

  @Override
  public long changedBytesWritten() {
    return changedSectors.sum() * SectorSet.SECTOR_BYTES;
  }

  @Override
  public long writeRequests() {
    return writeRequests.sum();
  }

  @Override
  public synchronized int cleanOldest(long belowLsn, int maxPages) {
    List<Frame> fixed = new ArrayList<>();
    flushList.collect(fixed, Math.min(batchPages(), maxPages), belowLsn);
    return write(fixed, backgroundStaging, true);
  }

  @Override
  public int cleanNow(List<Frame> frames) {
    List<Frame> fixed = new ArrayList<>(frames.size());
    for (Frame frame : frames) {
      if (fixed.size() < batchPages() && frame.tryFix()) {
        fixed.add(frame);
      }
    }
    return write(fixed, evictionStaging, false);
  }

  private int write(List<Frame> fixed, MemorySegment staging, boolean mayWait) {
    fixed.sort(Comparator.comparingLong(Frame::pageId));
    List<Copy> copies = new ArrayList<>(fixed.size());
    long newest = 0;
    for (Frame frame : fixed) {
      Copy copy =
          copyForFlush(
              frame,
              staging.asSlice((long) copies.size() * PageLayout.PAGE_BYTES, PageLayout.PAGE_BYTES),
              mayWait);
      if (copy == null) {
        pool.unfix(frame);
      } else {
        copies.add(copy);
        newest = Math.max(newest, copy.lsn);
      }
    }
    int count = 0;
    List<Copy> waiting = copies;
    try {
      log.waitDurable(newest);
      while (!waiting.isEmpty()) {
        long limit = bound.lsn();
        List<Copy> ready = new ArrayList<>();
        List<Copy> later = new ArrayList<>();
        for (Copy copy : waiting) {
          (copy.lsn <= limit ? ready : later).add(copy);
        }
        waiting = later;
        count += writeCopies(ready, staging) ? ready.size() : 0;
        if (!mayWait || closed || log.failure() != null) {
          break;
        }
        if (ready.isEmpty()) {
          LockSupport.parkNanos(this, BOUND_POLL_NANOS);
        }
      }
    } finally {
      for (Copy copy : waiting) {
        end(copy, false);
      }
    }
    return count;
  }

  private Copy copyForFlush(Frame frame, MemorySegment target, boolean mayWait) {
    long stamp;
    try {
      stamp =
          mayWait
              ? frame.latch.tryReadLock(LATCH_WAIT_MILLIS, TimeUnit.MILLISECONDS)
              : frame.latch.tryReadLock();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
    if (stamp == 0) {
      return null;
    }
    try {
      if (frame.loadError != null || !flushList.beginFlush(frame)) {
        return null;
      }
      target.copyFrom(frame.memory);
      return new Copy(frame, frame.pageId, PageBytes.lsn(target), target, frame.unwrittenSectors);
    } finally {
      frame.latch.unlockRead(stamp);
    }
  }

  private void end(Copy copy, boolean written) {
    flushList.endFlush(copy.frame, written);
    pool.unfix(copy.frame);
  }

  /**
   * Writes and syncs the copies, and ends their flushes in any case. Returns false if storage is
   * out of space, which leaves the pages dirty.
   */
  private boolean writeCopies(List<Copy> copies, MemorySegment staging) {
    if (copies.isEmpty()) {
      return true;
    }
    boolean written = false;
    try (IoArena.Pin _ = arena.pin()) {
      Map<Integer, PolarFile> files = new LinkedHashMap<>();
      List<List<Copy>> runs = runs(copies);
      CountDownLatch left = new CountDownLatch(runs.size());
      List<IOException> errors = new ArrayList<>();
      for (List<Copy> run : runs) {
        submit(
            run,
            staging,
            files,
            error -> {
              if (error != null && !tablespaces.isDropped(PageId.space(run.getFirst().pageId))) {
                synchronized (errors) {
                  errors.add(error);
                }
              }
              left.countDown();
            });
      }
      awaitAll(left);
      synchronized (errors) {
        if (!errors.isEmpty()) {
          throw errors.getFirst();
        }
      }
      sync(files);
      written = true;
      pagesWritten.add(copies.size());
      copies.forEach(copy -> changedSectors.add(Integer.bitCount(copy.changedSectors)));
      log.outOfSpaceState().ended(WriteKind.PAGES);
      return true;
    } catch (IOException e) {
      if (log.outOfSpaceState().recordIfRetryable(WriteKind.PAGES, e)) {
        return false;
      }
      log.fail(e);
      throw new EngineException.StorageFailure(
          "pages cannot be written; the engine has stopped; restart it when storage works", e);
    } finally {
      for (Copy copy : copies) {
        end(copy, written);
      }
    }
  }

  /** Groups consecutive pages. Their copies were taken in page order, so they are adjacent too. */
  private static List<List<Copy>> runs(List<Copy> copies) {
    List<List<Copy>> runs = new ArrayList<>();
    for (int from = 0, to = 1; from < copies.size(); to++) {
      if (to == copies.size()
          || to - from == Tablespace.MAX_REQUEST_PAGES
          || copies.get(to).pageId != copies.get(to - 1).pageId + 1) {
        runs.add(copies.subList(from, to));
        from = to;
      }
    }
    return runs;
  }

  private void submit(
      List<Copy> run, MemorySegment staging, Map<Integer, PolarFile> files, IoCallback done) {
    Copy first = run.getFirst();
    int space = PageId.space(first.pageId);
    try {
      if (tablespaces.isDropped(space)) {
        done.completed(null);
        return;
      }
      run.forEach(copy -> PageBytes.seal(copy.bytes));
      Tablespace tablespace = tablespaces.of(space);
      tablespace.ensurePages(PageId.pageNo(first.pageId) + run.size());
      files.put(space, tablespace.file());
    } catch (EngineException e) {
      done.completed(new IOException(e));
      return;
    }
    MemorySegment bytes =
        staging.asSlice(
            first.bytes.address() - staging.address(), (long) run.size() * PageLayout.PAGE_BYTES);
    writeRequests.increment();
    try {
      files
          .get(space)
          .writeAsync(Tablespace.offset(first.pageId), bytes, unchangedSectors(run), done);
    } catch (RuntimeException e) {
      // The caller must still wait for the earlier runs, which read the same staging area.
      done.completed(new IOException("a page write could not be started", e));
    }
  }

  private static SectorSet unchangedSectors(List<Copy> run) {
    BitSet unchanged = new BitSet();
    int next = 0;
    for (Copy copy : run) {
      for (int sector = 0; sector < PageSectors.COUNT; sector++) {
        unchanged.set(next++, (copy.changedSectors >>> sector & 1) == 0);
      }
    }
    return SectorSet.of(unchanged);
  }

  private void sync(Map<Integer, PolarFile> files) throws IOException {
    for (Map.Entry<Integer, PolarFile> entry : files.entrySet()) {
      try {
        entry.getValue().sync();
      } catch (IOException e) {
        if (!tablespaces.isDropped(entry.getKey())) {
          throw e;
        }
      }
    }
  }

  private static void awaitAll(CountDownLatch left) {
    Uninterruptible.waitWhile(() -> left.getCount() > 0, left::await);
  }

  @Override
  public void stop() {
    closed = true;
  }

  @Override
  public void close() {
    stop();
    arena.close();
  }
}
