package io.polarj.sql.bind.validate;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.vector.VectorFunctions;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.parse.ast.TableName;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlNode;

/** Resolves calls of stored functions and checks the EXECUTE privilege. */
final class StoredFunctions {
  private StoredFunctions() {}

  /** A built-in function hides a stored one unless the name is qualified. */
  static boolean isCalledBy(SqlCall call) {
    return ((SqlFunction) call.getOperator()).getNameAsId().names.size() > 1
        || !FunctionTable.INSTANCE.has(Expressions.function(call));
  }

  /** Whether the call names a built-in function that yields to an existing stored one. */
  static boolean overridesBuiltIn(SqlCall call, TableLookup lookup, String currentSchema) {
    return VectorFunctions.NAMES.contains(Expressions.function(call))
        && currentSchema != null
        && lookup.hasFunction(currentSchema, call.getOperator().getName());
  }

  /** Whether an expression, as written, calls a stored function outside its subqueries. */
  static boolean occurIn(SqlNode expression) {
    return (Expressions.function(expression) != null && isCalledBy((SqlCall) expression))
        || Expressions.children(expression).stream().anyMatch(StoredFunctions::occurIn);
  }

  static SqlCall resolve(
      SqlCall call, TableLookup lookup, String currentSchema, ViewExpansion views) {
    TableName name =
        TableNames.of(((SqlFunction) call.getOperator()).getNameAsId()).qualified(currentSchema);
    views
        .privileges()
        .require(Privilege.EXECUTE, RoutineKind.FUNCTION.resource(name.schema(), name.name()));
    ProgramOperator.FunctionCall function = lookup.function(name.schema(), name.name());
    if (function == null) {
      throw SqlError.SP_DOES_NOT_EXIST.with("FUNCTION", name);
    }
    // The function's statements would read current rows, beside the view's past ones.
    if (views.asOf() != null
        && !function.function().characteristics().dataAccess().equals("NO SQL")) {
      throw SqlError.WRONG_USAGE.with(
          "AS OF", "a view that calls a stored function. Set polarj_as_of_timestamp instead");
    }
    if (call.getFunctionQuantifier() != null) {
      throw SqlError.PARSE.with("DISTINCT and ALL are allowed only in aggregates");
    }
    if (call.operandCount() != function.parameterTypes().size()) {
      throw SqlError.SP_WRONG_NO_OF_ARGS.with(
          "FUNCTION", name, function.parameterTypes().size(), call.operandCount());
    }
    return function
        .inViewOf(views.definer())
        .createCall(call.getParserPosition(), call.getOperandList());
  }
}
