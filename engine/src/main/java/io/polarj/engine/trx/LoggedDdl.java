package io.polarj.engine.trx;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.RowEvents;
import io.polarj.engine.mtr.Mtr;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The transaction that carries the binary log's event for a DDL statement. The event is written to
 * undo first. The mini-transaction that commits the change of the dictionary also activates it, and
 * from then on the transaction commits, if necessary in recovery. DDL that makes rows appear has an
 * empty record instead, followed by row events. Confined to the statement's thread.
 */
public final class LoggedDdl {
  private final Transactions transactions;
  private final UndoLease lease;
  private final long id;
  private final long position;
  private boolean activated;
  private boolean ended;

  public LoggedDdl(Transactions transactions, List<BinlogEvent> events) {
    this.transactions = transactions;
    UndoSegment segment = transactions.leaseSegment();
    id = transactions.table().begin();
    lease = new UndoLease(segment, segment.end(), 0);
    ByteBuffer record =
        EventRecord.allocate(
            EventRecord.HEADER_BYTES
                + events.stream()
                    .mapToInt(event -> EventRecord.EVENT_HEADER_BYTES + event.body().length)
                    .sum());
    events.forEach(event -> EventRecord.put(record, event));
    try {
      position =
          transactions
              .undoLog()
              .append(segment, UndoLayout.KIND_INACTIVE_EVENTS, id, EventRecord.finish(record));
    } catch (RuntimeException e) {
      transactions.end(id, lease, true);
      throw e;
    }
    lease.addedEvents(position);
  }

  /** Needs format level 0.4. */
  public void addRows(Consumer<RowEvents> writer) {
    EventBuffer buffer = new EventBuffer(transactions.undoLog(), lease, id);
    writer.accept(buffer::addRow);
    buffer.write();
  }

  public void activate(Mtr dictionaryChange) {
    transactions.undoLog().changeKind(dictionaryChange, position, UndoLayout.KIND_DDL_EVENT);
    activated = true;
  }

  /** Commits if the event was activated, and returns whether it was. Idempotent. */
  public boolean end() {
    if (!ended) {
      ended = true;
      transactions.end(id, lease, !activated);
      transactions.signalEnd();
    }
    return activated;
  }

  /** At startup: commits the transactions whose event is active, and returns the others. */
  public static List<UndoSegments.Loser> recover(
      Transactions transactions, List<UndoSegments.Loser> unfinished) {
    List<UndoSegments.Loser> others = new ArrayList<>();
    for (UndoSegments.Loser found : unfinished) {
      if (transactions.undoLog().forward(found.start(), false).kind()
          == UndoLayout.KIND_DDL_EVENT) {
        transactions.endRecovered(found, false);
      } else {
        others.add(found);
      }
    }
    return others;
  }
}
