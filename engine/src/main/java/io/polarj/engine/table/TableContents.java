package io.polarj.engine.table;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads the latest row versions without a transaction. They are all committed as long as the caller
 * locks writers out and crash recovery has finished its rollbacks.
 */
public record TableContents(TableData table) implements TableChange.Contents {
  @Override
  public TableDef def() {
    return table.def();
  }

  @Override
  public long rowCountEstimate() {
    return table.counters().rows.get();
  }

  @Override
  public void forEachRow(Consumer<Object[]> action) {
    IndexCursor rows = table.clustered().tree().ascending(null, null);
    while (rows.next()) {
      byte[] version = Version.checked(rows.value());
      if (!Version.deleted(version)) {
        action.accept(table.rows().decode(version, Version.HEADER));
      }
    }
  }

  /** Reads the rows on demand, in the order of an index that has one entry for each. */
  public Stream<Object[]> rows(IndexDef order) {
    IndexTree index = table.index(order);
    IndexCursor entries = index.tree().ascending(null, null);
    return Stream.iterate(entries, IndexCursor::next, UnaryOperator.identity())
        .filter(entry -> !index.deleted(entry.value()))
        .map(entry ->
            order.primary()
                ? entry.value()
                : table.clustered().tree().get(index.codec().clusteredKey(entry.key())))
        .map(version -> table.rows().decode(Version.checked(version), Version.HEADER));
  }

  @Override
  public boolean contains(IndexDef index, Object[] prefix) {
    return firstKey(table.index(index), KeyRange.prefix(prefix), false) != null;
  }

  /** Sets the AUTO_INCREMENT counter to {@code next}, or above the largest stored value. */
  public void resetAutoIncrement(long next) {
    table.counters().autoIncrement.reset(AutoIncrementSequence.max(next, lowestAutoIncrement()));
  }

  /** The lowest AUTO_INCREMENT counter that is above all stored values. */
  public long lowestAutoIncrement() {
    int column = def().autoIncrementColumn();
    IndexDef index = column < 0 ? null : def().indexStartingWith(column);
    byte[] key =
        index == null
            ? null
            : firstKey(table.index(index), KeyRange.ALL, !index.columns().getFirst().descending());
    long lowest = 1;
    if (key != null) {
      byte[] version = table.clustered().tree().get(table.index(index).codec().clusteredKey(key));
      Object largest = table.rows().decode(version, Version.HEADER)[column];
      lowest = AutoIncrementSequence.of(def()).after(largest);
    }
    return lowest;
  }

  private static byte[] firstKey(IndexTree index, KeyRange range, boolean reverse) {
    IndexCursor entries = index.tree().scan(index.codec().bounds(range), reverse);
    while (entries.next()) {
      if (!index.deleted(entries.value())) {
        return entries.key();
      }
    }
    return null;
  }

  /** Visits the transaction id of each row's latest version, including those of deleted rows. */
  public void forEachWriter(LongConsumer action) {
    IndexCursor records = table.clustered().tree().ascending(null, null);
    while (records.next()) {
      action.accept(Version.trx(Version.checked(records.value())));
    }
  }
}
