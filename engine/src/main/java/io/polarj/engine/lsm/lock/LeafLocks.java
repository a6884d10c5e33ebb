package io.polarj.engine.lsm.lock;

import io.polarj.engine.btree.LeafListener;
import java.util.function.LongPredicate;

/** What the leaves of an LSM tree need from the row lock table. */
public record LeafLocks(LeafListener listener, LongPredicate hasLocks) {
  /** For a replica, which locks no rows. */
  public static final LeafLocks NONE = new LeafLocks(LeafListener.NONE, _ -> false);
}
