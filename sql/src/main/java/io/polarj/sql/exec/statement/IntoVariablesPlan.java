package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.result.RowSink;
import java.time.LocalDateTime;
import java.util.List;

/**
 * SELECT ... INTO @a, @b, which stores the single row of a query in variables. As in MySQL, they
 * get the first row even if a second one fails the statement, and each is assigned before the next
 * expression is evaluated.
 *
 * @param selectList computes the values from a row of {@code query}; null if the row has them
 */
record IntoVariablesPlan(QueryPlan query, ProjectNode selectList, List<VariableTarget> variables)
    implements StatementPlan.Read {
  IntoVariablesPlan {
    if (variables.size() != query.columns().size()) {
      throw SqlError.WRONG_NUMBER_OF_COLUMNS_IN_SELECT.with();
    }
  }

  static IntoVariablesPlan of(QueryPlan query, List<VariableTarget> variables) {
    return new IntoVariablesPlan(
        query,
        query.counted() == null && query.node() instanceof ProjectNode list ? list : null,
        variables);
  }

  @Override
  public Basis basis() {
    return query.basis();
  }

  @Override
  public boolean writes() {
    return query.writes();
  }

  @Override
  public void run(Execution execution, ResultSink sink) {
    Object[][] found = new Object[1][];
    RowSink single =
        values -> {
          if (found[0] != null) {
            assign(found[0], execution);
            throw SqlError.TOO_MANY_ROWS.with();
          }
          found[0] = values.clone();
        };
    query.send(selectList == null ? query.node() : selectList.input(), execution, single);
    if (found[0] == null) {
      execution.session().warnings().warn(SqlError.NO_DATA);
      sink.ok(0, 0, "");
      return;
    }
    assign(found[0], execution);
    sink.ok(1, 0, "");
  }

  private void assign(Object[] row, Execution execution) {
    execution.stopMonitor();
    for (int i = 0; i < variables.size(); i++) {
      Object value = selectList == null ? row[i] : selectList.field(i, row, execution);
      ColumnType type = query.columns().get(i).type();
      if (type.kind() == TypeKind.TIMESTAMP && value instanceof LocalDateTime utc) {
        value = Temporals.local(utc, execution.session().timeZone());
      }
      ResultValues.assign(variables.get(i), value, type, Session.of(execution));
    }
  }
}
