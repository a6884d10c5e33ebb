package io.polarj.sql.parse.ast;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.value.type.ParameterContext;
import java.util.Arrays;
import java.util.List;

/**
 * An expression in a statement that is not planned as a whole, such as SET.
 *
 * @param sql the text of {@code query}, under which its plan is cached
 * @param query a query whose only value is that of the expression
 * @param firstParameter the number of the statement's placeholders that precede the expression
 */
public record Expression(
    String text, String sql, Statement.Query query, int firstParameter, int parameterCount) {
  /** An expression without placeholders. */
  public Expression(String text, String sql, Statement.Query query) {
    this(text, sql, query, 0, 0);
  }

  public Expression withParameters(int first, int count) {
    return new Expression(text, sql, query, first, count);
  }

  /** The values of this expression's placeholders, among those of the whole statement. */
  public Object[] parameters(Object[] ofStatement) {
    return Arrays.copyOfRange(ofStatement, firstParameter, firstParameter + parameterCount);
  }

  /** This expression as a value for that type, which becomes the context of its parameters. */
  public Expression assignedTo(ColumnType type) {
    return new Expression(
        text,
        ParameterContext.of(type) + " " + sql,
        new Statement.Query(query.node(), List.of(new VariableTarget.Caller(true, type))),
        firstParameter,
        parameterCount);
  }
}
