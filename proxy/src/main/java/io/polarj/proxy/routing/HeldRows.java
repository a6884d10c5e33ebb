package io.polarj.proxy.routing;

import io.netty.buffer.ByteBuf;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import java.util.ArrayDeque;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the pieces of a large row until it is complete, because no error can follow half a row. A
 * complete row leaves at the pace at which later pieces arrive, so that the node still sees the
 * progress of a slow client. Confined to the session's loop.
 */
@NullMarked
final class HeldRows {
  private final SessionIo io;
  private final ConnectionMemory memory;
  private final ArrayDeque<ByteBuf> pieces = new ArrayDeque<>();
  private Allocation counted;

  /** How many of the first pieces belong to complete rows. */
  private int complete;

  HeldRows(SessionIo io, ConnectionMemory memory) {
    this.io = io;
    this.memory = memory;
    counted = memory.allocate();
  }

  boolean isEmpty() {
    return pieces.isEmpty();
  }

  /** Takes over the buffer, unless the proxy cannot spare the memory. */
  boolean offer(ByteBuf piece, boolean endsRow) {
    int bytes = piece.readableBytes();
    if (!counted.tryGrow(bytes)) {
      return false;
    }
    pieces.add(piece);
    if (endsRow) {
      complete = pieces.size();
    }
    for (int sent = 0; complete > 0 && sent <= bytes; complete--) {
      ByteBuf next = pieces.remove();
      sent += next.readableBytes();
      counted.add(-next.readableBytes());
      io.sendToClient(next);
    }
    return true;
  }

  void discardIncompleteRow() {
    while (pieces.size() > complete) {
      counted.add(-pieces.getLast().readableBytes());
      pieces.removeLast().release();
    }
  }

  /** Sends all pieces. They stay counted until the client has taken them. */
  void flush() {
    if (!pieces.isEmpty()) {
      while (!pieces.isEmpty()) {
        io.sendToClient(pieces.remove());
      }
      complete = 0;
      io.afterSending(counted::close);
      counted = memory.allocate();
    }
  }
}
