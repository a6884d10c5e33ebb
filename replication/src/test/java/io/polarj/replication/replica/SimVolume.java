package io.polarj.replication.replica;

/** The shared volume: the durable LSN, and the progress of flushing, purge and redo removal. */
final class SimVolume {
  long epoch;
  long durable = 1000;
  long checkpoint;
  long flushed;
  long purged;
  long removed;

  /** The LSN, and id, of the latest DDL lock. Every reader that began earlier blocks it. */
  long ddlLock;

  long grantedDdlLock;
}
