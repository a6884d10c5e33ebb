package io.polarj.proxy.routing;

import io.netty.buffer.ByteBuf;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import java.util.ArrayDeque;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the pieces of a large row until it is complete, because no error can follow half a row.
 * Pieces beyond the spare memory are spilled. A complete row leaves at the pace at which later
 * pieces arrive, so that the node still sees the progress of a slow client. Confined to the
 * session's loop.
 */
@NullMarked
final class HeldRows {
  private record Piece(SessionIo.Held content, int bytes, int countedBytes) {}

  private record InMemory(SessionIo io, ByteBuf buffer) implements SessionIo.Held {
    @Override
    public void send() {
      io.sendToClient(buffer);
    }

    @Override
    public void discard() {
      buffer.release();
    }
  }

  private final SessionIo io;
  private final ConnectionMemory memory;
  private final ArrayDeque<Piece> pieces = new ArrayDeque<>();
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

  /** Takes over the buffer, unless the proxy has neither memory nor disk space for it. */
  boolean offer(ByteBuf piece, boolean endsRow) {
    int bytes = piece.readableBytes();
    if (counted.tryGrow(bytes)) {
      pieces.add(new Piece(new InMemory(io, piece), bytes, bytes));
    } else {
      Optional<SessionIo.Held> spilled = io.spill(piece);
      if (spilled.isEmpty()) {
        return false;
      }
      pieces.add(new Piece(spilled.get(), bytes, 0));
    }
    if (endsRow) {
      complete = pieces.size();
    }
    for (int sent = 0; complete > 0 && sent <= bytes; complete--) {
      Piece next = pieces.remove();
      sent += next.bytes();
      counted.add(-next.countedBytes());
      next.content().send();
    }
    return true;
  }

  void discardIncompleteRow() {
    while (pieces.size() > complete) {
      counted.add(-pieces.getLast().countedBytes());
      pieces.removeLast().content().discard();
    }
  }

  /** Sends all pieces. They stay counted until the client has taken them. */
  void flush() {
    if (!pieces.isEmpty()) {
      while (!pieces.isEmpty()) {
        pieces.remove().content().send();
      }
      complete = 0;
      io.afterSending(counted::close);
      counted = memory.allocate();
    }
  }
}
