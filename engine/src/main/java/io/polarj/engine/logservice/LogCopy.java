package io.polarj.engine.logservice;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.CopyTarget;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A base copy into a new, empty log. The source's redo must keep its LSNs, so the pages use the
 * LSNs below the copy's checkpoint: each batch of images takes one, and the last takes the rest.
 * The pages thereby get the log's quorum, back pressure and repair.
 */
final class LogCopy implements CopyTarget {
  /** The LSN at which the log of a copy begins. */
  static final long FIRST_LSN = 0;

  private static final int BATCH_BYTES = 2 << 20;
  private static final long POLL_NANOS = 1_000_000L;

  private final FileSystem volume;
  private final LogConnection connection;
  private final QuorumAppender appender;

  /** Set when the appender has been closed or passed on. */
  private final AtomicBoolean ended = new AtomicBoolean();

  private MessageWriter batch = BatchContent.beginImages();
  private long sentLsn = FIRST_LSN;

  LogCopy(FileSystem volume, LogConnection connection) throws IOException {
    this.volume = volume;
    this.connection = connection;
    this.appender = QuorumAppender.recover(connection, FIRST_LSN);
  }

  @Override
  public void write(long firstPageId, byte[] pages) throws IOException {
    int spaceId = PageId.space(firstPageId);
    if (pages.length == 0) {
      // The page servers remove its pages when its FILE_DROP arrives.
      BaseCopy.removeIfPresent(volume, Tablespaces.path(spaceId));
      return;
    }
    MemorySegment all = MemorySegment.ofArray(pages);
    BaseCopy.verify(all, firstPageId);
    int count = pages.length / PageLayout.PAGE_BYTES;
    ServerReplayer.allocate(volume, spaceId, PageId.pageNo(firstPageId) + count);
    for (int i = 0; i < count; i++) {
      int offset = i * PageLayout.PAGE_BYTES;
      if (PageBytes.lsn(all.asSlice(offset)) != 0) {
        if (batch.length() >= BATCH_BYTES) {
          send(sentLsn + 1);
        }
        BatchContent.putImage(batch, firstPageId + i, pages, offset);
      }
    }
  }

  @Override
  public LogStore.Tail finish(long checkpointLsn, long redoFileBytes) throws IOException {
    if (checkpointLsn <= sentLsn) {
      throw new IOException("the source had taken no checkpoint yet; repeat the base copy");
    }
    send(checkpointLsn);
    await(() -> !appender.inFlight());
    if (ended.getAndSet(true)) {
      throw abandoned();
    }
    return new QuorumLog.QuorumTail(appender, checkpointLsn);
  }

  private void send(long endLsn) throws IOException {
    await(() -> appender.hasRoom() && appender.outOfSpaceState().message() == null);
    appender.append(endLsn, batch.toByteArray());
    sentLsn = endLsn;
    batch = BatchContent.beginImages();
  }

  /** No node reads a copy, so its images are released as soon as they are durable. */
  private void await(BooleanSupplier condition) throws IOException {
    long deadline = System.nanoTime() + connection.settings.quorumTimeout().toNanos();
    long releasedLsn = -1;
    while (true) {
      boolean met = condition.getAsBoolean();
      long durableLsn = appender.durableLsn();
      if (durableLsn > releasedLsn) {
        releasedLsn = durableLsn;
        connection.releaseVersionsBelow(durableLsn);
        appender.release(durableLsn, durableLsn);
      }
      if (met) {
        return;
      }
      requireUsable(deadline);
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private void requireUsable(long deadline) throws IOException {
    Throwable failure = appender.threads().failure();
    if (failure != null) {
      throw new IOException(failure.getMessage(), failure);
    }
    if (ended.get()) {
      throw abandoned();
    }
    if (System.nanoTime() - deadline > 0) {
      throw new IOException(
          "the log nodes take no more pages: "
              + appender.stall().orElse("a page server does not store them; see `polarj status`"));
    }
  }

  private static IOException abandoned() {
    return new IOException("the base copy was stopped");
  }

  @Override
  public void close() {
    if (!ended.getAndSet(true)) {
      appender.close();
    }
  }
}
