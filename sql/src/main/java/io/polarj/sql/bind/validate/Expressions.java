package io.polarj.sql.bind.validate;

import io.polarj.sql.parse.ast.MySqlOperators;
import io.polarj.sql.parse.ast.TableReference;
import io.polarj.sql.parse.ast.WindowCall;
import io.polarj.sql.value.type.NumericTypes;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Inspects unbound expressions. */
public final class Expressions {
  static final Set<String> AGGREGATES =
      Set.of(
          "COUNT",
          "SUM",
          "AVG",
          "MIN",
          "MAX",
          "GROUP_CONCAT",
          "GROUPING",
          "JSON_ARRAYAGG",
          "JSON_OBJECTAGG",
          "BIT_AND",
          "BIT_OR",
          "BIT_XOR",
          "ST_COLLECT",
          "STD",
          "STDDEV",
          "STDDEV_POP",
          "STDDEV_SAMP",
          "VARIANCE",
          "VAR_POP",
          "VAR_SAMP");

  /** The functions that require OVER. */
  public static final Set<String> WINDOW_FUNCTIONS =
      Set.of(
          "ROW_NUMBER",
          "RANK",
          "DENSE_RANK",
          "PERCENT_RANK",
          "CUME_DIST",
          "NTILE",
          "LAG",
          "LEAD",
          "FIRST_VALUE",
          "LAST_VALUE",
          "NTH_VALUE");

  private Expressions() {}

  /** The upper-case name of the called function, or null if the node is not a function call. */
  public static String function(SqlNode node) {
    return node instanceof SqlCall call
            && call.getOperator() instanceof SqlFunction function
            && call.getKind() != SqlKind.CAST
        ? function.getName().toUpperCase(Locale.ROOT)
        : null;
  }

  /** The name of the library function that implements an operator, or the operator's own name. */
  public static String libraryName(String operator) {
    return switch (operator) {
      case "||" -> "CONCAT";
      case "->" -> "JSON_EXTRACT";
      case "->>" -> "JSON_UNQUOTE";
      default -> operator;
    };
  }

  public static boolean isQuery(SqlNode node) {
    return node.isA(SqlKind.QUERY);
  }

  public static boolean isInterval(SqlNode node) {
    return node instanceof SqlCall call && call.getOperator() == MySqlOperators.INTERVAL;
  }

  public static boolean isStar(SqlNode node) {
    return node instanceof SqlIdentifier identifier && identifier.isStar();
  }

  public static boolean isAggregate(SqlNode node) {
    String name = function(node);
    return name != null && AGGREGATES.contains(name);
  }

  /** Whether the expression contains an aggregate of this query, ignoring those of subqueries. */
  public static boolean hasAggregate(SqlNode node) {
    return isAggregate(node) || children(node).stream().anyMatch(Expressions::hasAggregate);
  }

  public static boolean hasWindow(SqlNode node) {
    return WindowCall.is(node) || children(node).stream().anyMatch(Expressions::hasWindow);
  }

  public static boolean hasSubQuery(SqlNode node) {
    return isQuery(node) || children(node).stream().anyMatch(Expressions::hasSubQuery);
  }

  /** Whether the expression reads a column outside its subqueries. */
  public static boolean readsColumn(SqlNode node) {
    if (node instanceof SqlCall call && call.getOperator().equals(MySqlOperators.DEFAULT_OF)) {
      return false;
    }
    return node instanceof SqlIdentifier
        || children(node).stream().anyMatch(Expressions::readsColumn);
  }

  /** The operands of an expression. A subquery has none. */
  public static List<SqlNode> children(SqlNode node) {
    if (isQuery(node)) {
      return List.of();
    }
    return switch (node) {
      case SqlCall call -> call.getOperandList().stream().filter(Objects::nonNull).toList();
      case SqlNodeList list -> list.getList();
      default -> List.of();
    };
  }

  /** Null, Boolean, Long, BigDecimal, Double, String or byte[]. */
  public static Object constant(SqlLiteral literal) {
    return switch (literal.getTypeName()) {
      case NULL -> null;
      case BOOLEAN -> literal.getValueAs(Boolean.class);
      case DECIMAL -> number(literal.getValueAs(BigDecimal.class));
      case DOUBLE -> literal.getValueAs(BigDecimal.class).doubleValue();
      case BINARY -> literal.getValueAs(byte[].class);
      case CHAR -> literal.getValueAs(String.class);
      default -> throw new IllegalArgumentException("literal " + literal.getTypeName());
    };
  }

  private static Object number(BigDecimal written) {
    BigDecimal number = NumericTypes.literal(written);
    return number.scale() == 0 && number.toBigInteger().bitLength() < Long.SIZE
        ? (Object) number.longValue()
        : number;
  }

  public static String text(SqlNode literal) {
    return (String) constant((SqlLiteral) literal);
  }

  /** The SELECT for which {@code TABLE name} stands. */
  public static SqlSelect selectAll(SqlCall table) {
    return Rewriter.select(
        SqlParserPos.ZERO, SqlNodeList.SINGLETON_STAR, new TableReference(table.operand(0)));
  }

  /** Whether the expression contains {@code @name := value}. */
  public static boolean assignsVariable(SqlNode node) {
    return (node instanceof SqlCall call
            && call.getOperator().equals(MySqlOperators.ASSIGN_VARIABLE))
        || children(node).stream().anyMatch(Expressions::assignsVariable);
  }
}
