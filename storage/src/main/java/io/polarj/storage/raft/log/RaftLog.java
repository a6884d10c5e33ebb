package io.polarj.storage.raft.log;

import io.polarj.platform.disk.IoCallback;

/**
 * The durable log of one chunk replica, typically one of many that share a disk's WAL.
 *
 * <p>Changes take effect in call order. A successful callback means that its change and all earlier
 * ones are durable. After a crash, the log reflects a prefix of the calls that includes every
 * confirmed one. Callbacks run later on the replica's loop, never inside the call. After an error,
 * the log accepts no more changes and the replica stops.
 */
public interface RaftLog {
  /** Stores the entry, replacing any with the same index. Indexes may leave holes. */
  void append(LogEntry entry, IoCallback durable);

  /** Removes every entry at or above the index. */
  void truncateFrom(long index, IoCallback durable);

  void saveHardState(HardState state, IoCallback durable);

  /** Stores the snapshot and removes every entry up to its index. */
  void saveSnapshot(Snapshot snapshot, IoCallback durable);

  /**
   * Whether a follower has log space for the entry. The leader resends a rejected entry.
   *
   * @param lacking whether it is the lowest missing entry. Later entries cannot be applied without
   *     it, so it is rejected only as a last resort
   */
  default boolean admits(EntryHeader header, boolean lacking) {
    return true;
  }

  /**
   * Whether no stored entry is known to be unreadable. A replica that has lost an entry's payload
   * still votes, but does not campaign.
   */
  default boolean whole() {
    return true;
  }

  /** Whether the entry's payload is not known to be lost. A lost payload may be repaired later. */
  default boolean readable(long index) {
    return true;
  }

  /** An index up to which the blocks hold all entries durably, so that a trim needs no sync. */
  default long checkpointedIndex() {
    return 0;
  }

  /** Reads an entry that was appended and has not been removed. */
  void read(long index, EntryCallback done);

  /** Exactly one of the arguments is null. A stored entry that fails its checksum is an error. */
  @FunctionalInterface
  interface EntryCallback {
    void completed(LogEntry entry, java.io.IOException error);
  }
}
