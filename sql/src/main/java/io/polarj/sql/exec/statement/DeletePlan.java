package io.polarj.sql.exec.statement;

import io.polarj.engine.api.Row;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.exec.write.TableWriter;
import io.polarj.sql.exec.write.WriteTarget;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.spill.SpillList;

/** DELETE from one table; {@code source} and {@code collect} as in {@link UpdatePlan}. */
record DeletePlan(
    Basis basis, WriteTarget target, PlanNode source, boolean collect, boolean modifiesWithoutKey)
    implements StatementPlan.Change {

  @Override
  public boolean changes(TableDef def) {
    return def.id() == target.table().id();
  }

  @Override
  public boolean stores() {
    return !target.ignore();
  }

  @Override
  public void run(Execution execution, ResultSink sink) {
    TableWriter writer = target.open(execution).batched();
    long deleted = 0;
    try (RowSource rows = HeldRows.open(this, source, execution);
        SpillList<Row> found = new SpillList<>(execution.memory(), Row.class)) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        Row current = (Row) row[row.length - 1];
        if (collect) {
          found.add(current);
        } else if (writer.delete(current)) {
          deleted++;
        }
      }
      for (int i = 0; i < found.size(); i++) {
        execution.tick();
        deleted += writer.delete(found.get(i)) ? 1 : 0;
      }
    }
    writer.finish();
    sink.ok(deleted, 0, "");
  }
}
