package io.polarj.storage.chunkserver;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.net.Link;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.FollowerRead;
import io.polarj.storage.protocol.ReadIndexReply;
import io.polarj.storage.protocol.ReadIndexRequest;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.replica.RaftReplica;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Handles the reads that any member may serve (S10). A replica that cannot serve one at once
 * refuses it, because the client can ask the leader instead. Confined to one event loop.
 */
@NullMarked
final class FollowerCalls {
  private final Clock clock;
  private final Map<ChunkId, Group> groups;
  private final BooleanSupplier diskReadable;

  FollowerCalls(Clock clock, Map<ChunkId, Group> groups, BooleanSupplier diskReadable) {
    this.clock = clock;
    this.groups = groups;
    this.diskReadable = diskReadable;
  }

  void readIndex(Link from, ReadIndexRequest request) {
    Group group = groups.get(request.chunk());
    if (group == null) {
      from.send(
          new ReadIndexReply(request.chunk(), request.requestId(), 0, 0, ReadIndexReply.NO_INDEX));
      return;
    }
    RaftReplica replica = group.replica();
    replica.readIndex(index -> {
      long incarnation = diskReadable.getAsBoolean() ? replica.incarnation() : 0;
      from.send(
          new ReadIndexReply(
              request.chunk(), request.requestId(), incarnation, replica.status().term(), index));
    });
  }

  void read(Link from, FollowerRead request) {
    Group group = groups.get(request.chunk());
    if (group == null || !diskReadable.getAsBoolean()) {
      from.send(reply(request, Status.BUSY, new byte[0], 0));
      return;
    }
    long begunNanos = clock.nanoTime();
    group
        .replica()
        .read(
            request,
            (outcome, bytes) -> {
              if (outcome == Outcome.OK) {
                group.io().read(bytes.length, clock.nanoTime() - begunNanos);
                from.send(reply(request, Status.OK, bytes, group.replica().snapshots().newest()));
              } else {
                from.send(reply(request, ClientCalls.status(outcome), new byte[0], 0));
              }
            });
  }

  private static ReadReply reply(FollowerRead request, Status status, byte[] bytes, int snapshot) {
    return new ReadReply(request.chunk(), request.requestId(), status, 0, bytes, "", snapshot);
  }
}
