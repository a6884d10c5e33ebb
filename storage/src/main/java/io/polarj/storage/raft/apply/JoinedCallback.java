package io.polarj.storage.raft.apply;

import io.polarj.platform.disk.IoCallback;
import java.io.IOException;

/** Completes when all parts have, with the first error. Confined to one event loop. */
public final class JoinedCallback implements IoCallback {
  private final IoCallback done;
  private int open;
  private IOException failure;

  public JoinedCallback(int parts, IoCallback done) {
    this.open = parts;
    this.done = done;
  }

  @Override
  public void completed(IOException error) {
    failure = failure == null ? error : failure;
    if (--open == 0) {
      done.completed(failure);
    }
  }
}
