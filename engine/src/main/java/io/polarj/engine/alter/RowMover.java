package io.polarj.engine.alter;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.RowBatch;
import io.polarj.engine.api.TableChange.OrderedConversion;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.TableContents;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.Transactions;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/**
 * Copies rows into tables that the dictionary does not list yet, when DDL changes the partition of
 * rows. The writers of the sources are locked out. The rows are inserted by ordinary transactions,
 * so the targets can have any storage structure. After a crash, the targets are orphans.
 */
public final class RowMover {
  private static final int ROWS_PER_TRANSACTION = 10_000;

  private final Transactions transactions;
  private final IntFunction<EngineTable> targets;
  private final ToIntFunction<Object[]> placement;
  private final Map<Integer, RowBatch> batches = new HashMap<>();
  private EngineTransaction transaction;
  private long moved;

  /** {@code placement} gives each row's argument for {@code targets}. */
  public RowMover(
      Transactions transactions,
      IntFunction<EngineTable> targets,
      ToIntFunction<Object[]> placement) {
    this.transactions = transactions;
    this.targets = targets;
    this.placement = placement;
  }

  /** Throws {@code DuplicateKey}. */
  public void move(
      TableContents source, UnaryOperator<Object[]> conversion, BuildProgress progress) {
    progress.begin("moving rows", source.rowCountEstimate());
    try {
      source.forEachRow(
          OrderedConversion.orderOf(conversion, source.def()),
          row -> {
            insert(conversion.apply(row));
            progress.step();
          });
      commit();
    } finally {
      if (transaction != null && transaction.active()) {
        transaction.rollback();
      }
    }
  }

  private void insert(Object[] row) {
    int target = placement.applyAsInt(row);
    if (transaction == null) {
      transaction = transactions.begin(IsolationLevel.READ_COMMITTED, false);
      transaction.beginStatement();
    }
    batches
        .computeIfAbsent(
            target, _ -> targets.apply(target).batch(transaction, RowMover::fail, this))
        .insert(row);
    if (++moved % ROWS_PER_TRANSACTION == 0) {
      commit();
    }
  }

  private static void fail(EngineException.DuplicateKey duplicate) {
    throw duplicate;
  }

  private void commit() {
    if (transaction != null) {
      batches.values().forEach(RowBatch::finish);
      batches.clear();
      transaction.commit();
      transaction = null;
    }
  }
}
