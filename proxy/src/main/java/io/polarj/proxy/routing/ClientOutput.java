package io.polarj.proxy.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.protocol.link.LinkFrame.Data;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a session sends to its client: the nodes' replies and the proxy's own errors. A null request
 * stands for the login. Confined to the session's loop.
 */
@NullMarked
final class ClientOutput {
  private final SessionIo io;
  private final Greeter greeter;
  private final HeldRows rows;
  private boolean greeted;

  /** The end of the running command's reply, until its report arrives. */
  private @Nullable Data replyEnd;

  ClientOutput(SessionIo io, ConnectionMemory memory) {
    rows = new HeldRows(io, memory);
    this.io = io;
    greeter = new Greeter(io);
  }

  Greeter greeter() {
    return greeter;
  }

  /** Whether a node's first packet has arrived. */
  boolean greeted() {
    return greeted;
  }

  void greet(Backend primary, ByteBuf packet, long nowNanos) {
    greeted = true;
    greeter.received(primary, packet, nowNanos);
  }

  void relay(Data data, @Nullable Request request) {
    if (data.last()) {
      replyEnd = data;
    } else {
      forward(data, request);
    }
  }

  void completeReply(@Nullable Request request) {
    if (replyEnd != null) {
      forward(replyEnd, request);
      replyEnd = null;
    } else if (request != null && !rows.isEmpty()) {
      request.answered = true; // The last packet has filled the node's buffer.
      request.rowSequence = Data.NO_ROW;
      rows.flush();
    }
  }

  /** Leaves the client with the part of the reply that its request has recorded. */
  void abandonReply() {
    rows.discardIncompleteRow();
    rows.flush();
    if (replyEnd != null) {
      replyEnd.bytes().release();
      replyEnd = null;
    }
  }

  private void forward(Data data, @Nullable Request request) {
    greeted = true;
    boolean midRow = data.rowSequence() == Data.MID_ROW;
    boolean held =
        midRow
            ? request != null
                && (!request.answered || request.betweenRows())
                && rows.offer(data.bytes(), false)
            : data.rowSequence() != Data.NO_ROW
                && !rows.isEmpty()
                && rows.offer(data.bytes(), true);
    if (request != null && !(held && midRow)) {
      request.answered = true;
      request.rowSequence = midRow ? Data.NO_ROW : data.rowSequence();
    }
    if (!held) {
      rows.flush();
      io.sendToClient(data.bytes());
    }
  }

  /** Sends the error if the client is waiting for the start of a reply, or for its next row. */
  void replyWithError(@Nullable Request request, SqlError error, String message) {
    if (request == null ? !greeted : !request.answered) {
      int inLogin = greeter.greetedEarly() ? Greeter.REPLY_SEQUENCE : 0;
      writeError(error, message, request == null ? inLogin : request.packet.sequence() + 1);
    } else if (request != null && request.betweenRows()) {
      writeError(error, message, request.rowSequence + 1);
    }
  }

  void writeError(SqlError error, String message, int sequence) {
    byte[] text =
        ((greeted || greeter.greetedEarly() ? "#" + error.sqlState() : "") + message)
            .getBytes(UTF_8);
    ByteBuf packet = Unpooled.buffer().writeMediumLE(3 + text.length).writeByte(sequence);
    io.sendToClient(packet.writeByte(0xff).writeShortLE(error.code()).writeBytes(text));
  }
}
