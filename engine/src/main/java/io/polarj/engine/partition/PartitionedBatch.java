package io.polarj.engine.partition;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowBatch;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException.DuplicateKey;
import io.polarj.engine.schema.IndexDef;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** A statement's changes to a partitioned table, with a batch for each leaf that it changes. */
final class PartitionedBatch implements RowBatch {
  private final PartitionedTable table;
  private final Transaction transaction;
  private final Consumer<DuplicateKey> onLateDuplicate;
  private final Map<Integer, RowBatch> batches = new LinkedHashMap<>();

  PartitionedBatch(
      PartitionedTable table, Transaction transaction, Consumer<DuplicateKey> onLateDuplicate) {
    this.table = table;
    this.transaction = transaction;
    this.onLateDuplicate = onLateDuplicate;
  }

  private RowBatch batch(int leaf) {
    return batches.computeIfAbsent(
        leaf, _ -> table.leaf(leaf).batch(transaction, onLateDuplicate, this));
  }

  @Override
  public void insert(Object[] row, Consumer<IndexDef> beforeIndex) {
    RowBatch batch = batch(table.place(row));
    table.def().indexes().forEach(beforeIndex);
    batch.insert(row);
  }

  @Override
  public Attempt insertOrLock(Object[] row, Consumer<IndexDef> beforeIndex) {
    int leaf = table.place(row);
    table.def().indexes().forEach(beforeIndex);
    Attempt attempt = batch(leaf).insertOrLock(row, _ -> {});
    return attempt instanceof Attempt.Exists(Row stored)
        ? new Attempt.Exists(PartitionRow.of(leaf, stored))
        : attempt;
  }

  @Override
  public void update(Row current, Object[] row) {
    PartitionRow old = (PartitionRow) current;
    int target = table.place(row);
    if (target == old.leaf()) {
      batch(target).update(old.stored(), row);
    } else {
      table.move(transaction, old, target, row);
    }
  }

  @Override
  public void delete(Row current) {
    PartitionRow old = (PartitionRow) current;
    batch(old.leaf()).delete(old.stored());
  }

  @Override
  public void finish() {
    batches.values().forEach(RowBatch::finish);
  }
}
