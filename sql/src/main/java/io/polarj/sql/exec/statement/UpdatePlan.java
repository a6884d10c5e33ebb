package io.polarj.sql.exec.statement;

import io.polarj.engine.api.Row;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.exec.write.TableWriter;
import io.polarj.sql.exec.write.WriteTarget;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.spill.SpillList;
import java.util.Arrays;
import java.util.List;

/**
 * A single-table UPDATE. {@code source} produces the rows under exclusive locks, with the stored
 * row as the last field. The first {@code readAhead} rows are read before any is stored. The new
 * values of a row are computed just before it is stored, so that functions see the earlier changes.
 * The {@code hoisted} subqueries run while the rows are read. If another subquery in SET reads the
 * target table, {@code computesAhead} is set and all new values are also computed then.
 *
 * @param assigned the columns that a {@link PartialUpdate} writes, and otherwise null
 */
public record UpdatePlan(
    Basis basis,
    WriteTarget target,
    PlanNode source,
    RowChange change,
    int[] assigned,
    int readAhead,
    List<Expr> hoisted,
    boolean computesAhead,
    boolean modifiesWithoutKey)
    implements StatementPlan.Change {

  @Override
  public boolean changes(TableDef def) {
    return def.id() == table().id();
  }

  @Override
  public boolean stores() {
    return !target.ignore();
  }

  @Override
  public void run(Execution execution, ResultSink sink) {
    TableWriter writer = target.open(execution).batched();
    int matched = 0;
    long changed = 0;
    int warnings = execution.session().warnings().count();
    try (RowSource rows = HeldRows.open(this, source, execution);
        SpillList<Object[]> pending = SpillList.ofRows(execution.memory())) {
      Object[] row = rows.next();
      for (; row != null && matched < readAhead; row = rows.next()) {
        matched++;
        pending.add(
            computesAhead ? computed(row, matched, execution) : withHoisted(row, execution));
      }
      for (int i = 0; i < pending.size(); i++) {
        execution.tick();
        Object[] kept = pending.get(i);
        changed +=
            store(computesAhead ? kept : computed(kept, i + 1, execution), writer, execution);
      }
      for (; row != null; row = rows.next()) {
        changed += store(computed(row, ++matched, execution), writer, execution);
      }
    }
    writer.finish();
    sink.ok(
        execution.session().counters().countsFoundRows() ? matched : changed,
        execution.session().counters().lastInsertIdOverridden()
            ? execution.session().counters().lastInsertId()
            : 0,
        "Rows matched: "
            + matched
            + "  Changed: "
            + changed
            + "  Warnings: "
            + (execution.session().warnings().count() - warnings));
  }

  private Object[] withHoisted(Object[] row, Execution execution) {
    if (hoisted.isEmpty()) {
      return row;
    }
    int next = row.length - 1;
    Object[] extended = Arrays.copyOf(row, row.length + hoisted.size());
    for (Expr subQuery : hoisted) {
      extended[next++] = subQuery.eval(row, execution);
    }
    extended[next] = row[row.length - 1];
    return extended;
  }

  /** Returns the stored row and its new values, or no element if there is nothing to write. */
  private Object[] computed(Object[] row, int number, Execution execution) {
    Object[] values = Arrays.copyOf(row, table().columns().size());
    return change.apply(row, values, execution, number, target.ignore())
        ? new Object[] {row[row.length - 1], values}
        : Execution.NO_ROW;
  }

  /** Returns the number of changed rows. */
  private int store(Object[] computed, TableWriter writer, Execution execution) {
    if (computed.length == 0) {
      return 0;
    }
    Row current = (Row) computed[0];
    Object[] values = (Object[]) computed[1];
    boolean written =
        assigned == null
            ? change.write(writer, current, values, Session.of(execution), target.ignore())
            : writer.assign(current, assigned, values);
    return written ? 1 : 0;
  }

  public TableDef table() {
    return target.table();
  }
}
