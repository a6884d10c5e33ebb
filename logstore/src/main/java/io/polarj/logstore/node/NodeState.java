package io.polarj.logstore.node;

import io.polarj.logstore.protocol.View;
import io.polarj.logstore.protocol.Wire;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.Optional;

/**
 * What a log node stores apart from its redo.
 *
 * @param ringBytes the size of the ring
 * @param maxFrameBytes the size of the largest frame
 * @param startLsn the start of the first retained batch
 * @param headOffset the ring offset from which the frames are needed
 * @param tailOffset the frames below this offset were durable when the state was written
 */
record NodeState(
    long nodeId,
    long ringBytes,
    int maxFrameBytes,
    long promisedEpoch,
    long startLsn,
    long headOffset,
    long tailOffset,
    Optional<View> view) {

  void writeTo(MessageWriter out) {
    out.putLong(nodeId).putLong(ringBytes).putInt(maxFrameBytes).putLong(promisedEpoch);
    out.putLong(startLsn).putLong(headOffset).putLong(tailOffset);
    Wire.putView(out, view);
  }

  static NodeState readFrom(MessageReader in) {
    return new NodeState(
        in.getLong(),
        in.getLong(),
        in.getInt(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        Wire.getView(in));
  }
}
