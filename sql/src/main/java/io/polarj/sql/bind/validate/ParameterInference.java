package io.polarj.sql.bind.validate;

import static io.polarj.sql.value.type.ParameterContext.ANY;
import static io.polarj.sql.value.type.ParameterContext.DATE;
import static io.polarj.sql.value.type.ParameterContext.DATETIME;
import static io.polarj.sql.value.type.ParameterContext.DECIMAL;
import static io.polarj.sql.value.type.ParameterContext.INTEGER;
import static io.polarj.sql.value.type.ParameterContext.MICROSECONDS;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.parse.ast.CastType;
import io.polarj.sql.parse.ast.MySqlOperators;
import io.polarj.sql.parse.ast.WindowCall;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import io.polarj.sql.value.type.ParameterContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlCase;

/**
 * Finds the context of each {@code ?} by the rules of MySQL 8. An expression is <i>open</i> if only
 * parameters decide its type, as in {@code ?} and {@code -? * ?}. An open expression takes the type
 * of the operands beside it, or the type that its function or column expects, and passes that on to
 * its parameters. Serves one statement.
 */
public final class ParameterInference {
  private static final Set<String> ARITHMETIC =
      Set.of("+", "-", "*", "/", "%", "MOD", "ABS", "FLOOR", "CEIL", "CEILING");
  private static final Set<String> DATE_UNITS =
      Set.of("DAY", "WEEK", "MONTH", "QUARTER", "YEAR", "YEAR_MONTH");

  private final Function<SqlNode, RelDataType> types;
  private final boolean needed;
  private final Map<Integer, ParameterContext> contexts = new HashMap<>();
  private final IdentityHashMap<SqlNode, Boolean> open = new IdentityHashMap<>(0);

  /** {@code needed} is false if the types of all parameters are known. */
  ParameterInference(Function<SqlNode, RelDataType> types, boolean needed) {
    this.types = types;
    this.needed = needed;
  }

  public ParameterContext contextOf(int parameter) {
    return contexts.getOrDefault(parameter, ANY);
  }

  /** A parameter that is the whole value stays as it is, because the column converts it. */
  public void assigned(SqlNode value, ColumnType column) {
    if (needed && value instanceof SqlCall) {
      expect(value, ParameterContext.of(column));
    }
  }

  /** The value is a number of rows. */
  public void counts(SqlNode value) {
    if (needed && value instanceof SqlDynamicParam parameter) {
      contexts.put(parameter.getIndex(), ParameterContext.COUNT);
    }
  }

  /** The same for the validated query of INSERT ... SELECT, or of an argument of CALL. */
  public void inserted(SqlNode query, List<ColumnType> columns) {
    if (query instanceof SqlSelect select) {
      for (int i = 0; i < Math.min(columns.size(), select.getSelectList().size()); i++) {
        assigned(SqlUtil.stripAs(select.getSelectList().get(i)), columns.get(i));
      }
    }
  }

  /** Gives a context to the open operands of a validated call. */
  public void visit(SqlCall call) {
    if (!needed || isOpen(call)) {
      return;
    }
    List<SqlNode> operands = call.getOperandList();
    if (call.getOperator() instanceof ProgramOperator.FunctionCall stored) {
      for (int i = 0; i < operands.size(); i++) {
        assigned(operands.get(i), stored.parameterTypes().get(i));
      }
      return;
    }
    if (operands.size() == 2 && operands.stream().anyMatch(Expressions::isInterval)) {
      int interval = Expressions.isInterval(operands.getFirst()) ? 0 : 1;
      SqlCall amount = call.operand(interval);
      shift(call.operand(1 - interval), amount.operand(0), Expressions.text(amount.operand(1)));
      return;
    }
    switch (call.getKind()) {
      case EQUALS,
          NOT_EQUALS,
          IS_NOT_DISTINCT_FROM,
          LESS_THAN,
          LESS_THAN_OR_EQUAL,
          GREATER_THAN,
          GREATER_THAN_OR_EQUAL,
          BETWEEN ->
          compare(operands);
      case IN, NOT_IN -> {
        if (call.operand(1) instanceof SqlNodeList list) {
          List<SqlNode> all = new ArrayList<>(list);
          all.addFirst(call.operand(0));
          compare(all);
        }
      }
      case CAST -> cast(call);
      default -> function(call);
    }
  }

  private void function(SqlCall call) {
    List<SqlNode> operands = call.getOperandList();
    String name = name(call);
    if (call.getOperator().equals(MySqlOperators.CASE_MATCH)
        || name.equals("FIELD")
        || name.equals("INTERVAL")) {
      compare(operands);
    } else if (name.equals("TIMESTAMPADD")) {
      shift(call.operand(2), call.operand(1), Expressions.text(call.operand(0)));
    } else if (ARITHMETIC.contains(name) || name.equals("DIV")) {
      unify(operands, NumericTypes::operand);
    } else {
      unify(typeSources(call), UnaryOperator.identity());
    }
    List<ParameterContext> signature = signature(name);
    for (int i = 0; i < Math.min(signature.size(), operands.size()); i++) {
      expect(operands.get(i), signature.get(i));
    }
  }

  /** Lists only the arguments whose value would have another effect as text. */
  private static List<ParameterContext> signature(String function) {
    return switch (function) {
      case "ROUND", "TRUNCATE", "FORMAT" -> List.of(DECIMAL, INTEGER);
      case "FROM_UNIXTIME", "SEC_TO_TIME" -> List.of(DECIMAL);
      case "MAKETIME" -> List.of(INTEGER, INTEGER, DECIMAL);
      case "UNIX_TIMESTAMP", "TIME", "CONVERT_TZ" -> List.of(MICROSECONDS);
      case "TIMESTAMP", "TIMEDIFF", "ADDTIME", "SUBTIME" -> List.of(MICROSECONDS, MICROSECONDS);
      case "ADDDATE", "SUBDATE" -> List.of(DATE, INTEGER);
      case "DIV", "MAKEDATE", "PERIOD_ADD", "PERIOD_DIFF" -> List.of(INTEGER, INTEGER);
      case "ELT", "MAKE_SET", "EXPORT_SET", "SPACE", "FROM_DAYS", "LAST_INSERT_ID" ->
          List.of(INTEGER);
      case "LEFT", "RIGHT", "REPEAT", "LPAD", "RPAD" -> List.of(ANY, INTEGER);
      case "SUBSTRING", "SUBSTR", "MID", "INSERT" -> List.of(ANY, INTEGER, INTEGER);
      case "LOCATE", "SUBSTRING_INDEX" -> List.of(ANY, ANY, INTEGER);
      default -> List.of();
    };
  }

  private void cast(SqlCall call) {
    ColumnType type = ((CastType) call.<SqlDataTypeSpec>operand(1).getTypeNameSpec()).type();
    switch (type.kind()) {
      case BIGINT -> expect(call.operand(0), INTEGER);
      case DECIMAL -> expect(call.operand(0), DECIMAL);
      default -> {}
    }
  }

  private void shift(SqlNode date, SqlNode amount, String unit) {
    expect(date, DATE_UNITS.contains(unit) ? DATE : DATETIME);
    if (!unit.contains("_")) {
      expect(amount, unit.equals("SECOND") ? DECIMAL : INTEGER);
    }
  }

  /** Rows are compared column by column. The binder reports rows of different widths. */
  private void compare(List<SqlNode> operands) {
    List<SqlCall> rows =
        operands.stream().filter(o -> o.getKind() == SqlKind.ROW).map(SqlCall.class::cast).toList();
    if (rows.isEmpty()) {
      unify(operands, UnaryOperator.identity());
      return;
    }
    int width = rows.stream().mapToInt(SqlCall::operandCount).min().orElseThrow();
    for (int i = 0; i < width; i++) {
      int column = i;
      compare(rows.stream().map(row -> row.<SqlNode>operand(column)).toList());
    }
  }

  /** The open operands take the type of the first other one, unless one of those is a string. */
  private void unify(List<SqlNode> operands, UnaryOperator<ColumnType> asOperand) {
    if (operands.stream().noneMatch(this::isOpen)) {
      return;
    }
    List<ParameterContext> others =
        operands.stream()
            .filter(operand -> !isOpen(operand) && !SqlUtil.isNullLiteral(operand, false))
            .map(types.andThen(MySqlTypes::columnType).andThen(asOperand))
            .map(ParameterContext::of)
            .toList();
    if (!others.isEmpty() && !others.contains(ANY)) {
      operands.forEach(operand -> expect(operand, others.getFirst()));
    }
  }

  private void expect(SqlNode node, ParameterContext context) {
    if (node instanceof SqlDynamicParam parameter) {
      contexts.putIfAbsent(parameter.getIndex(), context);
    } else if (node instanceof SqlCall call
        && isOpen(call)
        && (context.isNumeric() || !ARITHMETIC.contains(name(call)))) {
      typeSources(call).forEach(source -> expect(source, context));
    }
  }

  private boolean isOpen(SqlNode node) {
    if (!(node instanceof SqlCall call)) {
      return node instanceof SqlDynamicParam;
    }
    Boolean known = open.get(call);
    if (known == null) {
      List<SqlNode> sources = typeSources(call);
      known = !sources.isEmpty();
      for (SqlNode source : sources) {
        known = known && isOpen(source);
      }
      open.put(call, known);
    }
    return known;
  }

  /** The operands from which a call takes its type. Empty if it has a type of its own. */
  private static List<SqlNode> typeSources(SqlCall call) {
    if (call instanceof SqlCase choice) {
      List<SqlNode> results = new ArrayList<>(choice.getThenOperands());
      if (!SqlUtil.isNullLiteral(choice.getElseOperand(), false)) {
        results.add(choice.getElseOperand());
      }
      return results;
    }
    if (WindowCall.is(call)) {
      List<SqlNode> arguments = WindowCall.of(call).arguments();
      return arguments.size() == 3 ? List.of(arguments.getFirst(), arguments.getLast()) : List.of();
    }
    List<SqlNode> operands = call.getOperandList();
    return switch (name(call)) {
      case "IF" -> operands.subList(1, 3);
      case "IFNULL", "COALESCE", "NULLIF", "GREATEST", "LEAST" -> operands;
      default -> ARITHMETIC.contains(name(call)) ? operands : List.of();
    };
  }

  private static String name(SqlCall call) {
    return Objects.requireNonNullElse(Expressions.function(call), call.getOperator().getName());
  }
}
