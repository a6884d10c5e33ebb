package io.polarj.replication.replica;

import io.polarj.replication.protocol.ReaderReport;

/** A replica's progress. LSNs are 0 while it has no engine. Thread-safe. */
public interface ReplicaPosition {
  long appliedLsn();

  long oldestSnapshotLsn();

  /** Covers all DDL locks below an applied LSN that was read before this call. */
  ReaderReport readers(long oldestSnapshotLsn);

  /** The replica will read redo from this LSN on. */
  long neededLsn();

  /** 0 if the cluster id is not known yet. */
  long clusterIdHigh();

  long clusterIdLow();
}
