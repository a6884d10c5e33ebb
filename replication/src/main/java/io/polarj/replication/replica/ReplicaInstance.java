package io.polarj.replication.replica;

import io.polarj.engine.instance.ReplicaEngine;
import io.polarj.platform.Invariant;

/**
 * A reference-counted replica engine. Readers hold its pages, so it is closed only after it has
 * been retired and its last transaction has ended. Thread-safe.
 */
final class ReplicaInstance {
  private final ReplicaEngine engine;
  private int users;
  private boolean retired;

  ReplicaInstance(ReplicaEngine engine) {
    this.engine = engine;
  }

  ReplicaEngine engine() {
    return engine;
  }

  /** Adds a reference. Returns false if the instance has been retired. */
  synchronized boolean acquire() {
    if (retired) {
      return false;
    }
    users++;
    return true;
  }

  void release() {
    boolean last;
    synchronized (this) {
      Invariant.check(users > 0, "ReplicaInstance", "released more often than acquired");
      users--;
      last = retired && users == 0;
    }
    if (last) {
      engine.close();
    }
  }

  void retire() {
    engine.retire();
    boolean unused;
    synchronized (this) {
      unused = !retired && users == 0;
      retired = true;
    }
    if (unused) {
      engine.close();
    }
  }
}
