package io.polarj.sql.exec.write;

import io.polarj.engine.api.Row;
import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import java.math.BigDecimal;
import java.util.function.LongUnaryOperator;

/**
 * Generates the AUTO_INCREMENT values of one statement. It reserves them as InnoDB does: one per
 * row if the number of rows is known, and otherwise in batches of 1, 2, 4 and so on. The value of a
 * row that is not inserted passes to the next row. All values are unsigned.
 */
public final class GeneratedIds {
  /** See {@link io.polarj.engine.api.Table#advanceAutoIncrement}. */
  public interface Counter {
    long advance(LongUnaryOperator function);
  }

  private static final int MAX_BATCH = 65_535;

  private final TableDef table;
  private final int column;
  private final Counter counter;
  private final Session session;
  private final AutoIncrementSequence sequence;
  private final boolean knowsRowCount;
  private int batchSize;
  private int rowsLeftInBatch;
  private long next;
  private long reservedEnd;
  private boolean rowIsGenerated;

  /** Whether the values count up from SET insert_id, instead of coming from the counter. */
  private boolean forced;

  private long firstGenerated;

  public GeneratedIds(TableDef table, Counter counter, Session session, int expectedRows) {
    this(
        table,
        counter,
        AutoIncrementSequence.of(table)
            .withStep(
                session.variable(Variables.AUTO_INCREMENT_INCREMENT),
                session.variable(Variables.AUTO_INCREMENT_OFFSET)),
        session,
        expectedRows);
  }

  public GeneratedIds(
      TableDef table,
      Counter counter,
      AutoIncrementSequence sequence,
      Session session,
      int expectedRows) {
    this.table = table;
    this.counter = counter;
    this.session = session;
    column = table.autoIncrementColumn();
    knowsRowCount = expectedRows > 0;
    batchSize = Math.max(1, expectedRows);
    this.sequence = sequence;
  }

  /** Replaces NULL or 0 in the row's AUTO_INCREMENT column with the next value. */
  public void assign(Object[] row) {
    rowIsGenerated = column >= 0 && requestsValue(row[column]);
    if (rowIsGenerated) {
      if (Long.compareUnsigned(next, reservedEnd) >= 0) {
        reserve();
      }
      if (!sequence.allows(next)) {
        throw SqlError.AUTOINC_READ_FAILED.with();
      }
      Object value = next > 0 ? (Object) next : new BigDecimal(Long.toUnsignedString(next));
      row[column] = StoreConversion.toColumn(value, table.columns().get(column), session, 1, false);
    }
    rowsLeftInBatch = Math.max(0, rowsLeftInBatch - 1);
  }

  /** Records that the row of the last {@link #assign} call was stored. */
  public void inserted(Object[] row) {
    if (rowIsGenerated) {
      firstGenerated = firstGenerated == 0 ? next : firstGenerated;
      next = sequence.skip(next, 1);
      if (forced) {
        continueAfter(row[column]);
      }
    } else if (column >= 0) {
      continueAfter(row[column]);
    }
  }

  /** Keeps the value of the last {@link #assign} call from passing to the next row. */
  void discard() {
    if (rowIsGenerated) {
      next = sequence.skip(next, 1);
    }
  }

  /** InnoDB moves the counter past a duplicate row's id, unless the row is one of VALUES. */
  void rejectedAsDuplicate(Object[] row) {
    if (!knowsRowCount) {
      reserveGiven(row);
    }
  }

  void reserveGiven(Object[] row) {
    if (column >= 0 && !rowIsGenerated) {
      long following = sequence.after(row[column]);
      counter.advance(_ -> following);
    }
  }

  void updated(Row before, Object[] row) {
    if (column >= 0 && row[column] != null && !row[column].equals(before.get(column))) {
      continueAfter(row[column]);
    }
  }

  long firstGenerated() {
    return firstGenerated;
  }

  private boolean requestsValue(Object value) {
    return value == null
        || (value instanceof Number number
            && number.longValue() == 0
            && !session.sqlMode(SqlMode.NO_AUTO_VALUE_ON_ZERO));
  }

  private void reserve() {
    long forcedId = session.variables().takeInsertId();
    if (forcedId != 0) {
      forced = true;
      next = forcedId;
      reservedEnd = -1;
      return;
    }
    if (rowsLeftInBatch == 0) {
      rowsLeftInBatch = batchSize;
      batchSize = Math.min(2 * batchSize, MAX_BATCH);
    }
    int count = rowsLeftInBatch;
    next =
        sequence.atOrAbove(
            counter.advance(
                value -> sequence.capped(sequence.skip(sequence.atOrAbove(value), count))));
    reservedEnd = sequence.skip(next, count);
  }

  private void continueAfter(Object stored) {
    long following = sequence.after(stored);
    counter.advance(_ -> following);
    next = AutoIncrementSequence.max(next, following);
  }
}
