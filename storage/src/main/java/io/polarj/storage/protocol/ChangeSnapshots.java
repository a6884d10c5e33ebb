package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * Takes, deletes or restores a snapshot of one chunk. The leader replicates it like a write.
 * Idempotent. Answered by {@link ControlReply}: OK once the change is durable.
 *
 * @param snapshot the snapshot's number in the volume; numbers increase and are never reused
 * @param number for a restore, a number above all earlier snapshots that identifies it; otherwise
 *     equal to {@code snapshot}
 */
public record ChangeSnapshots(
    long requestId, ChunkId chunk, Action action, int snapshot, int number)
    implements StorageMessage {
  /** The snapshot operation. */
  public enum Action {
    TAKE(0),
    DELETE(1),
    /** Replaces the chunk's content with the snapshot's. No write may be in flight. */
    RESTORE(2);

    private static final Action[] BY_CODE = values();
    private final int code;

    Action(int code) {
      this.code = code;
    }

    public int code() {
      return code;
    }

    /** Returns null for an unknown code. */
    public static Action ofCode(int code) {
      return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
  }

  public ChangeSnapshots {
    Objects.requireNonNull(chunk, "chunk");
    Objects.requireNonNull(action, "action");
    if (snapshot < 1 || number < snapshot || number > StorageLimits.MAX_SNAPSHOT) {
      throw new IllegalArgumentException("snapshot " + snapshot);
    }
  }
}
