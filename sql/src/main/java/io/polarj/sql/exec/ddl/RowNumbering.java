package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.exec.write.GeneratedIds;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import java.util.concurrent.atomic.AtomicLong;

/** Chooses the values that ALTER TABLE gives the existing rows in a new AUTO_INCREMENT column. */
final class RowNumbering {
  private RowNumbering() {}

  /**
   * {@code start} is the counter that the statement sets or inherits, or 0. {@code copies} is set
   * where MySQL copies the table, and so numbers the rows as INSERT does.
   */
  static GeneratedIds of(TableDef table, long start, boolean copies, Session session) {
    long step = session.variable(Variables.AUTO_INCREMENT_INCREMENT);
    long offset = session.variable(Variables.AUTO_INCREMENT_OFFSET);
    AutoIncrementSequence sequence = AutoIncrementSequence.of(table);
    long first;
    if (copies || (step == 1 && offset == 1)) {
      sequence = sequence.withStep(step, offset);
      first = AutoIncrementSequence.max(start, 1);
    } else {
      sequence = sequence.withStep(step, offset > step ? 0 : offset);
      first = firstInPlace(sequence, start);
    }
    AtomicLong counter = new AtomicLong(first);
    return new GeneratedIds(
        table,
        function ->
            counter.getAndUpdate(
                value -> AutoIncrementSequence.max(value, function.applyAsLong(value))),
        sequence,
        session,
        0);
  }

  /** InnoDB rounds the distance between start and offset down to whole steps, and adds one step. */
  private static long firstInPlace(AutoIncrementSequence sequence, long start) {
    long offset = sequence.offset();
    long distance = Long.compareUnsigned(start, offset) > 0 ? start - offset : offset - start;
    return sequence.skip(offset + distance - Long.remainderUnsigned(distance, sequence.step()), 1);
  }
}
