package io.polarj.engine.api;

import java.time.Instant;
import java.util.List;

/**
 * The current lock waits and the latest deadlock, which is null if there has been none. Waits are
 * collected one at a time, so the report is not an atomic snapshot.
 */
public record LockReport(List<Waiter> waiters, Deadlock latestDeadlock) {
  public static final LockReport EMPTY = new LockReport(List.of(), null);

  /** A lock owner. Without a session, {@code connectionId} is 0 and {@code statement} is null. */
  public record Owner(long transactionId, long connectionId, String statement) {}

  /**
   * A held or requested lock. A row lock has InnoDB's name for its {@code mode}, the {@code
   * position} of its record as {@code space:page:slot}, and the record's key as {@code data}, or
   * null if the record is only in the cold store.
   */
  public record Lock(
      String schema,
      String table,
      String index,
      String mode,
      String position,
      String data,
      String partition,
      String subpartition) {
    public Lock(
        String schema, String table, String index, String mode, String position, String data) {
      this(schema, table, index, mode, position, data, null, null);
    }

    public static Lock metadata(String schema, String table, String mode) {
      return new Lock(schema, table, null, mode, null, null);
    }

    public boolean isRowLock() {
      return index != null;
    }
  }

  /** A lock and its owner. {@code lock} is null for the holder of a metadata lock. */
  public record OwnedLock(Owner owner, Lock lock) {}

  public record Waiter(Owner owner, Lock lock, Instant since, List<OwnedLock> blockers) {}

  /** Each member of {@code cycle} waited for the next, and the last one for the first. */
  public record Deadlock(Instant time, List<Waiter> cycle, int victimIndex) {}
}
