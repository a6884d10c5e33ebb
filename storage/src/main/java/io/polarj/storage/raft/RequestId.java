package io.polarj.storage.raft;

/**
 * Identifies a client's write across all of its retries (guarantee S7).
 *
 * @param client a number unique to the mount
 * @param sequence counts the client's requests from 1
 * @param settledBelow all of the client's requests below this sequence have finished; they will not
 *     be sent again, and late duplicates are rejected
 */
public record RequestId(long client, long sequence, long settledBelow) {
  /** The ID of entries that do not come from a client. */
  public static final RequestId NONE = new RequestId(0, 0, 0);
}
