package io.polarj.sql.bind;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.TableLookup;
import io.polarj.sql.bind.validate.TableNames;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ast.CastType;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Binds the expressions in a table's definition over one of its rows. The table need not exist. */
public final class TableExpressions {
  private TableExpressions() {}

  /** The element type of a multi-valued key part; null for any other expression. */
  public static ColumnType elementType(String sql) {
    return CastType.elementType(MySqlParser.parseExpression(sql));
  }

  /** Of a multi-valued key part, only the operand of its cast is an expression. */
  private static SqlNode parse(String sql) {
    SqlNode expression = MySqlParser.parseExpression(sql);
    return CastType.elementType(expression) == null
        ? expression
        : ((SqlCall) expression).operand(0);
  }

  /** Binds with default variables, so that the types do not depend on the writer's session. */
  public static RexNode bind(String sql, TableDef table, BindInputs session) {
    return session.withBuiltInDefaults(
        () -> bind(parse(sql), table, session, ExpressionBinder::bind));
  }

  static RexNode bind(
      SqlNode expression,
      TableDef table,
      BindInputs session,
      BiFunction<ExpressionBinder, SqlNode, RexNode> binding) {
    BindSession bind = new BindSession(TableLookup.of(table), session, List.of());
    QueryBinder queries = new QueryBinder(bind);
    SqlIdentifier name = name(table);
    SqlNode validated = bind.validator.expressions(List.of(expression), name).getFirst();
    FromResult row =
        new FromBinder(bind, queries, null)
            .scan(bind.validator.table(TableNames.of(name)), table.name());
    return binding.apply(
        new ExpressionBinder(bind, queries, RowScope.over(bind, null, row)), validated);
  }

  /** The syntax tree with its names resolved. */
  public static SqlNode validate(String sql, TableDef table, BindInputs session) {
    return session.withBuiltInDefaults(() ->
        new BindSession(TableLookup.of(table), session, List.of())
            .validator
            .expressions(List.of(parse(sql)), name(table))
            .getFirst());
  }

  private static SqlIdentifier name(TableDef table) {
    return new SqlIdentifier(List.of(table.schema(), table.name()), SqlParserPos.ZERO);
  }
}
