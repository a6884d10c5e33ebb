package io.polarj.engine.lsm.cold;

import io.polarj.engine.error.EngineException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs the requests to a cold store on threads of their own. A caller can therefore stop waiting
 * even if the store never returns, as with a hung mount. Thread-safe.
 */
public final class ColdRequests implements AutoCloseable {
  /** Longer than the retries of a bucket, whose own error is more specific. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

  private static final int MAX_THREADS = 64;
  private static final long CHECK_MILLIS = 20;
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final ScopedValue<BooleanSupplier> GIVES_WAY = ScopedValue.newInstance();

  /** A request without a result. */
  @FunctionalInterface
  public interface Action {
    void run() throws IOException;
  }

  private final class Request extends FutureTask<byte[]> {
    final Object key;
    final long startNanos = System.nanoTime();

    Request(Object key, Callable<byte[]> work) {
      super(work);
      this.key = key;
    }

    /** It leaves first, so that a caller that has seen the outcome never gets it again. */
    @Override
    protected void set(byte[] result) {
      unfinished.remove(key, this);
      super.set(result);
    }

    @Override
    protected void setException(Throwable error) {
      unfinished.remove(key, this);
      super.setException(error);
    }

    void abort() {
      unfinished.remove(key, this);
      threads.remove(this);
      cancel(true);
    }
  }

  private final Duration timeout;
  private final Map<Object, Request> unfinished = new ConcurrentHashMap<>();
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          MAX_THREADS,
          MAX_THREADS,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("cold-request").factory());

  public ColdRequests(Duration timeout) {
    this.timeout = timeout;
    threads.allowCoreThreadTimeOut(true);
  }

  /**
   * Runs background work that others may come to wait for. Its waits for the store end with {@code
   * Interrupted} as soon as the condition holds.
   */
  public static <T> T givingWay(BooleanSupplier condition, Supplier<T> work) {
    return ScopedValue.where(GIVES_WAY, condition).call(work::get);
  }

  /** After an exception the action may still take effect. */
  public void run(Action action) throws IOException {
    share(
        new Object(),
        () -> {
          action.run();
          return null;
        });
  }

  /** Concurrent callers with equal keys share one request and its outcome. */
  byte[] share(Object key, Callable<byte[]> work) throws IOException {
    giveWayIfDue();
    Request own = new Request(key, work);
    Request earlier = unfinished.putIfAbsent(key, own);
    if (earlier == null) {
      try {
        threads.execute(own);
      } catch (RejectedExecutionException e) {
        own.abort();
      }
    }
    return await(earlier == null ? own : earlier);
  }

  private byte[] await(Request request) throws IOException {
    long begin = System.nanoTime();
    while (true) {
      try {
        return request.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        if (System.nanoTime() - begin >= timeout.toNanos()) {
          request.abort();
        }
        giveWayIfDue();
      } catch (CancellationException e) {
        throw aborted();
      } catch (ExecutionException e) {
        throw failed(e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while waiting for the store");
      }
    }
  }

  private static void giveWayIfDue() {
    if (GIVES_WAY.isBound() && GIVES_WAY.get().getAsBoolean()) {
      throw new EngineException.Interrupted();
    }
  }

  private IOException aborted() {
    return new IOException(
        threads.isShutdown()
            ? "this node is stopping"
            : "it did not respond within %d s; check cold.target and its mount or network"
                .formatted(timeout.toSeconds()));
  }

  private static IOException failed(Throwable cause) {
    return switch (cause) {
      case Error error -> throw error;
      case IOException failure -> new IOException(failure.getMessage(), failure);
      default -> new IOException(cause);
    };
  }

  /** Whether a request has been unanswered for longer than a working store takes. */
  boolean stalled() {
    long now = System.nanoTime();
    return unfinished.values().stream().anyMatch(request -> now - request.startNanos > STALL_NANOS);
  }

  /** Fails all requests, without waiting for their threads. */
  @Override
  public void close() {
    threads.shutdown();
    unfinished.values().forEach(Request::abort);
  }
}
