package io.polarj.tools.history;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The transactions that the clients of a trial have run. Thread-safe. */
record History(Collection<Append> appends, Collection<Read> reads) {
  History() {
    this(new ConcurrentLinkedQueue<>(), new ConcurrentLinkedQueue<>());
  }

  enum Outcome {
    COMMITTED,
    /** The client never sent COMMIT. */
    ABORTED,
    /** The client sent COMMIT and received no confirmation. */
    UNKNOWN
  }

  /** A transaction that appends its unique {@code id} to the lists under two keys. */
  record Append(
      long id,
      long firstKey,
      long secondKey,
      Outcome outcome,
      long serverId,
      long connection,
      long startNanos,
      long endNanos) {}

  /** One snapshot of several lists. A strict read must see every commit that preceded it. */
  record Read(int port, boolean strict, long startNanos, List<Observed> lists) {}

  /** The fingerprint of a list as a reader saw it. */
  record Observed(long key, int length, int hash) {
    static Observed of(long key, List<Long> list) {
      return new Observed(key, list.size(), list.hashCode());
    }
  }
}
