package io.polarj.storage.raft;

/** Called once on the replica's loop with a request's result, possibly inside the call. */
@FunctionalInterface
public interface ReplyCallback {
  void completed(Outcome outcome);

  /** Called instead of {@link #completed} for a write whose entry has just been committed. */
  default void committedAt(long index) {
    completed(Outcome.OK);
  }
}
