package io.polarj.engine.table;

import io.polarj.engine.btree.KeyChange;
import io.polarj.engine.btree.Overwrite;
import io.polarj.engine.lock.LockTarget;
import io.polarj.engine.lock.RowLockMode;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.ByteDiff;
import io.polarj.engine.trx.BytePatch;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.TransactionLocks;
import io.polarj.engine.trx.UndoRecord;

/**
 * The write of one clustered record in a batch. Unlike {@link RecordWrite} it never queues for a
 * lock: a conflict or an unexpected version ends the batch. Not thread-safe.
 */
final class BatchedWrite implements KeyChange, Overwrite {
  private final TransactionLocks locks;
  private final IndexTree index;
  private final RowEdit edit;
  private final byte[] version;
  private long pageId;
  private int slot;
  private boolean written;

  BatchedWrite(EngineTransaction transaction, IndexTree index, RowEdit edit, long rollPointer) {
    this.locks = transaction.locks();
    this.index = index;
    this.edit = edit;
    this.version = edit.stamped(rollPointer);
  }

  RowEdit edit() {
    return edit;
  }

  boolean written() {
    return written;
  }

  @Override
  public byte[] key() {
    return edit.key();
  }

  @Override
  public Overwrite overwrite() {
    return edit.base() != null && edit.base().version().length == version.length ? this : null;
  }

  @Override
  public int inspectedBytes() {
    return Version.HEADER;
  }

  /** The undo record of an update has the ranges of the columns. A delete changes none. */
  @Override
  public void changedRanges(ByteDiff.Range ranges) {
    ranges.accept(0, Version.HEADER);
    if (edit.undo().kind() == UndoRecord.Kind.PATCH) {
      BytePatch.ranges(edit.undo().before(), ranges);
    }
  }

  @Override
  public void positioned(long leafPageId, int leafSlot) {
    pageId = leafPageId;
    slot = leafSlot;
  }

  @Override
  public byte[] apply(byte[] current) {
    return edit.expects(current) && mayWrite(current) ? version : current;
  }

  private boolean mayWrite(byte[] current) {
    return current == null
        ? locks.mayWriteNow(
            new LockTarget(index, pageId, slot, key(), 0), RowLockMode.INSERT_INTENTION)
        : locks.mayWriteNow(
            index.target(pageId, slot, key(), current), RowLockMode.EXCLUSIVE_RECORD);
  }

  @Override
  public void afterChange(Mtr mtr) {
    written = true;
  }

  @Override
  public boolean endsBatch() {
    return !written;
  }
}
