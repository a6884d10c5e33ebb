package io.polarj.engine.trx;

import io.polarj.engine.api.BinlogEvent;
import java.nio.ByteBuffer;

/**
 * Gathers a transaction's row events, and appends them to its undo stream a few kilobytes at a
 * time. Consecutive rows of one table and kind share an event. Confined to the transaction's
 * thread.
 *
 * <p>The bytes before a {@link Mark} do not change while the mark is valid, except for the length
 * of the last event. A mark can therefore restore them even after they were written to undo.
 */
final class EventBuffer {
  private static final int INITIAL_BYTES = 2048;
  private static final int FULL_BYTES = 7000;

  record Mark(ByteBuffer buffer, int length, BinlogEvent lastEvent, int lastBody, long writes) {
    static final Mark START = new Mark(null, 0, null, 0, 0);
  }

  private final UndoLog undo;
  private final UndoLease lease;
  private final long trxId;

  /** Null if it would be empty. */
  private ByteBuffer buffer;

  private BinlogEvent lastEvent;
  private int lastBody;
  private long writes;

  EventBuffer(UndoLog undo, UndoLease lease, long trxId) {
    this.undo = undo;
    this.lease = lease;
    this.trxId = trxId;
  }

  void addRow(BinlogEvent tableMap, BinlogEvent rows, ByteBuffer images) {
    if (rows != lastEvent) {
      reserve(2 * EventRecord.EVENT_HEADER_BYTES + tableMap.body().length + rows.body().length);
      EventRecord.put(buffer, tableMap);
      lastBody = EventRecord.put(buffer, rows);
      lastEvent = rows;
    }
    reserve(images.remaining());
    EventRecord.extend(buffer.put(images), lastBody);
    if (buffer.position() >= FULL_BYTES) {
      write();
    }
  }

  private void reserve(int bytes) {
    if (buffer == null) {
      buffer = EventRecord.allocate(INITIAL_BYTES + bytes);
    } else if (buffer.remaining() < bytes) {
      ByteBuffer larger = EventRecord.allocate(buffer.position() + Math.max(bytes, FULL_BYTES));
      buffer = larger.position(0).put(buffer.slice(0, buffer.position()));
    }
  }

  void write() {
    if (buffer != null) {
      lease.addedEvents(
          undo.append(lease.segment(), UndoLayout.KIND_EVENTS, trxId, EventRecord.finish(buffer)));
      writes++;
      buffer = null;
      lastEvent = null;
    }
  }

  Mark mark() {
    return new Mark(buffer, buffer == null ? 0 : buffer.position(), lastEvent, lastBody, writes);
  }

  /** {@code undoPosition} was the end of the undo stream at the mark. */
  void rollBackTo(Mark mark, long undoPosition) {
    if (writes != mark.writes) {
      for (UndoLog.Entry entry = undo.forward(undoPosition, false);
          entry != null;
          entry = undo.forward(entry.next(), false)) {
        if (entry.kind() == UndoLayout.KIND_EVENTS) {
          undo.changeKind(entry.position(), UndoLayout.KIND_INACTIVE_EVENTS);
        }
      }
    }
    continueAt(mark);
  }

  /** The undo stream must have exactly the events that were written before the mark. */
  void continueAt(Mark mark) {
    writes = mark.writes;
    buffer = mark.buffer;
    lastEvent = mark.lastEvent;
    lastBody = mark.lastBody;
    if (buffer != null) {
      EventRecord.extend(buffer.position(mark.length), lastBody);
    }
  }
}
