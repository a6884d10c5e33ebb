package io.polarj.sql.bind.validate;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.MySqlOperators;
import io.polarj.sql.parse.ast.WindowCall;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlShuttle;
import org.apache.calcite.sql.validate.SqlValidatorScope;

/** Copies an expression with its names and functions resolved, and validates its subqueries. */
final class NameExpander extends SqlShuttle {
  private final MySqlValidator validator;
  private final QueryScope scope;
  private final SqlValidatorScope place;
  private final WindowValidation windows;

  NameExpander(MySqlValidator validator, QueryScope scope, SqlValidatorScope place) {
    this.validator = validator;
    this.scope = scope;
    this.place = place;
    this.windows = new WindowValidation(validator, scope, this);
  }

  void defineWindows(List<SqlNode> definitions) {
    windows.define(definitions);
  }

  @Override
  public SqlNode visit(SqlIdentifier id) {
    if (id.isStar()) {
      throw SqlError.PARSE.with("* is allowed only in the select list and in COUNT(*)");
    }
    return scope.resolve(id);
  }

  @Override
  public SqlNode visit(SqlLiteral literal) {
    if (literal instanceof SqlCharStringLiteral string) {
      validator.typeInView(string);
    }
    return literal;
  }

  @Override
  public SqlNode visit(SqlCall call) {
    validator.step();
    if (call.getOperator().equals(MySqlOperators.DEFAULT_OF)
        && validator.resolveDefault(call, scope.from)) {
      return call;
    }
    if (call.getOperator().equals(MySqlOperators.INSERTED_VALUE) && !scope.isFeed()) {
      return scope.insertedValue(call);
    }
    if (call.getOperator().equals(MySqlOperators.INSERTED_VALUE)
        || call.getOperator().equals(MySqlOperators.DEFAULT_OF)) {
      validator.typeAsTargetColumn(call, scope.from);
      return call;
    }
    if (call.getKind() == SqlKind.SCALAR_QUERY) {
      return call.operand(0).accept(this); // Calcite's marker; the binder goes by position
    }
    if (Expressions.isQuery(call)) {
      scope.validateSubQuery(call, place);
      return call;
    }
    if (WindowCall.is(call)) {
      return windows.call(WindowCall.of(call));
    }
    if (Expressions.isAggregate(call)) {
      return scope.aggregate(() -> isCountStar(call) ? validator.resolved(call) : operands(call));
    }
    SqlCall expanded = operands(call);
    validator.extensions().call(expanded);
    if ("CURRENT_USER".equals(Expressions.function(expanded))
        && validator.views().definer() != null) {
      return viewDefiner(expanded);
    }
    return "ANY_VALUE".equals(Expressions.function(call)) ? anyValue(expanded) : expanded;
  }

  /** A view is merged into its caller's plan, so its CURRENT_USER() becomes a constant. */
  private SqlNode viewDefiner(SqlCall currentUser) {
    SqlNode name =
        SqlLiteral.createCharString(
            validator.views().definer().toString(), currentUser.getParserPosition());
    validator.setValidatedNodeType(name, validator.typeOf(currentUser));
    return name;
  }

  private static boolean isCountStar(SqlCall call) {
    return Expressions.function(call).equals("COUNT")
        && call.operandCount() == 1
        && Expressions.isStar(call.operand(0));
  }

  /** ANY_VALUE is not an aggregate. It returns its argument, as COALESCE of one value does. */
  private SqlNode anyValue(SqlCall call) {
    SqlCall value =
        validator.resolved(
            SqlStdOperatorTable.COALESCE.createCall(
                call.getParserPosition(), call.getOperandList()));
    scope.exempt(value);
    return value;
  }

  private SqlCall operands(SqlCall call) {
    CallCopyingArgHandler copy = new CallCopyingArgHandler(call, false);
    call.getOperator().acceptCall(this, call, false, copy);
    SqlCall result = (SqlCall) copy.result();
    return Expressions.function(result) == null ? result : validator.resolved(result);
  }
}
