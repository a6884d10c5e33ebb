package io.polarj.sql.exec.write;

import io.polarj.engine.api.Engine;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.operator.Execution;
import java.util.BitSet;

/**
 * A table that a plan changes. Immutable.
 *
 * @param ordinal the table's position among those that the plan opens
 * @param namedLeaves the leaves of the PARTITION clause, or null
 * @param ignore whether a row that violates a constraint is skipped with a warning
 */
public record WriteTarget(
    Engine engine,
    TableDef table,
    int ordinal,
    BitSet namedLeaves,
    GeneratedColumns generated,
    RowChecks checks,
    boolean ignore) {

  public TableWriter open(Execution execution) {
    return open(execution, 0);
  }

  /** {@code expectedInserts} sizes the AUTO_INCREMENT reservation. It is 0 if unknown. */
  public TableWriter open(Execution execution, int expectedInserts) {
    return new TableWriter(this, execution, expectedInserts);
  }
}
