package io.polarj.platform.disk;

import java.io.IOException;

/** Called once when an asynchronous I/O has completed. */
@FunctionalInterface
public interface IoCallback {
  /** {@code error} is null if the whole I/O succeeded. */
  void completed(IOException error);
}
