package io.polarj.sql.exec;

import io.polarj.engine.api.Row;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.exec.write.TableWriter;
import io.polarj.sql.exec.write.WriteTarget;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.result.ResultSink;
import io.polarj.sql.spill.SpillList;
import java.util.Arrays;
import java.util.List;

/**
 * UPDATE of one table. {@code source} gives the rows under exclusive locks, with the stored row in
 * the last place. The first {@code readAhead} changes are computed before any is stored.
 */
record UpdatePlan(
    Basis basis,
    WriteTarget target,
    PlanNode source,
    RowChange change,
    int readAhead,
    boolean unkeyed)
    implements StatementPlan {
  @Override
  public boolean writes() {
    return true;
  }

  @Override
  public boolean changes(TableDef def) {
    return def.id() == table().id();
  }

  @Override
  public boolean stores() {
    return !target.ignore();
  }

  @Override
  public List<ResultColumn> columns() {
    return List.of();
  }

  @Override
  public void run(Execution execution, ResultSink sink) {
    TableWriter writer = target.open(execution).batched();
    int matched = 0;
    long changed = 0;
    int warnings = execution.session().warningCount();
    try (RowSource rows = source.open(execution);
        SpillList<Object[]> pending = SpillList.ofRows(execution.memory())) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        Object[] values = Arrays.copyOf(row, table().columns().size());
        if (!change.apply(row, values, execution, ++matched, target.ignore())) {
          continue;
        }
        Row current = (Row) row[row.length - 1];
        if (matched <= readAhead) {
          pending.add(new Object[] {current, values});
        } else {
          changed += storeAll(pending, writer, execution);
          changed += store(current, values, writer, execution);
        }
      }
      changed += storeAll(pending, writer, execution);
    }
    writer.finish();
    sink.ok(
        execution.session().countsFoundRows() ? matched : changed,
        execution.session().lastInsertIdGiven() ? execution.session().lastInsertId() : 0,
        "Rows matched: "
            + matched
            + "  Changed: "
            + changed
            + "  Warnings: "
            + (execution.session().warningCount() - warnings));
  }

  /** Stores pairs of a row and its new values, empties the list and counts the changed rows. */
  private int storeAll(SpillList<Object[]> pending, TableWriter writer, Execution execution) {
    int changed = 0;
    for (int i = 0; i < pending.size(); i++) {
      execution.tick();
      Object[] pair = pending.get(i);
      changed += store((Row) pair[0], (Object[]) pair[1], writer, execution);
    }
    pending.close();
    return changed;
  }

  private int store(Row current, Object[] values, TableWriter writer, Execution execution) {
    return change.write(writer, current, values, execution.session(), target.ignore()) ? 1 : 0;
  }

  TableDef table() {
    return target.table();
  }
}
