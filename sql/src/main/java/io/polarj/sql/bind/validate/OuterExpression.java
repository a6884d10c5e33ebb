package io.polarj.sql.bind.validate;

import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.util.Litmus;

/**
 * A column, select-list alias or aggregate that is written in a subquery but belongs to an
 * enclosing query. Within the subquery it is a constant, and tree walks treat it as a leaf.
 */
public final class OuterExpression extends SqlCall {
  private static final SqlOperator OPERATOR = new SqlSpecialOperator("OUTER", SqlKind.OTHER);

  private final SqlSelect owner;
  private final SqlNode expression;

  OuterExpression(SqlSelect owner, SqlNode expression) {
    super(expression.getParserPosition());
    this.owner = owner;
    this.expression = expression;
  }

  /** The query that evaluates the expression; null for the rows of the enclosing DML statement. */
  public SqlSelect owner() {
    return owner;
  }

  /** The validated expression, in terms of the owner's columns. */
  public SqlNode expression() {
    return expression;
  }

  @Override
  public SqlOperator getOperator() {
    return OPERATOR;
  }

  @Override
  public List<SqlNode> getOperandList() {
    return List.of();
  }

  @Override
  public boolean equalsDeep(SqlNode node, Litmus litmus) {
    if (node instanceof OuterExpression other && Objects.equals(owner, other.owner)) {
      return expression.equalsDeep(other.expression, litmus);
    }
    return litmus.fail("different outer expressions");
  }
}
