package io.polarj.pfs.fuse;

import java.io.IOException;

/** Promotes a read-only mount to the volume's writer in place. */
@FunctionalInterface
public interface Promoter {
  /** Blocks until promoted. {@code takeOver} also preempts a live writer. */
  void promote(boolean takeOver) throws IOException;
}
