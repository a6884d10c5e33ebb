package io.polarj.storage.raft;

/** The result of a client's request. */
public enum Outcome {
  /** Done. A write is durable on a majority. */
  OK,
  /** This replica is not the leader, or not serving yet. Send the request to the leader. */
  NOT_LEADER,
  /** Leadership was lost with the write in flight. It may or may not have taken effect. Retry. */
  UNKNOWN,
  /** The chunk has a newer epoch. Nothing was done, and this client must stop. */
  FENCED,
  /** A late duplicate of a request that the client has declared settled. It was ignored. */
  STALE,
  /** Too many requests are waiting. Nothing was done; retry later. */
  OVERLOADED,
  /** The membership differs from the one that the caller saw. Nothing was done. */
  CONFLICT,
  /** The change is not possible now. Nothing was done; retry later. */
  BUSY,
  /** Not aligned, too long, outside the chunk or with a bad request id. Nothing was done. */
  INVALID,
  /** There is no such snapshot of the chunk. Nothing was done. */
  NO_SNAPSHOT,
  /** The local disk failed. Retry: another replica takes over. */
  FAILED
}
