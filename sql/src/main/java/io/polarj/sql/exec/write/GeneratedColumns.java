package io.polarj.sql.exec.write;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.RexCompiler;
import io.polarj.sql.expr.StoreConversion;
import io.polarj.sql.session.SessionContext;
import java.util.ArrayList;
import java.util.List;

/** The compiled expressions of a table's generated columns. Immutable. */
public final class GeneratedColumns {
  private record Column(int ordinal, ColumnDef def, Expr value) {}

  private final List<Column> columns = new ArrayList<>();

  public GeneratedColumns(TableDef table, SessionContext session) {
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnDef column = table.columns().get(i);
      if (column.generated()) {
        columns.add(
            new Column(
                i,
                column,
                new RexCompiler(null)
                    .toStore(TableExpressions.bind(column.generation().sql(), table, session))));
      }
    }
  }

  /**
   * Fills in the row's generated columns. With {@code ignore}, invalid values are adjusted with a
   * warning.
   */
  public void compute(Object[] row, EvalContext context, int rowNumber, boolean ignore) {
    computeBefore(row.length, row, context, rowNumber, ignore);
  }

  /** Fills in those that the expression default of column {@code end} may read. */
  public void computeBefore(
      int end, Object[] row, EvalContext context, int rowNumber, boolean ignore) {
    for (int i = 0; i < columns.size() && columns.get(i).ordinal() < end; i++) {
      Column column = columns.get(i);
      row[column.ordinal()] =
          StoreConversion.toColumn(
              column.value().eval(row, context),
              column.def(),
              context.session(),
              rowNumber,
              ignore);
    }
  }
}
