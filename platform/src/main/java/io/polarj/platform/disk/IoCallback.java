package io.polarj.platform.disk;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Called once when an asynchronous I/O has completed. */
@FunctionalInterface
public interface IoCallback {
  /** {@code error} is null if the whole I/O succeeded. */
  void completed(IOException error);

  static IoCallback completing(CompletableFuture<Void> future) {
    return error -> {
      if (error == null) {
        future.complete(null);
      } else {
        future.completeExceptionally(error);
      }
    };
  }
}
