package io.polarj.storage.raft.log;

/**
 * A Raft snapshot, which replaces the trimmed prefix of the log. The chunk's blocks durably hold
 * every entry up to the index. {@code state} is the encoded {@link ClientTable}, which is opaque to
 * the log and has its own checksum.
 */
public record Snapshot(long index, byte[] state) {
  public static final Snapshot EMPTY = new Snapshot(0, new byte[0]);

  /**
   * The initial snapshot of a clone. An empty member finds index 1 trimmed and therefore gets a
   * full copy. The log alone would not give it the parent's data.
   */
  public static final Snapshot OF_CLONE = new Snapshot(1, new byte[0]);
}
