package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.spill.SpillList;
import java.util.List;
import java.util.function.Consumer;

/**
 * INSERT and REPLACE. Either {@code rows} (one expression per target column, null for DEFAULT) or
 * {@code source} (with its field types) is set. With {@code collect}, all rows are computed before
 * the first is stored, which is required if they come from the target table. With {@code
 * readsNewRow}, the expressions refer to columns of their own row.
 */
public record InsertPlan(
    Basis basis,
    InsertTarget target,
    int[] targetColumns,
    List<Expr[]> rows,
    PlanNode source,
    List<ColumnType> sourceTypes,
    boolean collect,
    boolean readsNewRow)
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
  public boolean modifiesWithoutKey() {
    return false;
  }

  @Override
  public void run(Execution execution, ResultSink sink) {
    int warnings = execution.session().warnings().count();
    InsertRun run = new InsertRun(target, execution, rows == null ? 0 : rows.size());
    try (run) {
      if (source == null) {
        rows.forEach(row -> run.insertValues(targetColumns, row, readsNewRow));
      } else if (collect) {
        insertCollected(execution, run);
      } else {
        read(HeldRows.open(this, source, execution), values -> run.insert(targetColumns, values));
      }
      run.finish();
    }
    boolean told = source != null || rows.size() > 1;
    String info =
        told
            ? "Records: "
                + run.records()
                + "  Duplicates: "
                + run.duplicates()
                + "  Warnings: "
                + (execution.session().warnings().count() - warnings)
            : "";
    sink.ok(run.affected(), run.insertId(), info);
  }

  private void insertCollected(Execution execution, InsertRun run) {
    try (SpillList<Object[]> collected = SpillList.ofRows(execution.memory())) {
      read(source.open(execution), collected::add);
      for (int i = 0; i < collected.size(); i++) {
        execution.tick();
        run.insert(targetColumns, collected.get(i));
      }
    }
  }

  /** Converts a source row to the representation that {@link StoreConversion} expects. */
  private Object[] values(Object[] row) {
    Object[] values = row;
    for (int i = 0; i < targetColumns.length; i++) {
      Object value = StoreConversion.fromColumn(row[i], sourceTypes.get(i));
      if (value != row[i]) {
        values = values == row ? row.clone() : values;
        values[i] = value;
      }
    }
    return values;
  }

  private void read(RowSource found, Consumer<Object[]> computed) {
    try (found) {
      for (Object[] row = found.next(); row != null; row = found.next()) {
        computed.accept(values(row));
      }
    }
  }
}
