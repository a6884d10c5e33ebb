package io.polarj.engine.kernel;

import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.TreeLatches;

/** Read access to pages, on a primary or a replica. */
public interface PageStore {
  /** Begins a read-only mini-transaction. */
  Mtr read();

  TreeLatches treeLatches();

  BufferPool pool();
}
