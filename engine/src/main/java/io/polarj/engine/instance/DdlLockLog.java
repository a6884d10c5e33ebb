package io.polarj.engine.instance;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lock.DdlLock;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.platform.FormatLevel;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Writes the primary's exclusive metadata locks to redo. Every DDL_LOCKS record lists all locks
 * held at its LSN and every checkpoint repeats the list, so a replica that starts during a DDL
 * statement learns its lock. The next primary's TIMELINE record releases all of them. Thread-safe.
 */
final class DdlLockLog {
  /** Half of the limit for a redo group, which a checkpoint shares with the transaction state. */
  private static final int MAX_RECORD_BYTES = 1 << 20;

  private final Kernel kernel;
  private Map<Long, DdlLock> held = Map.of();

  DdlLockLog(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Logs a new lock and returns its id. */
  long acquire(Set<ObjectName> names, String statement) {
    String recorded = kernel.formatLevel().atLeast(FormatLevel.V0_3) ? statement : "";
    long[] id = new long[1];
    update(locks -> {
      id[0] = kernel.redo().newestLsn();
      locks.put(id[0], new DdlLock(id[0], names, false, recorded));
    });
    return id[0];
  }

  void preempt(long id) {
    update(locks ->
        locks.put(id, new DdlLock(id, locks.get(id).names(), true, locks.get(id).statement())));
  }

  void release(Collection<Long> ids) {
    update(locks -> ids.forEach(locks::remove));
  }

  private void update(Consumer<Map<Long, DdlLock>> change) {
    // Outside the monitor: this may wait for a checkpoint, which needs the monitor.
    try (Mtr mtr = kernel.begin()) {
      synchronized (this) {
        Map<Long, DdlLock> next = new TreeMap<>(held);
        change.accept(next);
        byte[] payload = DdlLock.encode(next.values());
        if (payload.length > MAX_RECORD_BYTES) {
          throw new EngineException.NotSupported("DDL on more than 1 MiB of table names at once");
        }
        mtr.logical(LogicalType.DDL_LOCKS, payload);
        mtr.commit();
        held = next;
      }
    }
  }

  /** Adds the held locks to a checkpoint's mini-transaction, which {@code commit} must commit. */
  synchronized void writeState(Mtr mtr, Consumer<Mtr> commit) {
    if (!held.isEmpty()) {
      mtr.logical(LogicalType.DDL_LOCKS, DdlLock.encode(held.values()));
    }
    commit.accept(mtr);
  }
}
