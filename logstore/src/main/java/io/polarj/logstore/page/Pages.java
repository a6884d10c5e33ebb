package io.polarj.logstore.page;

import io.polarj.logstore.protocol.LogProbe;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.platform.loop.EventLoop;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link PageStore} whose callers need no error paths. A change that a full disk refuses is
 * repeated until it succeeds, and reads continue meanwhile. Any other error stops the server. No
 * callback runs after that or after {@link #close}.
 */
final class Pages {
  private static final Logger LOG = LoggerFactory.getLogger(Pages.class);
  private static final int RETRY_TICKS = 4;

  private record Change(Consumer<IoCallback> request, Runnable done) {}

  private final EventLoop loop;
  private final PageStore store;
  private final Consumer<IOException> failed;

  /** The changes that wait for space. Only the first is repeated. */
  private final Queue<Change> refused = new ArrayDeque<>();

  private boolean retrying;
  private long ticks;
  private boolean closed;

  Pages(EventLoop loop, PageStore store, Consumer<IOException> failed) {
    this.loop = loop;
    this.store = store;
    this.failed = failed;
  }

  void read(long pageId, Consumer<Optional<byte[]>> done) {
    store.read(pageId, (page, error) -> finish(error, () -> done.accept(page)));
  }

  void write(long pageId, byte[] page, Runnable done) {
    change(callback -> store.write(pageId, page, callback), done);
  }

  void list(long firstPageId, long lastPageId, int maxCount, Consumer<List<Long>> done) {
    store.list(
        firstPageId, lastPageId, maxCount, (ids, error) -> finish(error, () -> done.accept(ids)));
  }

  void checkpoint(PageStore.Checkpoint checkpoint, Set<Integer> droppedSpaceIds, Runnable done) {
    change(callback -> store.checkpoint(checkpoint, droppedSpaceIds, callback), done);
  }

  void discard(Set<Integer> droppedSpaceIds) {
    change(callback -> store.discard(droppedSpaceIds, callback), this::retry);
  }

  long count() {
    return store.pageCount();
  }

  long lastPageId() {
    return store.lastPageId();
  }

  boolean isOutOfSpace() {
    return !refused.isEmpty();
  }

  void tick() {
    if (++ticks % RETRY_TICKS == 0) {
      retry();
    }
  }

  private void change(Consumer<IoCallback> request, Runnable done) {
    request.accept(error -> {
      if (!(error instanceof NoSpaceException)) {
        finish(error, done);
        return;
      }
      if (refused.isEmpty()) {
        loop.reached(LogProbe.PAGE_SERVER_OUT_OF_SPACE);
        LOG.warn("A page server stores nothing until its disk has space: {}", error.getMessage());
      }
      refused.add(new Change(request, done));
    });
  }

  private void retry() {
    if (retrying || closed || refused.isEmpty()) {
      return;
    }
    retrying = true;
    refused
        .element()
        .request
        .accept(error -> {
          retrying = false;
          if (!(error instanceof NoSpaceException)) {
            finish(error, this::resume);
          }
        });
  }

  private void resume() {
    Change stored = refused.remove();
    if (refused.isEmpty()) {
      LOG.info("A page server has space again");
    }
    stored.done.run();
    retry();
  }

  private void finish(IOException error, Runnable done) {
    if (closed) {
      return;
    }
    if (error != null) {
      failed.accept(error);
    } else {
      done.run();
    }
  }

  void close() {
    closed = true;
  }
}
