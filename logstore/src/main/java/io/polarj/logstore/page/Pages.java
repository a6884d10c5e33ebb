package io.polarj.logstore.page;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A {@link PageStore} that stops its server on the first error. No callback runs after that or
 * after {@link #close}, so the callers need no error paths.
 */
final class Pages {
  private final PageStore store;
  private final Consumer<IOException> failed;
  private boolean closed;

  Pages(PageStore store, Consumer<IOException> failed) {
    this.store = store;
    this.failed = failed;
  }

  void read(long pageId, Consumer<Optional<byte[]>> done) {
    store.read(pageId, (page, error) -> finish(error, () -> done.accept(page)));
  }

  void write(long pageId, byte[] page, Runnable done) {
    store.write(pageId, page, error -> finish(error, done));
  }

  void list(long firstPageId, long lastPageId, int maxCount, Consumer<List<Long>> done) {
    store.list(
        firstPageId, lastPageId, maxCount, (ids, error) -> finish(error, () -> done.accept(ids)));
  }

  void checkpoint(PageStore.Checkpoint checkpoint, Set<Integer> droppedSpaceIds, Runnable done) {
    store.checkpoint(checkpoint, droppedSpaceIds, error -> finish(error, done));
  }

  void clear(Runnable done) {
    store.clear(error -> finish(error, done));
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
