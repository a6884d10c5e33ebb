package io.polarj.engine.buffer;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.error.EngineException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;

/**
 * Keeps the coldest eighth of the pool clean or free, so that a thread that needs a frame never
 * writes a page and rarely waits. It has its own thread because the {@link Flusher} may be waiting
 * for replicas to apply a hot page's redo. Thread-safe.
 */
final class EvictionCleaner implements AutoCloseable {
  private static final long IDLE_NANOS = 1_000_000_000L;
  private static final long SLOW_ROUND_MILLIS = 100;

  /** What a thread that waited for a frame learns. */
  enum Round {
    CLEANED,
    /** No page could be cleaned. */
    FRUITLESS,
    /** Storage has not answered yet. */
    SLOW
  }

  private final Lru lru;
  private final IntSupplier freeFrames;
  private final IntSupplier frames;
  private final PageCleaner cleaner;
  private final BackgroundThreads threads;
  private final BackgroundThread thread;

  /** Shared by the threads that wait for a frame, or null. */
  private final AtomicReference<CompletableFuture<Round>> request = new AtomicReference<>();

  EvictionCleaner(
      Lru lru,
      IntSupplier frames,
      IntSupplier freeFrames,
      PageCleaner cleaner,
      BackgroundThreads threads) {
    this.lru = lru;
    this.freeFrames = freeFrames;
    this.frames = frames;
    this.cleaner = cleaner;
    this.threads = threads;
    this.thread = threads.essential("eviction-cleaner", this::clean);
    thread.start();
  }

  private int marginFrames() {
    return frames.getAsInt() / 8;
  }

  private int shortage() {
    return marginFrames() - freeFrames.getAsInt() - lru.coldCount();
  }

  private boolean isDue() {
    return shortage() > Math.min(PageCleaner.MIN_BATCH, marginFrames() / 2);
  }

  /** Call it before taking a frame. */
  void wakeIfDue() {
    if (isDue()) {
      thread.wake();
    }
  }

  private long clean() {
    CompletableFuture<Round> waiting = request.get();
    int shortage = shortage();
    int batch = PageCleaner.batchFor(shortage);
    List<Frame> dirty = waiting == null ? lru.cool(shortage, batch) : lru.coldestDirty(batch);
    if (!dirty.isEmpty() && cleaner.cleanNow(dirty) > 0) {
      answer(request.get(), Round.CLEANED);
      return isDue() ? 0 : IDLE_NANOS;
    }
    answer(waiting, Round.FRUITLESS);
    return dirty.isEmpty() && isDue() && shortage() < shortage ? 0 : IDLE_NANOS;
  }

  private void answer(CompletableFuture<Round> waiting, Round round) {
    if (waiting != null) {
      request.set(null);
      waiting.complete(round);
    }
  }

  /** Waits briefly for the coldest dirty pages to be cleaned. Not interruptible. */
  Round awaitRound() {
    if (thread.stopping()) {
      return Round.FRUITLESS;
    }
    CompletableFuture<Round> round =
        request.updateAndGet(shared -> shared == null ? new CompletableFuture<>() : shared);
    thread.wake();
    return round
        .copy()
        .completeOnTimeout(Round.SLOW, SLOW_ROUND_MILLIS, TimeUnit.MILLISECONDS)
        .join();
  }

  /** Throws if the engine has failed, after which no page becomes clean. */
  void requireHealthy() {
    if (threads.failure() != null) {
      throw new EngineException.StorageFailure(
          "the engine has stopped after a storage failure; restart it", threads.failure());
    }
  }

  @Override
  public void close() {
    thread.close();
  }
}
