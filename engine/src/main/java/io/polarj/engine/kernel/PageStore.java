package io.polarj.engine.kernel;

import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.mtr.Mtr;

/** Read access to pages, on a primary or a replica. */
public interface PageStore {
  /** Begins a read-only mini-transaction. */
  Mtr read();

  BufferPool pool();
}
