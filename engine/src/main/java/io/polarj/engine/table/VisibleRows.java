package io.polarj.engine.table;

import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.column.PackBuilder;
import io.polarj.engine.column.SnapshotRows;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.trx.EngineTransaction;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Supplies the column cache with the rows of one consistent read. Thread-safe. */
@NullMarked
record VisibleRows(
    TableData table,
    VersionReader reader,
    EngineTransaction transaction,
    long snapshot,
    LongAdder reads)
    implements SnapshotRows {
  private static final ReadMode MODE = ReadMode.SNAPSHOT.deferringLongValues();

  @Override
  public byte @Nullable [] boundaryAbove(byte[] key) {
    return translated(() -> table.clustered().tree().partBoundary(key));
  }

  @Override
  public void scan(KeyBounds bounds, PackBuilder into) {
    var _ =
        translated(() -> {
          IndexCursor cursor = table.clustered().tree().scanPart(bounds, table.prefixBytes(MODE));
          while (cursor.next()) {
            add(reader.visible(transaction, snapshot, cursor.key(), cursor.value(), MODE), into);
          }
          return true;
        });
    requireReadable();
  }

  @Override
  public RowCursor cursor(KeyBounds bounds) {
    IndexCursor entries =
        translated(() -> table.clustered().tree().scanPart(bounds, table.prefixBytes(MODE)));
    return new SnapshotCursor(
        table, table.clustered(), reader, transaction, entries, snapshot, false, MODE, reads);
  }

  @Override
  public boolean get(byte[] key, PackBuilder into) {
    return translated(() -> add(reader.read(transaction, snapshot, key, MODE), into));
  }

  private static boolean add(@Nullable ClusteredRow row, PackBuilder into) {
    if (row instanceof PartialRow partial) {
      into.add(
          row.key(), partial.prefix(into.neededBytes(row.head(), Version.HEADER)), Version.HEADER);
    } else if (row != null) {
      into.add(row.key(), row.head(), Version.HEADER);
    }
    return row != null;
  }

  @Override
  public void returned(int rows) {
    requireReadable();
    reads.add(rows);
  }

  private void requireReadable() {
    table.requireUsable();
    reader.requireReadable(snapshot);
  }

  private <T extends @Nullable Object> T translated(Supplier<T> read) {
    transaction.requireActive();
    table.requireUsable();
    try {
      return read.get();
    } catch (EngineException e) {
      throw reader.translate(e, table.clustered(), snapshot);
    }
  }
}
