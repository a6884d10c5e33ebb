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
import io.polarj.sql.session.SessionContext;
import java.util.ArrayList;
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
  /** A row as it is stored, and its new values. */
  private record Change(Row current, Object[] values) {}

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
    TableWriter writer = target.open(execution);
    int matched = 0;
    long changed = 0;
    int warnings = execution.session().warningCount();
    try (RowSource rows = source.open(execution)) {
      List<Change> found = new ArrayList<>();
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        Object[] values = Arrays.copyOf(row, table().columns().size());
        if (!change.apply(row, values, execution, ++matched, target.ignore())) {
          continue;
        }
        found.add(new Change((Row) row[row.length - 1], values));
        if (matched <= readAhead) {
          execution.keep(values);
        } else {
          changed += store(found, writer, execution.session());
        }
      }
      changed += store(found, writer, execution.session());
    }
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

  /** Empties the list and returns the number of rows changed. */
  private int store(List<Change> changes, TableWriter writer, SessionContext session) {
    int changed = 0;
    for (Change next : changes) {
      changed +=
          change.write(writer, next.current(), next.values(), session, target.ignore()) ? 1 : 0;
    }
    changes.clear();
    return changed;
  }

  TableDef table() {
    return target.table();
  }
}
