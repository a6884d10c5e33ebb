package io.polarj.replication.replica;

import io.polarj.replication.protocol.ReaderReport;

/** How far a replica is; any thread may ask. LSNs are 0 while it has nothing. */
public interface ReplicaPosition {
  long appliedLsn();

  long oldestSnapshotLsn();

  /** Covers all DDL locks below an applied LSN that was read before this call. */
  default ReaderReport readers(long oldestSnapshotLsn) {
    return ReaderReport.NONE;
  }

  /** Redo from there on will be read. */
  long neededLsn();

  /** 0 while it is not known. */
  long clusterIdHigh();

  long clusterIdLow();
}
