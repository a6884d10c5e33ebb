package io.polarj.engine.storage;

import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.redo.RedoGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Follows a log on a thread of its own while the caller copies the pages of a running database. The
 * pages are from different times, and the redo from the checkpoint to the end of the copy makes
 * them consistent. The log need not keep that redo for the whole copy.
 */
public final class RedoTail implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 500;

  /** Receives the groups in order, on one thread at a time. */
  @FunctionalInterface
  public interface Sink {
    void accept(RedoGroup group) throws IOException;
  }

  private final LogStore log;
  private final Sink sink;
  private final Set<Integer> dropped = new TreeSet<>();
  private final CountDownLatch ending = new CountDownLatch(1);
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("redo-tail").factory());
  private volatile Exception failure;
  private long lsn;

  public RedoTail(LogStore log, long fromLsn, Sink sink) {
    this.log = log;
    this.sink = sink;
    this.lsn = fromLsn;
    thread.execute(this::follow);
  }

  private void follow() {
    try {
      do {
        catchUp();
      } while (!ending.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
    } catch (IOException | InterruptedException | RuntimeException e) {
      failure = e;
    }
  }

  private void catchUp() throws IOException {
    try {
      lsn = log.scan(lsn, this::accept);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void accept(RedoGroup group) {
    group.visit(
        new RedoGroup.Visitor() {
          @Override
          public void logical(int type, byte[] payload) {
            if (type == LogicalType.FILE_DROP.code()) {
              dropped.add(LogicalPayload.spaceId(payload));
            }
          }

          @Override
          public void page(long pageId, byte[] bytes, int offset, int length) {}

          @Override
          public void structureChange(long indexId) {}
        });
    try {
      sink.accept(group);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Throws if the redo could not be followed, so that the caller can give up early. */
  public void check() throws IOException {
    switch (failure) {
      case null -> {}
      case IOException e -> throw e;
      case RuntimeException e -> throw e;
      default -> throw new IOException("the copy of the redo was interrupted", failure);
    }
  }

  /**
   * Call it after the last page was read. Passes on the rest of the log, and returns the
   * tablespaces that the redo drops. The copy must omit those, because some of their pages may be
   * missing.
   */
  public Set<Integer> finish() throws IOException {
    close();
    check();
    catchUp();
    return dropped;
  }

  @Override
  public void close() {
    ending.countDown();
    thread.close();
  }
}
