package io.polarj.storage.raft.log;

/**
 * The mutable in-memory state of one log entry. Owned by {@link Journal}, and for use by
 * ParallelRaft only.
 */
public final class Slot {
  public final EntryHeader header;

  /** Null once the entry is applied, or if only its header was recovered. */
  public byte[] payload;

  public boolean durable;
  public boolean committed;
  public boolean applying;
  public boolean applied;

  /**
   * On the leader, a bit for each member ordinal that has acknowledged under the current ballot.
   */
  public long acknowledged;

  Slot(EntryHeader header, byte[] payload) {
    this.header = header;
    this.payload = payload;
  }
}
