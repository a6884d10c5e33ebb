package io.polarj.sql.exec.statement;

import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import java.util.ArrayDeque;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds the first rows of a DML statement back, because it cannot start over after a write. They
 * are released when they fill their work memory, or when writing them costs more than finding them
 * has. No other plan could then halve the statement's cost.
 */
@NullMarked
final class HeldRows implements RowSource {
  /** Fewer rows do not show how much work a row takes. */
  private static final int MIN_ROWS = 1024;

  /** Writing a row, in rows of a table scan. */
  private static final int WRITE_WORK = 16;

  private final RowSource source;
  private final Execution execution;
  private final Allocation memory;
  private final ArrayDeque<Object[]> held = new ArrayDeque<>();
  private boolean released;
  private boolean ended;

  private HeldRows(RowSource source, Execution execution) {
    this.source = source;
    this.execution = execution;
    this.memory = execution.memory().allocateBuffer();
  }

  /** Opens the rows that the plan writes one by one. */
  static RowSource open(StatementPlan plan, PlanNode source, Execution execution) {
    RowSource rows = source.open(execution);
    return execution.monitor() != null && plan.expectation().mayDelayWrites()
        ? new HeldRows(rows, execution)
        : rows;
  }

  @Override
  public Object @Nullable [] next() {
    while (!released) {
      Object[] row = source.next();
      ended = row == null;
      released = ended || !hold(row);
    }
    if (!held.isEmpty()) {
      execution.tick();
      return held.poll();
    }
    memory.close();
    return ended ? null : source.next();
  }

  /** Returns whether to hold further rows. */
  private boolean hold(Object[] row) {
    held.add(row);
    return memory.tryGrow(HeapSize.of(row))
        && (held.size() < MIN_ROWS || (long) held.size() * WRITE_WORK < execution.work());
  }

  @Override
  public void close() {
    memory.close();
    source.close();
  }
}
