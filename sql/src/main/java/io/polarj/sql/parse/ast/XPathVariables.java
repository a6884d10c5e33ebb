package io.polarj.sql.parse.ast;

import io.polarj.sql.lex.XPathTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.NullMarked;

/**
 * Turns the variables within the literal path of ExtractValue or UpdateXML into further operands.
 * Plans and definitions then treat them like any other use of a variable.
 */
@NullMarked
public final class XPathVariables {
  /** Ends the name of an XML function that also takes the values of its path's variables. */
  public static final String WITH_VARIABLES = " WITH VARIABLES";

  private static final Map<String, Integer> OPERAND_COUNTS =
      Map.of("EXTRACTVALUE", 2, "UPDATEXML", 3);

  private XPathVariables() {}

  /** Returns any other expression unchanged. */
  public static SqlNode attach(SqlNode expression, VariableResolver variables) {
    if (!(expression instanceof SqlCall call
        && call.getOperator() instanceof SqlUnresolvedFunction function
        && function.getNameAsId().isSimple())) {
      return expression;
    }
    String name = function.getName().toUpperCase(Locale.ROOT);
    if (call.operandCount() != OPERAND_COUNTS.getOrDefault(name, -1)
        || !(call.operand(1) instanceof SqlCharStringLiteral path)) {
      return expression;
    }
    SqlParserPos pos = call.getParserPosition();
    List<SqlNode> operands = new ArrayList<>(call.getOperandList());
    XPathTokens.of(path.getValueAs(String.class)).stream()
        .filter(XPathTokens::isVariable)
        .map(MatchResult::group)
        .map(written -> reference(written.substring(1), variables, pos))
        .takeWhile(reference -> !(reference instanceof SqlIdentifier)) // The function reports it.
        .forEachOrdered(operands::add);
    return operands.size() == call.operandCount()
        ? expression
        : new SqlUnresolvedFunction(
                new SqlIdentifier(name + WITH_VARIABLES, pos),
                null,
                null,
                null,
                null,
                SqlFunctionCategory.USER_DEFINED_FUNCTION)
            .createCall(pos, operands);
  }

  private static SqlNode reference(String name, VariableResolver variables, SqlParserPos pos) {
    return name.startsWith("@")
        ? MySqlOperators.USER_VARIABLE.createCall(
            pos, SqlLiteral.createCharString(name.substring(1), pos))
        : variables.resolve(new SqlIdentifier(name, pos));
  }
}
