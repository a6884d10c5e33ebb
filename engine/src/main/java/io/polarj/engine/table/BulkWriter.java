package io.polarj.engine.table;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.api.RowBatch.Attempt;
import io.polarj.engine.btree.IndexLeaf;
import io.polarj.engine.error.EngineException.DuplicateKey;
import io.polarj.engine.lock.LockTarget;
import io.polarj.engine.lock.RowLockMode;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.trx.DeferredWrites;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.Transactions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the rows of a large statement in batches: first their undo records, one mtr per undo page,
 * then their clustered records, one mtr per leaf. Secondary entries go through an {@link
 * EntryQueue}. A row that meets a lock or an unexpected version is left to {@link RowWriter}, after
 * all rows before it are complete, so the statement waits with the locks that it would hold without
 * batching.
 *
 * <p>A change is written at once if it can find a duplicate key, so that errors keep their order.
 * Not thread-safe.
 */
final class BulkWriter implements DeferredWrites {
  /** Batching begins after this many rows, or for inserts, this many ascending keys. */
  private static final int FIRST_ROWS = 16;

  private static final int MAX_ROWS = 256;
  private static final int MAX_BYTES = 256 << 10;

  private final TableData table;
  private final RowWriter writer;
  private final Transactions transactions;
  private final EngineTransaction transaction;
  private final Consumer<DuplicateKey> onLateDuplicate;
  private final Object group;
  private final List<RowEdit> pending = new ArrayList<>();
  private int pendingBytes;
  private byte[] highestPendingKey;
  private EntryQueue entries;
  private RuntimeException failure;
  private long replacedRows;
  private long ascendingInserts;
  private byte[] lastInserted;

  /** Whether the table had no key between {@link #lastInserted} and {@link #nextExisting}. */
  private boolean inKnownGap;

  /** Null for the end of the table. */
  private byte[] nextExisting;

  BulkWriter(
      TableData table,
      RowWriter writer,
      Transactions transactions,
      EngineTransaction transaction,
      Consumer<DuplicateKey> onLateDuplicate,
      Object group) {
    this.group = group;
    this.table = table;
    this.writer = writer;
    this.transactions = transactions;
    this.transaction = transaction;
    this.onLateDuplicate = onLateDuplicate;
  }

  void insert(Object[] row, Consumer<IndexDef> beforeIndex) {
    RowEdit edit = writer.edits().insert(transaction.writeId(), row);
    byte[] key = edit.key();
    boolean ascends = lastInserted != null && Arrays.compareUnsigned(key, lastInserted) > 0;
    ascendingInserts = ascends ? ascendingInserts + 1 : 0;
    lastInserted = key;
    inKnownGap &=
        ascends && (nextExisting == null || Arrays.compareUnsigned(key, nextExisting) < 0);
    if (inKnownGap && mayDefer(edit)) {
      table.def().indexes().forEach(beforeIndex);
      if (defer(edit)) {
        return;
      }
    }
    inKnownGap = false;
    writer.insert(transaction, edit, LockMode.SHARED, beforeIndex);
    if (ascendingInserts >= FIRST_ROWS && mayDefer(edit)) {
      nextExisting = table.clustered().tree().ceilingKey(Arrays.copyOf(key, key.length + 1));
      inKnownGap = true;
    }
  }

  /**
   * A new row's clustered record is written at once, because a later duplicate could not be
   * resolved in the statement's order. Only its secondary entries are deferred.
   */
  Attempt insertOrLock(Object[] row, Consumer<IndexDef> beforeIndex) {
    rethrowFailure();
    if (table.hiddenKey()) {
      return Attempt.DECLINED;
    }
    IndexTree clustered = table.clustered();
    byte[] key = clustered.codec().encode(row, 0);
    if (isPending(key)) {
      whileWriting(this::writeRows);
    }
    beforeIndex.accept(clustered.def());
    transaction.readNewest();
    try (IndexLeaf leaf = clustered.tree().latchLeaf(key)) {
      int slot = leaf.find(key);
      if (slot >= 0) {
        byte[] version = leaf.value(slot);
        LockTarget target = clustered.target(leaf.pageId(), slot, key, version);
        return !clustered.deleted(version)
                && transaction.locks().lock(target, RowLockMode.EXCLUSIVE_RECORD, LockWait.NOWAIT)
            ? new Attempt.Exists(new VersionedRow(table, key, version))
            : Attempt.DECLINED;
      }
    }
    return insertNow(writer.edits().insert(transaction.writeId(), row), beforeIndex);
  }

  private boolean isPending(byte[] key) {
    if (pending.isEmpty() || Arrays.compareUnsigned(key, highestPendingKey) > 0) {
      return false;
    }
    return pending.stream().anyMatch(edit -> Arrays.equals(edit.key(), key));
  }

  private Attempt insertNow(RowEdit edit, Consumer<IndexDef> beforeIndex) {
    if (!mayDefer(edit)) {
      return Attempt.DECLINED;
    }
    table.secondaries().forEach(index -> beforeIndex.accept(index.def()));
    edit.reserveForRollback(transaction);
    transaction.deferral().defer(this);
    BatchedWrite write =
        new BatchedWrite(
            transaction, table.clustered(), edit, transaction.undo().write(edit.undo()));
    whileWriting(() -> {
      if (writeClustered(List.of(write)) == 1) {
        writeEntries(edit);
      }
    });
    return write.written() ? Attempt.INSERTED : Attempt.DECLINED;
  }

  void update(VersionedRow current, Object[] row) {
    if (++replacedRows <= FIRST_ROWS
        || writer.edits().moves(current, row)
        || !defer(writer.edits().update(transaction.writeId(), current, row))) {
      writer.update(transaction, current, row);
    }
  }

  void assign(VersionedRow current, int[] columns, Object[] values) {
    RowEdit edit =
        replacedRows < FIRST_ROWS
            ? null
            : writer.edits().overwrite(transaction.writeId(), current, columns, values);
    if (edit == null || !defer(edit)) {
      update(current, current.with(columns, values));
    }
  }

  void delete(VersionedRow current) {
    if (++replacedRows <= FIRST_ROWS
        || !defer(writer.edits().delete(transaction.writeId(), current))) {
      writer.delete(transaction, current);
    }
  }

  /**
   * A transaction that locks through a secondary index can deadlock with a writer that has locked a
   * row and not yet its entries. Batching would widen that window.
   */
  private boolean mayDefer(RowEdit edit) {
    return edit.entries().isEmpty()
        || (!edit.addsUniqueEntry() && !transaction.deferral().othersObserveEntries(table.id()));
  }

  private boolean defer(RowEdit edit) {
    rethrowFailure();
    if (!mayDefer(edit)) {
      return false;
    }
    edit.reserveForRollback(transaction);
    transaction.deferral().defer(this);
    if (pending.isEmpty() || Arrays.compareUnsigned(edit.key(), highestPendingKey) > 0) {
      highestPendingKey = edit.key();
    }
    pending.add(edit);
    pendingBytes += edit.version().length;
    if (pending.size() == MAX_ROWS || pendingBytes >= MAX_BYTES) {
      whileWriting(this::writeRows);
    }
    return true;
  }

  private void whileWriting(Runnable work) {
    transaction.deferral().whileWriting(() -> recordingFailure(work));
  }

  void finish() {
    transaction.deferral().write(table.id());
    rethrowFailure();
  }

  /** The error of a deferred write may have surfaced in a stored program that handled it. */
  private void rethrowFailure() {
    if (failure != null) {
      throw failure;
    }
  }

  private void recordingFailure(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      failure = e;
      discard();
      throw e;
    }
  }

  @Override
  public long tableId() {
    return table.id();
  }

  @Override
  public Object group() {
    return group;
  }

  @Override
  public void write() {
    recordingFailure(() -> {
      writeRows();
      applyEntries();
    });
  }

  @Override
  public void discard() {
    pending.clear();
    pendingBytes = 0;
    if (entries != null) {
      entries.discard();
    }
  }

  private void writeRows() {
    long[] pointers = transaction.undo().write(pending.stream().map(RowEdit::undo).toList());
    List<BatchedWrite> writes = new ArrayList<>(pending.size());
    for (int i = 0; i < pointers.length; i++) {
      writes.add(new BatchedWrite(transaction, table.clustered(), pending.get(i), pointers[i]));
    }
    for (int next = 0; next < writes.size(); next++) {
      int end = next + writeClustered(writes.subList(next, writes.size()));
      for (; next < end; next++) {
        writeEntries(pending.get(next));
      }
      if (end < writes.size()) {
        writeUnbatched(pending.get(end));
      }
    }
    pending.clear();
    pendingBytes = 0;
  }

  /** Returns how many were written. They are counted after an error too, as rollback expects. */
  private int writeClustered(List<BatchedWrite> writes) {
    try {
      return table.clustered().tree().modifyAll(writes);
    } finally {
      for (int i = 0; i < writes.size() && writes.get(i).written(); i++) {
        writer.count(transaction, writes.get(i).edit());
      }
    }
  }

  private void writeEntries(RowEdit edit) {
    for (EntryChange change : edit.entries()) {
      if (entries == null) {
        entries = new EntryQueue(transactions, table.id(), transaction.id());
      }
      if (!entries.offer(change)) {
        writer.writeEntries(transaction, change, edit.values(), LockMode.SHARED);
      }
    }
  }

  /** The edit's undo record stays unused, and rollback skips it. */
  private void writeUnbatched(RowEdit edit) {
    applyEntries();
    if (edit.values() == null) {
      writer.delete(transaction, edit.base());
    } else if (edit.base() != null) {
      writer.update(transaction, edit.base(), table.rows().decode(edit.version(), Version.HEADER));
    } else {
      try {
        writer.insert(transaction, edit, LockMode.SHARED, _ -> {});
      } catch (DuplicateKey e) {
        onLateDuplicate.accept(e);
      }
    }
  }

  private void applyEntries() {
    if (entries != null) {
      entries.apply();
    }
  }
}
