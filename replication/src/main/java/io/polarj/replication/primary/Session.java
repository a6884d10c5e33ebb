package io.polarj.replication.primary;

import io.polarj.engine.trx.PurgeHold;
import io.polarj.platform.net.Link;
import io.polarj.replication.protocol.ReaderReport;
import io.polarj.replication.protocol.ReplicationMessage.Attach;

/**
 * The announcer's state for one attached replica. Confined to the loop.
 *
 * <p>The replica serves no read until it has applied {@code floorLsn}. Pages up to that LSN can
 * therefore be flushed, and its new snapshots will not be older.
 */
final class Session {
  final long replicaId;
  final long nodeId;
  final String name;
  final String sqlAddress;
  int attempt;
  Link link;
  long appliedLsn;
  long snapshotLsn;
  long neededLsn;
  long floorLsn;
  long leaseDeadlineNanos;
  long grantNanos;
  long ackSequence;
  long announceSequence;
  long acknowledgedSequence;
  long announcedAtNanos;
  long announcedDurableLsn;
  long progressAtNanos;
  boolean refusedRenewal;
  boolean idle;
  ReaderReport readers = ReaderReport.NONE;

  Session(long replicaId, Attach attach, Link link, long nowNanos) {
    this.replicaId = replicaId;
    this.nodeId = attach.nodeId();
    this.name = attach.name();
    this.sqlAddress = attach.sqlAddress();
    this.attempt = attach.attempt();
    this.link = link;
    this.grantNanos = attach.sentNanos();
    this.announcedAtNanos = nowNanos;
    this.progressAtNanos = nowNanos;
  }

  long flushLsn() {
    return Math.max(appliedLsn, floorLsn);
  }

  PurgeHold purgeHold() {
    return new PurgeHold(name, readers.oldestConnectionId(), snapshotLsn);
  }
}
