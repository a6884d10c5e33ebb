package io.polarj.storage.raft.copy;

import io.polarj.platform.loop.EventLoop;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.raft.apply.ApplyQueue;
import io.polarj.storage.raft.apply.ChunkStore;
import io.polarj.storage.raft.log.Journal;
import io.polarj.storage.raft.message.RaftMessage;
import io.polarj.storage.raft.message.RaftTransport;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The parts of a replica that a full copy works with.
 *
 * @param running whether the replica has neither failed nor been closed
 * @param onFailure stops the replica after a disk error
 */
public record CopyContext(
    ChunkId group,
    int self,
    EventLoop loop,
    RaftSettings settings,
    RaftTransport transport,
    ChunkStore store,
    Journal journal,
    ApplyQueue applies,
    CopyRateLimiter rateLimiter,
    BooleanSupplier running,
    Consumer<IOException> onFailure) {

  long term() {
    return journal.hard().term();
  }

  long now() {
    return loop.clock().nanoTime();
  }

  void send(int to, RaftMessage message) {
    transport.send(to, message);
  }

  boolean alive() {
    return running.getAsBoolean();
  }

  void fail(IOException error) {
    onFailure.accept(error);
  }
}
