package io.polarj.engine.trx;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Finds the newest durable commit. The durable LSN cannot stand in for it: it may lie inside a redo
 * group, where no replica can stop and which a crash can cut off. Thread-safe.
 */
final class DurableEnds {
  private final Deque<Long> pending = new ArrayDeque<>();
  private long newest;

  DurableEnds(long recoveredLsn) {
    newest = recoveredLsn;
  }

  /** Records the end of a transaction or DDL change, in LSN order, before it becomes visible. */
  synchronized void add(long endLsn, long durableLsn) {
    if (endLsn <= durableLsn) {
      newest = Math.max(newest, endLsn);
    } else {
      pending.add(endLsn);
    }
    newest(durableLsn);
  }

  synchronized long newest(long durableLsn) {
    while (!pending.isEmpty() && pending.getFirst() <= durableLsn) {
      newest = Math.max(newest, pending.removeFirst());
    }
    return newest;
  }
}
