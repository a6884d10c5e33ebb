package io.polarj.storage.raft.log;

/** What an entry does when it is applied. The codes are stored and sent, and must not change. */
public enum EntryKind {
  /** Does nothing. A merge fills holes with it. */
  NOOP(0),
  /** Writes the payload at the range. */
  WRITE(1),
  /** Raises the chunk's fencing epoch; ordered against every other entry. */
  FENCE(2),
  /** Discards the range, which then reads as zeros. Has no payload. */
  DISCARD(3),
  /** Begins the next era; ordered against every other entry. */
  SNAPSHOT(4),
  /** Deletes a snapshot; ordered against every other entry. */
  DELETE_SNAPSHOT(5),
  /** Begins an era with the content of a snapshot; ordered against every other entry. */
  RESTORE(6),
  /** Writes the changed sectors of the range. The payload is a {@code SectorPatch}. */
  PATCH(7);

  private final int code;

  EntryKind(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /** Whether this is a client request, with a request ID, that changes a byte range. */
  public boolean changesBytes() {
    return writes() || this == DISCARD;
  }

  /** Whether the entry stores data, and may therefore need blocks. */
  public boolean writes() {
    return this == WRITE || this == PATCH;
  }

  /** Whether this is a snapshot operation, which affects the whole chunk. */
  public boolean isSnapshotOperation() {
    return this == SNAPSHOT || this == DELETE_SNAPSHOT || this == RESTORE;
  }

  /** The kind with that code, or null. */
  public static EntryKind ofCode(int code) {
    return switch (code) {
      case 0 -> NOOP;
      case 1 -> WRITE;
      case 2 -> FENCE;
      case 3 -> DISCARD;
      case 4 -> SNAPSHOT;
      case 5 -> DELETE_SNAPSHOT;
      case 6 -> RESTORE;
      case 7 -> PATCH;
      default -> null;
    };
  }
}
