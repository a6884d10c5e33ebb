package io.polarj.logstore.protocol;

import io.polarj.platform.net.Message;
import java.util.List;
import java.util.Optional;

/** The messages to and from log nodes. Any of them may be lost, duplicated or reordered. */
public sealed interface LogMessage extends Message {
  /** A message to a log node. Another node at the same address ignores it. */
  sealed interface Request extends LogMessage {
    long nodeId();
  }

  /** Asks the node to refuse lower epochs. The reply is a {@link Promise}. */
  record Fence(long nodeId, long epoch) implements Request {}

  record Promise(NodeStatus status, Optional<View> view) implements LogMessage {}

  /** Makes the node cut its log to the view's history. The reply is a {@link Status}. */
  record Adopt(long nodeId, View view) implements Request {}

  /** Redo to store. The node sends a {@link Status} after each write to its disk. */
  record Append(long nodeId, long epoch, long durableLsn, Batch batch) implements Request {
    @Override
    public boolean mayOvertake() {
      return true;
    }
  }

  /** Announces the durable LSN. If it is a heartbeat, the node replies with a {@link Status}. */
  record Commit(long nodeId, long epoch, long durableLsn, boolean heartbeat) implements Request {}

  /** Asks for a {@link Status}. */
  record Inquire(long nodeId) implements Request {}

  record Status(NodeStatus status) implements LogMessage {}

  /**
   * Gossip between log nodes: asks for the peer's status, for its view if that is newer, and for
   * its batches from the LSN on if the first of them has the given epoch.
   */
  record Fetch(long nodeId, long requestId, long viewEpoch, long fromLsn, long batchEpoch)
      implements Request {}

  record Fetched(long requestId, NodeStatus status, Optional<View> view, List<Batch> batches)
      implements LogMessage {}

  /** Asks for durable batches that end after the LSN. The node waits up to a tick for some. */
  record Read(long nodeId, long requestId, long fromLsn) implements Request {}

  /** {@code startLsn} is the start of the node's log. */
  record ReadReply(long requestId, long startLsn, List<Batch> batches) implements LogMessage {}

  /**
   * A holder's progress. It no longer needs the redo below {@code storedLsn}. {@code appliedLsn} is
   * the LSN up to which a page server serves pages, and 0 for other holders. {@code epoch} is that
   * of the newest grant that the holder knows.
   */
  record Hold(long nodeId, long holderId, long epoch, long storedLsn, long appliedLsn)
      implements Request {}
}
