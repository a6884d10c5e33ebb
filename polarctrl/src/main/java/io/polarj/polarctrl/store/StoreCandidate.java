package io.polarj.polarctrl.store;

/** One of several PolarCtrl instances that compete for a store. Thread-safe. */
public interface StoreCandidate {
  /** The host at which clients reach this instance. */
  String name();

  /** Whether this instance hears no majority of the storage hosts. */
  boolean isolated();

  /** Reports the instance that owns the store while this one waits. */
  void ownerSeen(String owner);
}
