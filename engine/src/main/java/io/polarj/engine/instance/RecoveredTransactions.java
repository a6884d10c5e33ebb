package io.polarj.engine.instance;

import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.trx.ReceiptTable;
import io.polarj.platform.clock.Clock;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Derives the next transaction id and the receipts from the checkpoint and the logical records that
 * recovery reads. Unfinished transactions are found in the undo segments instead. Not thread-safe.
 */
final class RecoveredTransactions {
  private final ReceiptTable receipts;
  private long nextId = 1;

  RecoveredTransactions(Clock clock) {
    receipts = new ReceiptTable(clock::nanoTime);
  }

  void logical(long endLsn, int type, byte[] payload) {
    receipts.recover(endLsn, type, payload);
    if (payload.length < 8) {
      return;
    }
    long number = ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN).getLong();
    if (type == LogicalType.TRX_COMMIT.code() || type == LogicalType.TRX_ROLLBACK.code()) {
      nextId = Math.max(nextId, number + 1);
    } else if (type == LogicalType.TRX_STATE.code()) {
      nextId = Math.max(nextId, number);
    }
  }

  void checkpoint(Checkpoint checkpoint) {
    receipts.recoveredFrom(checkpoint.lsn());
    byte[] payload = checkpoint.payload();
    if (payload.length >= 8) {
      nextId = Math.max(nextId, ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN).getLong());
    }
  }

  long nextId() {
    return nextId;
  }

  ReceiptTable receipts() {
    return receipts;
  }
}
