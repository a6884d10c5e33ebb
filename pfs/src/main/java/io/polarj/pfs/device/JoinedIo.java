package io.polarj.pfs.device;

import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Completes one callback when all pieces of a transfer have finished, with the first error. */
public final class JoinedIo implements IoCallback {
  private final AtomicInteger left;
  private final AtomicReference<IOException> first = new AtomicReference<>();
  private final IoCallback done;

  public JoinedIo(int pieces, IoCallback done) {
    this.left = new AtomicInteger(pieces);
    this.done = done;
  }

  @Override
  public void completed(IOException error) {
    if (error != null) {
      first.compareAndSet(null, error);
    }
    if (left.decrementAndGet() == 0) {
      done.completed(first.get());
    }
  }
}
