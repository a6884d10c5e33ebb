package io.polarj.storage.raft;

/**
 * The mutable in-memory state of one log entry. Owned by {@link Journal}, and for use by
 * ParallelRaft only.
 */
final class Slot {
  final EntryHeader header;

  /** Null once the entry is applied, or if only its header was recovered. */
  byte[] payload;

  boolean durable;
  boolean committed;
  boolean applying;
  boolean applied;

  /**
   * On the leader, a bit for each member ordinal that has acknowledged under the current ballot.
   */
  long acknowledged;

  Slot(EntryHeader header, byte[] payload) {
    this.header = header;
    this.payload = payload;
  }
}
