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
import java.util.ArrayList;
import java.util.List;

/** DELETE from one table; {@code source} and {@code collect} as in {@link UpdatePlan}. */
record DeletePlan(
    Basis basis, WriteTarget target, PlanNode source, boolean collect, boolean unkeyed)
    implements StatementPlan {
  @Override
  public boolean writes() {
    return true;
  }

  @Override
  public boolean changes(TableDef def) {
    return def.id() == target.table().id();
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
    long deleted = 0;
    try (RowSource rows = source.open(execution)) {
      List<Row> found = new ArrayList<>();
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        Row current = (Row) row[row.length - 1];
        if (collect) {
          execution.keep(row);
          found.add(current);
        } else if (writer.delete(current)) {
          deleted++;
        }
      }
      for (Row row : found) {
        deleted += writer.delete(row) ? 1 : 0;
      }
    }
    sink.ok(deleted, 0, "");
  }
}
