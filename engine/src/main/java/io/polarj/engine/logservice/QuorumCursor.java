package io.polarj.engine.logservice;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.reader.LogReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Reads the durable log from the log nodes, a bounded distance ahead of its caller. */
final class QuorumCursor implements RedoCursor {
  private static final long MAX_AHEAD_BYTES = 4 << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final LogConnection connection;

  /** A link in the queue of batches. The queue ends in null if the later redo has been released. */
  private record Next(Batch batch, CompletableFuture<Next> following) {}

  private final AtomicLong aheadBytes = new AtomicLong();

  // Confined to the caller.
  private final Deque<RedoGroup> groups = new ArrayDeque<>();
  private CompletableFuture<Next> head = new CompletableFuture<>();
  private long lsn;

  // Confined to the loop.
  private CompletableFuture<Next> tail = head;
  private LogReader reader;
  private Runnable unfollow;

  private volatile long releasedLsn;

  QuorumCursor(LogConnection connection, long fromLsn) {
    this.connection = connection;
    this.lsn = fromLsn;
    connection.loop.execute(() -> {
      reader =
          new LogReader(
              connection.loop,
              connection.network,
              connection.settings.log(),
              connection.logNodes(),
              fromLsn,
              new Events());
      unfollow = connection.follow(_ -> reader.useNodes(connection.logNodes()));
      reader.resume();
    });
  }

  @Override
  public long lsn() {
    return lsn;
  }

  @Override
  public RedoGroup nextBelowDurable(long durableLsn) throws IOException {
    if (lsn >= durableLsn) {
      return null;
    }
    if (groups.isEmpty()) {
      load();
    }
    if (groups.element().startLsn() != lsn) {
      throw new EngineException.Corruption("no redo group begins at LSN " + lsn);
    }
    if (groups.element().endLsn() > durableLsn) {
      return null;
    }
    lsn = groups.element().endLsn();
    return groups.remove();
  }

  private void load() throws IOException {
    Next next =
        LogConnection.await(
            head,
            TIMEOUT,
            () ->
                "no log node has supplied the redo at LSN "
                    + lsn
                    + "; check them with `polarj status`");
    if (next == null) {
      throw new EngineException.Corruption(
          "the log nodes have released the redo at LSN %d; their log starts at %d"
              .formatted(lsn, releasedLsn));
    }
    head = next.following;
    byte[] redo = next.batch.redo();
    if (aheadBytes.getAndAdd(-redo.length) >= MAX_AHEAD_BYTES) {
      connection.loop.execute(this::pace);
    }
    BatchContent.of(next.batch).groups().stream()
        .filter(group -> group.endLsn() > lsn)
        .forEach(groups::add);
    if (groups.isEmpty()) {
      throw new EngineException.Corruption("the redo at LSN " + lsn + " precedes the base copy");
    }
  }

  private void pace() {
    if (aheadBytes.get() >= MAX_AHEAD_BYTES) {
      reader.pause();
    } else {
      reader.resume();
    }
  }

  @Override
  public void close() {
    connection.loop.execute(() -> {
      unfollow.run();
      reader.close();
    });
  }

  private final class Events implements LogReader.Listener {
    @Override
    public void batch(Batch batch) {
      if (aheadBytes.addAndGet(batch.redo().length) >= MAX_AHEAD_BYTES) {
        reader.pause();
      }
      CompletableFuture<Next> last = tail;
      tail = new CompletableFuture<>();
      last.complete(new Next(batch, tail));
    }

    @Override
    public void released(long startLsn) {
      releasedLsn = startLsn;
      tail.complete(null);
    }
  }
}
