package io.polarj.backup.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Gives a deadline to the requests of a store that cannot cancel them, such as a directory on a
 * hung mount. They run on other threads. Later requests wait for an abandoned one, which could
 * otherwise overwrite a newer object.
 */
final class DeadlineStore implements ObjectStore {
  private static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("target-io").factory());

  private interface Request {
    void run() throws IOException;
  }

  private final ObjectStore store;
  private final Duration limit;

  /** Completes when all abandoned requests have ended. */
  private volatile CompletableFuture<?> abandoned = CompletableFuture.completedFuture(null);

  DeadlineStore(ObjectStore store, Duration limit) {
    this.store = store;
    this.limit = limit;
  }

  @Override
  public void put(String key, byte[] content) throws IOException {
    run(() -> store.put(key, content));
  }

  @Override
  public Optional<byte[]> get(String key) throws IOException {
    List<byte[]> found = new ArrayList<>();
    run(() -> store.get(key).ifPresent(found::add));
    return found.stream().findFirst();
  }

  /** The deadline applies to each key, because a listing may be long. */
  @Override
  public void forEachKey(String prefix, Consumer<String> visitor) throws IOException {
    AtomicLong visited = new AtomicLong();
    AtomicBoolean returned = new AtomicBoolean();
    Consumer<String> counting =
        key -> {
          if (returned.get()) {
            throw new CancellationException("the listing was abandoned");
          }
          visitor.accept(key);
          visited.incrementAndGet();
        };
    try {
      run(() -> store.forEachKey(prefix, counting), visited::get);
    } finally {
      returned.set(true);
    }
  }

  @Override
  public void delete(String key) throws IOException {
    run(() -> store.delete(key));
  }

  @Override
  public void removePartialWrites() throws IOException {
    run(store::removePartialWrites);
  }

  @Override
  public String location() {
    return store.location();
  }

  @Override
  public void close() {
    store.close();
  }

  private void run(Request request) throws IOException {
    run(request, () -> 0);
  }

  private void run(Request request, LongSupplier progress) throws IOException {
    await(abandoned, () -> 0);
    CompletableFuture<Void> done = new CompletableFuture<>();
    THREADS.execute(() -> {
      try {
        request.run();
        done.complete(null);
      } catch (IOException | RuntimeException | Error e) {
        done.completeExceptionally(e);
      }
    });
    try {
      await(done, progress);
    } finally {
      if (!done.isDone()) {
        CompletableFuture<?> ended = done.handle((_, _) -> null); // Its caller has an error.
        abandon(ended);
      }
    }
  }

  private synchronized void abandon(CompletableFuture<?> ended) {
    abandoned = CompletableFuture.allOf(abandoned, ended);
  }

  private void await(CompletableFuture<?> done, LongSupplier progress) throws IOException {
    long before;
    do {
      before = progress.getAsLong();
      if (completesInTime(done)) {
        return;
      }
    } while (progress.getAsLong() != before);
    throw new IOException(
        "%s has not responded for %d s; check its mount".formatted(location(), limit.toSeconds()));
  }

  private boolean completesInTime(CompletableFuture<?> done) throws IOException {
    try {
      done.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("a request to " + location() + " was interrupted");
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        default -> throw new IllegalStateException(e.getCause());
      }
    }
  }
}
