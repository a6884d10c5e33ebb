package io.polarj.engine.buffer;

import io.polarj.engine.page.PageBytes;
import io.polarj.engine.redo.LogWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The cleaner of a source that builds pages from the log. It writes nothing: a page is clean once
 * its redo is durable. The source may overwrite old versions only up to the flush bound (R3).
 */
public final class DurableCleaner implements PageCleaner {
  /** Short, so that the checkpoint follows the log closely and recovery scans little. */
  private static final long TARGET_AGE_BYTES = 1 << 20;

  private final BufferPool pool;
  private final LogWriter log;
  private final FlushBound bound;
  private final LongConsumer horizon;

  /** {@code horizon} receives the LSN below which no node reads any more. */
  public DurableCleaner(BufferPool pool, LogWriter log, FlushBound bound, LongConsumer horizon) {
    this.pool = pool;
    this.log = log;
    this.bound = bound;
    this.horizon = horizon;
  }

  @Override
  public long targetAgeBytes(long maxCheckpointAgeBytes) {
    return Math.min(TARGET_AGE_BYTES, maxCheckpointAgeBytes / 2);
  }

  @Override
  public int cleanOldest(long belowLsn, int maxPages) {
    // Read before the bound: a replica that attaches later starts to serve at or after it.
    long durableLsn = log.durableLsn();
    horizon.accept(Math.min(durableLsn, bound.lsn()));
    List<Frame> fixed = new ArrayList<>();
    pool.flushList()
        .collect(fixed, Math.min(pool.frameCount() / 8, maxPages), Math.min(belowLsn, durableLsn));
    return clean(fixed, durableLsn);
  }

  @Override
  public int cleanNow(List<Frame> frames) {
    int cleaned = clean(frames.stream().filter(Frame::tryFix).toList(), log.durableLsn());
    if (cleaned > 0) {
      return cleaned;
    }
    log.waitDurable(newestChange(frames));
    return clean(frames.stream().filter(Frame::tryFix).toList(), log.durableLsn());
  }

  /**
   * Not the end of the log, which may include a group that a thread waiting for a frame has yet to
   * publish.
   */
  private static long newestChange(List<Frame> frames) {
    long newest = 0;
    for (Frame frame : frames) {
      if (frame.tryFix()) {
        long stamp = frame.latch.tryReadLock();
        if (stamp != 0) {
          newest = Math.max(newest, frame.dirty() ? PageBytes.lsn(frame.memory) : 0);
          frame.latch.unlockRead(stamp);
        }
        frame.unfix();
      }
    }
    return newest;
  }

  /** Unfixes the frames. */
  private int clean(List<Frame> fixed, long durableLsn) {
    int cleaned = 0;
    for (Frame frame : fixed) {
      long stamp = frame.latch.tryReadLock();
      // The holder of the exclusive latch may be changing the page, so it counts as changed.
      boolean changedSince =
          stamp == 0 || frame.loadError != null || PageBytes.lsn(frame.memory) > durableLsn;
      cleaned += pool.flushList().advance(frame, durableLsn, changedSince) ? 1 : 0;
      if (stamp != 0) {
        frame.latch.unlockRead(stamp);
      }
      frame.unfix();
    }
    return cleaned;
  }

  @Override
  public long pagesWritten() {
    return 0;
  }

  @Override
  public long changedBytesWritten() {
    return 0;
  }

  @Override
  public long writeRequests() {
    return 0;
  }

  @Override
  public void stop() {
    // It never waits for replicas.
  }

  @Override
  public void close() {
    // It holds no resources.
  }
}
