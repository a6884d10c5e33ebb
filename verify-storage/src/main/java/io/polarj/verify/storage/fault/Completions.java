package io.polarj.verify.storage.fault;

import io.polarj.platform.loop.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Callbacks of futures whose exceptions fail the run, instead of ending in an unread future. */
public final class Completions {
  private Completions() {}

  /** Like {@code whenComplete}, but rethrows the callback's exception in a task of the loop. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback's exception goes to the loop.
  public static <T> void whenDone(
      EventLoop loop, CompletableFuture<T> future, BiConsumer<T, Throwable> callback) {
    future.whenComplete((value, error) -> {
      try {
        callback.accept(value, error);
      } catch (RuntimeException | Error e) {
        loop.execute(() -> {
          throw e;
        });
      }
    });
  }
}
