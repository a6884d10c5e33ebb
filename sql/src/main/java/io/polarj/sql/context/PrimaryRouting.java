package io.polarj.sql.context;

import org.jspecify.annotations.NullMarked;

/** Returns a statement to the primary after the proxy has offloaded it to a replica. */
@NullMarked
public interface PrimaryRouting {
  /** For a statement that would give another result on a replica. */
  void requirePrimary();

  /** Inside a read-only transaction, the snapshot matters more than the node. */
  void preferPrimary();
}
