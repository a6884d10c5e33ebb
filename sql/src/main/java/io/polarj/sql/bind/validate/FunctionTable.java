package io.polarj.sql.bind.validate;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.expr.function.MySqlFunction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOperatorTable;
import org.apache.calcite.sql.SqlSyntax;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.SqlOperandCountRanges;
import org.apache.calcite.sql.validate.SqlNameMatcher;

/**
 * The callable functions by upper-case name: library functions, functions that the binder expands
 * to other expressions, and aggregates.
 */
final class FunctionTable implements SqlOperatorTable {
  static final FunctionTable INSTANCE = new FunctionTable();
  private final Map<String, SqlFunction> bound = new HashMap<>();

  private FunctionTable() {
    bound("IF", 3, 3);
    bound("IFNULL", 2, 2);
    bound("COALESCE", 1, -1);
    bound("NULLIF", 2, 2);
    bound("ANY_VALUE", 1, 1);
    bound("ISNULL", 1, 1);
    bound("MOD", 2, 2);
    bound("DATE_ADD", 2, 2);
    bound("ADDDATE", 2, 2);
    bound("DATE_SUB", 2, 2);
    bound("SUBDATE", 2, 2);
    bound("TIMESTAMPADD", 3, 3);
    Expressions.AGGREGATES.forEach(name -> bound(name, 1, 1));
    bound("COUNT", 1, -1);
    bound("GROUPING", 1, Long.SIZE);
    bound("JSON_OBJECTAGG", 2, 2);
    bound("GROUP_CONCAT", 1, -1);
  }

  private void bound(String name, int min, int max) {
    bound.put(
        name,
        new SqlFunction(
            name,
            SqlKind.OTHER_FUNCTION,
            null,
            null,
            OperandTypes.variadic(SqlOperandCountRanges.between(min, max)),
            SqlFunctionCategory.USER_DEFINED_FUNCTION));
  }

  boolean has(String name) {
    return find(name) != null;
  }

  Stream<String> names() {
    return Stream.concat(bound.keySet().stream(), FunctionLibrary.implementedNames().stream());
  }

  private SqlFunction find(String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    SqlFunction function = bound.get(upper);
    return function == null ? FunctionLibrary.find(upper) : function;
  }

  @Override
  public void lookupOperatorOverloads(
      SqlIdentifier name,
      SqlFunctionCategory category,
      SqlSyntax syntax,
      List<SqlOperator> found,
      SqlNameMatcher names) {
    SqlFunction function = name.isSimple() ? find(name.getSimple()) : null;
    if (function != null) {
      found.add(function);
    }
  }

  @Override
  public List<SqlOperator> getOperatorList() {
    return List.copyOf(bound.values());
  }

  /** Resolves a call, checking that the function exists and accepts this number of arguments. */
  SqlCall resolved(SqlCall call) {
    String name = Expressions.function(call);
    if (Expressions.WINDOW_FUNCTIONS.contains(name)) {
      throw SqlError.PARSE.with(name + " requires an OVER clause");
    }
    SqlFunction function = find(name);

    List<SqlNode> arguments = new ArrayList<>(call.getOperandList());
    // Skip the ORDER BY and SEPARATOR operands of GROUP_CONCAT.
    arguments.removeIf(a -> a instanceof SqlNodeList || a.getKind() == SqlKind.SEPARATOR);
    if (!function.getOperandCountRange().isValidCount(arguments.size())) {
      throw SqlError.WRONG_PARAMCOUNT_TO_NATIVE_FCT.with(name);
    }
    return call.getOperator() instanceof MySqlFunction
        ? call
        : function.createCall(
            call.getFunctionQuantifier(),
            call.getParserPosition(),
            call.getOperandList().toArray(new SqlNode[0]));
  }
}
