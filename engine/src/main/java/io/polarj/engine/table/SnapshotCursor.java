package io.polarj.engine.table;

import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.EntryCursor;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.trx.EngineTransaction;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * A consistent read of a range: the rows as one snapshot sees them. If the snapshot sees the writer
 * of a secondary entry, the entry's own delete mark is valid. Any other entry counts only if the
 * visible version of its row still has the entry's key. Not thread-safe.
 */
final class SnapshotCursor implements EntryCursor {
  private final TableData table;
  private final IndexTree index;
  private final VersionReader reader;
  private final EngineTransaction transaction;
  private final IndexCursor cursor;
  private final long snapshot;
  private final boolean indexOnly;
  private final ReadMode mode;
  private final LongAdder reads;
  private final int statement;
  private byte[] entryKey;
  private boolean closed;

  SnapshotCursor(
      TableData table,
      IndexTree index,
      VersionReader reader,
      EngineTransaction transaction,
      IndexCursor cursor,
      long snapshot,
      boolean indexOnly,
      ReadMode mode,
      LongAdder reads) {
    this.table = table;
    this.index = index;
    this.reader = reader;
    this.transaction = transaction;
    this.cursor = cursor;
    this.snapshot = snapshot;
    this.indexOnly = indexOnly || index.hasPostings();
    this.mode = mode;
    this.reads = reads;
    this.statement = transaction.statements();
  }

  @Override
  public Row next() {
    if (closed) {
      return null;
    }
    transaction.requireActive();
    if (transaction.isolation().snapshotPerStatement() && transaction.statements() != statement) {
      throw new IllegalStateException("the cursor's statement has ended and released its snapshot");
    }
    try {
      return nextVisible();
    } catch (EngineException e) {
      throw reader.translate(e, index, snapshot);
    }
  }

  @Override
  public byte[] key() {
    return entryKey;
  }

  @Override
  public Supplier<RowCursor> splitOff() {
    Supplier<EntryCursor> part = splitOff(Integer.MAX_VALUE);
    return part == null ? null : part::get;
  }

  @Override
  public Supplier<EntryCursor> splitOff(int groupBytes) {
    if (closed) {
      return null;
    }
    transaction.requireActive();
    try {
      Supplier<IndexCursor> part = cursor.splitOff(groupBytes);
      return part == null
          ? null
          : () ->
              new SnapshotCursor(
                  table, index, reader, transaction, part.get(), snapshot, indexOnly, mode, reads);
    } catch (EngineException e) {
      throw reader.translate(e, index, snapshot);
    }
  }

  private Row nextVisible() {
    while (cursor.next()) {
      table.requireUsable();
      entryKey = cursor.key();
      Row row = index == table.clustered() ? clusteredRow() : secondaryRow();
      if (row != null) {
        reader.requireReadable(snapshot);
        reads.increment();
        return row;
      }
    }
    reader.requireReadable(snapshot);
    closed = true;
    return null;
  }

  private Row clusteredRow() {
    return reader.visible(transaction, snapshot, entryKey, cursor.value(), mode);
  }

  private Row secondaryRow() {

    byte[] entry = cursor.value();
    boolean deleted = Version.entryDeleted(entry);
    boolean writerVisible = transaction.visible(Version.trx(entry), snapshot);
    if (writerVisible && deleted) {
      return null;
    }
    if (writerVisible && indexOnly && !index.codec().isShortened(entryKey)) {
      return index.codec().row(entryKey);
    }
    byte[] key = index.codec().clusteredKey(entryKey);
    Row row = reader.read(transaction, snapshot, key, mode);
    if (row == null || !index.codec().isEntryOf(entryKey, row, table.rowId(key))) {
      return null;
    }
    return index.hasPostings() ? index.codec().row(entryKey) : row;
  }

  @Override
  public void close() {
    closed = true;
  }
}
