package io.polarj.storage.raft;

/** Called once on the replica's loop with a request's result, possibly inside the call. */
@FunctionalInterface
public interface ReplyCallback {
  void completed(Outcome outcome);
}
