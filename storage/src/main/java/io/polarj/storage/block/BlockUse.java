package io.polarj.storage.block;

import org.jspecify.annotations.NullMarked;

/** Observes the allocation of blocks. */
@NullMarked
@FunctionalInterface
public interface BlockUse {
  BlockUse IGNORED = (_, _) -> {};

  /** The owner has gained that many blocks, or has lost some if the number is negative. */
  void changed(long owner, int blocks);
}
