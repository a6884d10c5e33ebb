package io.polarj.replication.primary;

import io.polarj.engine.instance.DdlBarrier.LockState;
import io.polarj.engine.lock.ReplicaMetadataLocks.Blocked;
import io.polarj.engine.trx.PurgeHold;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The limits that replicas impose on the primary. LSNs are {@link Long#MAX_VALUE} without replicas.
 *
 * @param flushLsn pages up to this LSN may be flushed (R3)
 * @param purgeHold the oldest snapshot on any replica (R5)
 * @param retainLsn redo from this LSN on must be kept (E4)
 * @param appliedLsn the lowest applied LSN
 * @param pacedLsn writers must keep their distance from this LSN below the limit (R9)
 * @param ddlBlockers the readers that DDL locks wait for (R6)
 */
public record ReplicationBounds(
    long flushLsn,
    PurgeHold purgeHold,
    long retainLsn,
    long appliedLsn,
    long pacedLsn,
    List<DdlBlocker> ddlBlockers) {
  /** Applies while replicas may still hold leases from the previous primary. */
  public static final ReplicationBounds HOLD =
      new ReplicationBounds(
          0,
          new PurgeHold("replicas of the previous primary", 0, 0),
          0,
          0,
          Long.MAX_VALUE,
          List.of());

  /** A reader that a DDL lock waits for. */
  public record DdlBlocker(long lockId, String replica, long connectionId) {}

  static ReplicationBounds of(Collection<Session> sessions, long pacedLsn) {
    long flush = Long.MAX_VALUE;
    PurgeHold purge = PurgeHold.NONE;
    long retain = Long.MAX_VALUE;
    long applied = Long.MAX_VALUE;
    List<DdlBlocker> blockers = new ArrayList<>();
    for (Session session : sessions) {
      flush = Math.min(flush, session.flushLsn());
      purge = purge.older(session.purgeHold());
      retain = Math.min(retain, session.neededLsn);
      applied = Math.min(applied, session.appliedLsn);
      for (Blocked blocked : session.readers.blockedLocks()) {
        blockers.add(new DdlBlocker(blocked.lockId(), session.name, blocked.connectionId()));
      }
    }
    return new ReplicationBounds(flush, purge, retain, applied, pacedLsn, blockers);
  }

  public long purgeLsn() {
    return purgeHold.snapshotLsn();
  }

  /** The state of the DDL lock that was logged below the LSN. */
  public LockState lockState(long lockId, long lsn) {
    List<String> readers =
        ddlBlockers.stream()
            .filter(blocker -> blocker.lockId == lockId)
            .map(blocker -> "connection " + blocker.connectionId + " on " + blocker.replica)
            .toList();
    return new LockState(flushLsn >= lsn && readers.isEmpty(), readers);
  }
}
