package io.polarj.verify.workload;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The transactions that the clients of a trial have run. Thread-safe. */
record History(Collection<Append> appends, Collection<Read> reads) {
  /** The server of a transaction through a proxy, whose connections move between primaries. */
  static final long UNKNOWN_SERVER = -1;

  History() {
    this(new ConcurrentLinkedQueue<>(), new ConcurrentLinkedQueue<>());
  }

  /**
   * Replaces the reads, once they have been checked against these lists, by one read of the lists.
   * A later check then still finds the loss of anything that they saw.
   */
  void replaceReads(String source, long startNanos, Map<Long, List<Long>> lists) {
    List<Observed> seen =
        lists.entrySet().stream().map(list -> Observed.of(list.getKey(), list.getValue())).toList();
    reads.clear();
    reads.add(new Read(source, true, startNanos, seen));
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
  record Read(String source, boolean strict, long startNanos, List<Observed> lists) {}

  /** The fingerprint of a list as a reader saw it. */
  record Observed(long key, int length, int hash) {
    static Observed of(long key, List<Long> list) {
      return new Observed(key, list.size(), list.hashCode());
    }
  }
}
