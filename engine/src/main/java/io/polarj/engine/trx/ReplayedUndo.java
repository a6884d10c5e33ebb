package io.polarj.engine.trx;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageOps;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the row changes in the redo that a replica applies. {@link UndoLog} appends records by one
 * operation that writes them and a second that moves the page's end past them, and nothing else in
 * the undo tablespace has that form. If an end moves in another way, any row may have changed. Runs
 * on the applier's thread.
 */
@NullMarked
public final class ReplayedUndo {
  private static final Logger LOG = LoggerFactory.getLogger(ReplayedUndo.class);

  /** The table and the key are at the start of a record. */
  private static final int PREFIX_BYTES = 8192;

  /** The offset of the value in a SHORT operation, after its code and its offset in the page. */
  private static final int END_VALUE = 1 + Short.BYTES;

  private final Transactions transactions;
  private final RowChangeListener listener;
  private long newestWriter;

  public ReplayedUndo(Transactions transactions, RowChangeListener listener) {
    this.transactions = transactions;
    this.listener = listener;
  }

  /** The operations of one group on one page, which have been applied. */
  public void applied(long pageId, byte[] ops, int offset, int length) {
    if (PageId.space(pageId) != transactions.undoLog().spaceId()) {
      return;
    }
    ByteBuffer in = ByteBuffer.wrap(ops).order(ByteOrder.LITTLE_ENDIAN);
    for (int at = offset, previous = -1; at < offset + length; ) {
      if (movesEnd(in, at) && in.getShort(at + END_VALUE) != PageLayout.BODY) {
        if (previous >= 0 && writesUpToEnd(in, previous, at)) {
          long position = UndoLayout.position(PageId.pageNo(pageId), in.getShort(previous + 1));
          appended(in, previous + PageOps.BYTES_HEADER, at, position);
        } else {
          LOG.warn("Undo page {} grew by unknown operations; emptying the column cache", pageId);
          listener.changesUnknownRows();
        }
      }
      previous = at;
      at += PageOps.length(in, at);
    }
  }

  private static boolean movesEnd(ByteBuffer in, int op) {
    return in.get(op) == PageOps.SHORT && in.getShort(op + 1) == UndoLayout.USED;
  }

  /** Whether an operation writes the bytes up to the end that the following one sets. */
  private static boolean writesUpToEnd(ByteBuffer in, int op, int following) {
    int length = following - op - PageOps.BYTES_HEADER;
    return in.get(op) == PageOps.BYTES
        && in.getShort(op + 1) + length == in.getShort(following + END_VALUE);
  }

  private void appended(ByteBuffer in, int from, int to, long firstPosition) {
    for (int at = from; at < to; at += in.getShort(at)) {
      int kind = in.get(at + UndoLayout.RECORD_KIND);
      if (kind >= UndoLayout.KIND_SUSPEND) {
        continue;
      }
      long writer = in.getLong(at + UndoLayout.RECORD_TRX);
      // Whoever begins to listen after the check below finds the writer among the running ones.
      if (writer > newestWriter) {
        newestWriter = writer;
        transactions.table().observeWriter(writer);
      }
      if (!listener.isListening()) {
        continue;
      }
      UndoRecord record;
      if ((in.get(at + UndoLayout.RECORD_FLAGS) & UndoLayout.FLAG_LONG) != 0) {
        record = readLong(firstPosition + at - from, writer);
      } else {
        byte[] body = new byte[in.getShort(at) - UndoLayout.FRAME];
        in.get(at + UndoLayout.RECORD_BODY, body);
        record = UndoRecord.decode(kind, writer, body);
      }
      if (record == null) {
        listener.changesUnknownRows();
      } else {
        listener.changes(record.tableId(), record.key(), writer);
      }
    }
  }

  /** Null if the pages of the body have been reused, which a replica that catches up can see. */
  private @Nullable UndoRecord readLong(long position, long writer) {
    try {
      UndoLog.Prefix prefix = transactions.undoLog().readPrefix(position, writer, PREFIX_BYTES);
      return prefix == null ? null : prefix.record();
    } catch (EngineException e) {
      LOG.debug("the undo record of a long row change cannot be read", e);
      return null;
    }
  }
}
