package io.polarj.engine.trx;

import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.Receipts;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.kernel.RedoLog;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Answers from a {@link ReceiptTable} only what is durable and in this log's history. Thread-safe.
 */
@NullMarked
public final class PrimaryReceipts implements Receipts {
  private final ReceiptTable table;
  private final Transactions transactions;
  private final RedoLog log;

  public PrimaryReceipts(ReceiptTable table, Transactions transactions) {
    this.table = table;
    this.transactions = transactions;
    this.log = transactions.log();
  }

  @Override
  public void commandBegins(long session, long command) {
    table.commandBegins(session, command);
  }

  @Override
  public void commandEnded(long session) {
    table.commandEnded(session);
  }

  @Override
  public void attach(Transaction transaction, Receipt receipt) {
    if (receipt.content().length > MAX_CONTENT_BYTES) {
      throw new IllegalArgumentException("a receipt of " + receipt.content().length + " bytes");
    }
    ((EngineTransaction) transaction).receipt(receipt);
  }

  /** Not the durable LSN: that may lie inside a group, which a successor would discard. */
  @Override
  public LogPosition position() {
    return log.timelines().positionAt(transactions.newestDurableEnd());
  }

  @Override
  public Lookup find(long session, long command, LogPosition after, BooleanSupplier cancelled) {
    if (after.lsn() > log.newestLsn() || !log.timelines().contains(after)) {
      return Missing.UNKNOWN;
    }
    Lookup found = table.find(session, command, after.lsn());
    if (found instanceof Receipt) {
      long lsn = log.newestLsn();
      log.waitDurable(lsn, cancelled);
      log.remote().awaitStored(lsn, cancelled);
    }
    return found;
  }

  @Override
  public void release(long session) {
    table.release(session);
  }

  @Override
  public boolean closing() {
    return log.closing();
  }
}
