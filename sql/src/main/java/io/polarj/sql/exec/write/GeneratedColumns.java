package io.polarj.sql.exec.write;

import io.polarj.engine.api.Row;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.session.Session;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexNode;

/** The compiled expressions of a table's generated columns. Immutable. */
public final class GeneratedColumns {
  /** {@code array} is null unless the column is multi-valued. */
  private record Column(
      int ordinal, ColumnDef def, Expr value, List<Integer> inputs, ArrayColumn array) {}

  private final List<Column> columns = new ArrayList<>();

  public GeneratedColumns(TableDef table, Session session) {
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnDef column = table.columns().get(i);
      if (column.generated()) {
        RexNode expression =
            TableExpressions.bind(column.generation().sql(), table, BindInputs.of(session));
        columns.add(
            new Column(
                i,
                column,
                new RexCompiler(null).toStore(expression),
                RelOptUtil.InputFinder.bits(expression).toList(),
                column.multiValued() ? new ArrayColumn(table, i, session) : null));
      }
    }
  }

  boolean isEmpty() {
    return columns.isEmpty();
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
      store(columns.get(i), row, context, rowNumber, ignore);
    }
  }

  /**
   * Like {@link #compute}, for the new version of {@code current}. A column whose inputs are
   * unchanged and not {@code assigned} keeps its value, so an adjusted value does not fail updates
   * of other columns.
   */
  void update(
      Row current,
      Object[] row,
      IntPredicate assigned,
      EvalContext context,
      int rowNumber,
      boolean ignore) {
    for (Column column : columns) {
      if (column.inputs().stream()
          .allMatch(i -> !assigned.test(i) && Objects.deepEquals(current.get(i), row[i]))) {
        row[column.ordinal()] = current.get(column.ordinal());
      } else {
        store(column, row, context, rowNumber, ignore);
      }
    }
  }

  /**
   * Fills in the generated columns of a replicated row, whose old version is {@code current} or
   * null. A stored column keeps the value that the source has {@code given}.
   */
  public void computeReplicated(Row current, Object[] row, BitSet given, EvalContext context) {
    for (Column column : columns) {
      if (given.get(column.ordinal()) && !column.def().virtual()) {
        continue;
      }
      if (current != null
          && column.inputs().stream().allMatch(i -> Objects.deepEquals(current.get(i), row[i]))) {
        row[column.ordinal()] = current.get(column.ordinal());
      } else {
        store(column, row, context, 1, true);
      }
    }
  }

  private static void store(
      Column column, Object[] row, EvalContext context, int rowNumber, boolean ignore) {

    row[column.ordinal()] =
        column.array() != null
            ? column.array().value(row, context, rowNumber)
            : StoreConversion.toColumn(
                column.value().eval(row, context),
                column.def(),
                context.session(),
                rowNumber,
                ignore);
  }
}
