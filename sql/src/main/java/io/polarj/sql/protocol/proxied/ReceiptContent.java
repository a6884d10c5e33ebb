package io.polarj.sql.protocol.proxied;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.api.Receipts;
import io.polarj.sql.session.StateKey;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.StateWriter;
import io.polarj.sql.session.transfer.StateChange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What a commit means for its command. The encoding is stored in redo. */
@NullMarked
sealed interface ReceiptContent {
  /** Encoded as one byte, which is shorter than any result. */
  enum Progress implements ReceiptContent {
    /** The command can be neither answered nor repeated. */
    PARTIAL,
    /** It has only committed the open transaction, so it can run again without one. */
    TRANSACTION_COMMITTED,
    /** The statement is complete, but its changes of the session are too large to keep. */
    COMPLETE;

    @Override
    public byte[] encode() {
      return new byte[] {(byte) ordinal()};
    }
  }

  sealed interface Reply {}

  record Ok(long affectedRows, long insertId, String info) implements Reply {}

  /** The packets of a result set, apart from its end. None if they were too large to keep. */
  record Rows(byte[] packets, int nextSequence) implements Reply {}

  /** The statement is complete, with this reply and these changes of its session. */
  record Result(Reply reply, List<StateChange> changes) implements ReceiptContent {
    /** A result that is too large loses its rows, or else becomes {@link Progress#COMPLETE}. */
    @Override
    public byte[] encode() {
      StateWriter out = new StateWriter().flag(reply instanceof Rows);
      switch (reply) {
        case Ok ok ->
            out.number(ok.affectedRows()).number(ok.insertId()).bytes(ok.info().getBytes(UTF_8));
        case Rows rows -> out.bytes(rows.packets()).integer(rows.nextSequence());
      }
      long valueBytes = 0;
      for (StateChange change : changes) {
        valueBytes += change.value() == null ? 0 : change.value().length;
        if (valueBytes > Receipts.MAX_CONTENT_BYTES) {
          return Progress.COMPLETE.encode();
        }
        out.integer(change.key().kind().ordinal()).text(change.key().name()).bytes(change.value());
      }
      byte[] bytes = out.toBytes();
      if (bytes.length <= Receipts.MAX_CONTENT_BYTES) {
        return bytes;
      }
      return reply instanceof Rows rows && rows.packets().length > 0
          ? new Result(new Rows(new byte[0], 0), changes).encode()
          : Progress.COMPLETE.encode();
    }
  }

  byte[] encode();

  static ReceiptContent decode(byte[] bytes) {
    if (bytes.length == 0) {
      return Progress.COMPLETE; // The engine has dropped a large result.
    }
    if (bytes.length == 1) {
      return Progress.values()[bytes[0]];
    }
    StateReader in = new StateReader(bytes);
    List<StateChange> changes = new ArrayList<>();
    Reply reply =
        in.flag()
            ? new Rows(in.bytes(), in.integer())
            : new Ok(in.number(), in.number(), new String(in.bytes(), UTF_8));
    while (in.hasMore()) {
      changes.add(new StateChange(StateKey.Kind.values()[in.integer()].key(in.text()), in.bytes()));
    }
    return new Result(reply, changes);
  }
}
