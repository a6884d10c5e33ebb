package io.polarj.verify.loss;

import static java.util.Objects.requireNonNull;

import io.polarj.logstore.page.PageChange;
import io.polarj.logstore.page.PageFormat;
import io.polarj.logstore.page.PageStore;
import io.polarj.logstore.protocol.Batch;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.EventLoop;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The store of a database with one page, which counts the batches applied to it. Each batch takes
 * one LSN, so a correct page has equal numbers.
 */
@NullMarked
final class CounterPages implements PageStore {
  static final long PAGE_ID = 0;
  static final PageFormat FORMAT = new Format();

  private Checkpoint checkpoint;
  private Optional<byte[]> durable = Optional.empty();
  private Optional<byte[]> current = Optional.empty();
  private @Nullable EventLoop loop;

  CounterPages(Checkpoint first) {
    checkpoint = first;
  }

  /** Forgets what no checkpoint has stored. */
  PageStore openOn(EventLoop newLoop) {
    loop = newLoop;
    current = durable;
    return this;
  }

  static long count(byte[] page) {
    return ByteBuffer.wrap(page).getLong(Long.BYTES);
  }

  private void later(Runnable completion) {
    requireNonNull(loop).schedule(SimSite.MILLIS, completion);
  }

  @Override
  public Checkpoint lastCheckpoint() {
    return checkpoint;
  }

  @Override
  public void read(long pageId, Completion<Optional<byte[]>> done) {
    later(() -> done.completed(current.map(byte[]::clone), null));
  }

  @Override
  public void write(long pageId, byte[] page, IoCallback done) {
    current = Optional.of(page.clone());
    later(() -> done.completed(null));
  }

  @Override
  public void list(long firstPageId, long lastPageId, int maxCount, Completion<List<Long>> done) {
    boolean found = current.isPresent() && firstPageId <= PAGE_ID;
    later(() -> done.completed(found ? List.of(PAGE_ID) : List.of(), null));
  }

  @Override
  public void checkpoint(Checkpoint next, Set<Integer> droppedSpaceIds, IoCallback done) {
    durable = current;
    checkpoint = next;
    later(() -> done.completed(null));
  }

  @Override
  public void discard(Set<Integer> droppedSpaceIds, IoCallback done) {
    throw new AssertionError("no tablespace is dropped");
  }

  @Override
  public long pageCount() {
    return current.isPresent() ? 1 : 0;
  }

  @Override
  public long lastPageId() {
    return current.isPresent() ? PAGE_ID : -1;
  }

  /** A page is its LSN and its count. */
  private static final class Format implements PageFormat {
    @Override
    public int pageBytes() {
      return 2 * Long.BYTES;
    }

    @Override
    public int spaceId(long pageId) {
      return 0;
    }

    @Override
    public void parse(Batch batch, Visitor visitor) {
      visitor.change(
          new PageChange(PAGE_ID, batch.endLsn(), batch.startLsn() == 0, batch.redo(), 0, 1));
    }

    @Override
    public void apply(byte[] page, PageChange change) {
      ByteBuffer.wrap(page)
          .putLong(change.endLsn())
          .putLong(change.initializes() ? 1 : count(page) + 1);
    }

    @Override
    public long lsn(byte[] page) {
      return ByteBuffer.wrap(page).getLong();
    }

    @Override
    public void seal(byte[] page) {}

    @Override
    public boolean isValid(byte[] page, long pageId) {
      return page.length == pageBytes();
    }
  }
}
