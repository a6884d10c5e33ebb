package io.polarj.sql.exec.admin;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.context.UserVariable;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.RowCollector;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the expressions of one execution of a statement that has no plan of its own, such as
 * SET. {@code parameters} has a value for each placeholder of the statement.
 */
@NullMarked
record CommandValues(SqlEngine engine, Session session, @Nullable Object[] parameters) {
  /** Leaves FOUND_ROWS() unchanged. */
  UserVariable evaluate(Expression expression) {
    RowCollector result = new RowCollector();
    long foundRows = session.counters().foundRows();
    Object[] values = expression.parameters(parameters);
    session
        .transactions()
        .withLockingReads(
            () -> engine.execute(session, expression.sql(), expression.query(), values, result));
    session.counters().foundRows(foundRows);
    ColumnType type = result.columns().getFirst().type();
    return UserVariable.of(StoreConversion.toVariable(result.rows().getFirst()[0], type), type);
  }

  /** The value as an integer. NULL counts as 0. */
  long integer(Expression expression) {
    Object value = evaluate(expression).value();
    return value == null ? 0 : Values.toLong(value);
  }
}
