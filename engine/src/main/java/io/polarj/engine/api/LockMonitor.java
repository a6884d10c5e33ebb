package io.polarj.engine.api;

import java.util.List;
import java.util.stream.Stream;

/** Shows which transactions hold and wait for the locks of an engine. Thread-safe. */
public interface LockMonitor {
  /** The monitor of an engine without locks. */
  LockMonitor NONE = new LockMonitor() {};

  default LockReport waits() {
    return LockReport.EMPTY;
  }

  /**
   * Granted row locks, at most {@code limit}. Reads the locked pages to report the keys, but not
   * the cold store.
   */
  default List<LockReport.OwnedLock> grantedRowLocks(int limit) {
    return grantedRowLocks().limit(limit).toList();
  }

  /** All granted row locks. The stream reads one page at a time. */
  @Internal
  default Stream<LockReport.OwnedLock> grantedRowLocks() {
    return Stream.empty();
  }

  /** The active transactions that have written, including those without a session. */
  default List<TransactionStatus> writers() {
    return List.of();
  }
}
