package io.polarj.storage.raft;

/** Called once on the replica's loop with a read's result. {@code bytes} is null unless OK. */
@FunctionalInterface
public interface ReadReplyCallback {
  void completed(Outcome outcome, byte[] bytes);
}
