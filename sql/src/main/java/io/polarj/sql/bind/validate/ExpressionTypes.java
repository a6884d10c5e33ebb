package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.context.UserVariable;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.TemporalTypes;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.CastType;
import io.polarj.sql.parse.ast.MySqlOperators;
import io.polarj.sql.parse.ast.WindowCall;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.type.Collations;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlType;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import io.polarj.sql.value.type.ParameterType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlCase;

/**
 * Derives the MySQL type of each call in a validated tree from its operand types. Serves one
 * statement.
 */
final class ExpressionTypes {
  private static final Collation DEFAULT = Collation.UTF8MB4_0900_AI_CI;
  private static final int GROUP_CONCAT_LENGTH = 1 << 20;
  private final MySqlValidator validator;
  private final BindInputs session;
  private final StringTypes strings;

  ExpressionTypes(MySqlValidator validator, BindInputs session) {
    this.validator = validator;
    this.session = session;
    this.strings = new StringTypes(session);
  }

  private RelDataType type(SqlNode node) {
    return validator.typeOf(node);
  }

  private ColumnType column(SqlNode node) {
    return MySqlTypes.columnType(type(node));
  }

  /** Gives a string literal or parameter the connection's collation. */
  RelDataType constant(RelDataType type) {
    return MySqlTypes.isNull(type)
        ? type
        : MySqlTypes.of(strings.constant(MySqlTypes.columnType(type)), type.isNullable());
  }

  RelDataType of(SqlCall call) {
    if (call.getOperator() instanceof ProgramOperator operator) {
      return computed(operator.type());
    }
    if (WindowCall.is(call)) {
      return window(WindowCall.of(call));
    }
    if (call instanceof SqlCase node) {
      List<SqlNode> results = new ArrayList<>(node.getThenOperands().getList());
      results.add(node.getElseOperand());
      return common(results, "case");
    }
    return switch (call.getKind()) {
      case PLUS, MINUS, TIMES, DIVIDE, MOD -> arithmetic(call);
      case MINUS_PREFIX -> computed(negated(call.operand(0)));
      case CAST -> computed(cast(call));
      case AND,
          OR,
          NOT,
          EQUALS,
          NOT_EQUALS,
          LESS_THAN,
          LESS_THAN_OR_EQUAL,
          GREATER_THAN,
          GREATER_THAN_OR_EQUAL,
          LIKE,
          BETWEEN,
          IN,
          NOT_IN,
          SOME,
          ALL ->
          MySqlType.truth(true);
      case IS_NOT_DISTINCT_FROM,
          EXISTS,
          IS_NULL,
          IS_NOT_NULL,
          IS_TRUE,
          IS_NOT_TRUE,
          IS_FALSE,
          IS_NOT_FALSE ->
          MySqlType.truth(false);
      default -> Expressions.function(call) == null ? operator(call) : function(call);
    };
  }

  private static RelDataType computed(ColumnType type) {
    return MySqlTypes.of(type, true);
  }

  private RelDataType operator(SqlCall call) {
    String name = call.getOperator().getName();
    return switch (name) {
      case "XOR", "REGEXP", "NOT REGEXP", "WHEN" -> MySqlType.truth(true);
      case "DIV" ->
          computed(
              NumericTypes.bigint(
                  number(call.operand(0)).unsigned() || number(call.operand(1)).unsigned()));
      case "BINARY" -> computed(MySqlTypes.binary(4L * MySqlTypes.length(column(call.operand(0)))));
      case "COLLATE" -> collated(call);
      case "@" -> computed(userVariable(Expressions.text(call.operand(0))));
      case "@:=" -> computed(local(column(call.operand(1))));
      case "@@" ->
          computed(strings.systemConstant(valueType(session.systemVariable(variable(call)))));
      case "INTERVAL" -> throw SqlError.WRONG_USAGE.with("INTERVAL", "expression");
      default -> {
        if (call.getOperator() == MySqlOperators.INSERTED_VALUE
            || call.getOperator() == MySqlOperators.DEFAULT_OF
            || FunctionLibrary.find(Expressions.libraryName(name)) == null) {
          yield validator.untyped();
        }
        yield library(Expressions.libraryName(name), call.getOperandList());
      }
    };
  }

  private RelDataType library(String function, List<SqlNode> arguments) {
    List<ColumnType> types = arguments.stream().map(this::column).toList();
    List<Object> constants = new ArrayList<>();
    for (SqlNode argument : arguments) {
      constants.add(
          switch (argument) {
            case SqlLiteral literal -> Expressions.constant(literal);
            case SqlDynamicParam parameter -> validator.parameter(parameter.getIndex());
            default -> null;
          });
    }
    FunctionDef def = FunctionLibrary.find(function).def();
    return computed(strings.result(def, def.type().infer(types, constants)));
  }

  private static String variable(SqlCall call) {
    String name = Expressions.text(call.operand(0)).toLowerCase(Locale.ROOT);
    return name.substring(name.lastIndexOf('.') + 1);
  }

  private ColumnType userVariable(String name) {
    UserVariable variable = session.userVariable(name);
    ColumnType type =
        switch (variable.value()) {
          case String _ -> MySqlTypes.string(Integer.MAX_VALUE, DEFAULT);
          case byte[] _ -> MySqlTypes.binary(Integer.MAX_VALUE);
          case Long _ -> NumericTypes.bigint(variable.unsigned());
          case null, default -> valueType(variable.value());
        };
    return strings.userVariable(type, variable.collation());
  }

  private static ColumnType valueType(Object value) {
    return value == null ? MySqlTypes.string(255, DEFAULT) : ParameterType.of(value).columnType();
  }

  private RelDataType function(SqlCall call) {
    String name = Expressions.function(call);
    if (Expressions.isAggregate(call)) {
      return aggregate(name, call.getOperandList());
    }
    return switch (name) {
      case "IF" -> common(call.getOperandList().subList(1, 3), "if");
      case "IFNULL", "COALESCE" -> common(call.getOperandList(), name.toLowerCase(Locale.ROOT));
      case "NULLIF" -> computed(local(column(call.operand(0))));
      case "ISNULL" -> MySqlType.truth(false);
      case "MOD" -> arithmetic(call);
      case "DATE_ADD", "ADDDATE", "DATE_SUB", "SUBDATE" ->
          Expressions.isInterval(call.operand(1))
              ? shifted(call.operand(0), call.operand(1))
              : computed(TemporalTypes.shifted(column(call.operand(0)), MySqlTypes.BIGINT, "DAY"));
      case "TIMESTAMPADD" ->
          computed(
              TemporalTypes.shifted(
                  column(call.operand(2)),
                  column(call.operand(1)),
                  Expressions.text(call.operand(0))));
      default -> library(name, call.getOperandList());
    };
  }

  // Numbers and dates

  private RelDataType arithmetic(SqlCall call) {
    SqlNode left = call.operand(0);
    SqlNode right = call.operand(1);
    boolean sum = call.getKind() == SqlKind.PLUS;
    if (Expressions.isInterval(right) && (sum || call.getKind() == SqlKind.MINUS)) {
      return shifted(left, (SqlCall) right);
    }
    if (Expressions.isInterval(left) && sum) {
      return shifted(right, (SqlCall) left);
    }
    if (call.getKind() == SqlKind.DIVIDE) {
      return computed(quotient(number(left), number(right)));
    }
    SqlKind operator = call.getKind() == SqlKind.OTHER_FUNCTION ? SqlKind.MOD : call.getKind();
    ColumnType type = NumericTypes.result(operator, number(left), number(right));
    boolean signed =
        operator == SqlKind.MINUS
            && type.unsigned()
            && session.sqlMode(SqlMode.NO_UNSIGNED_SUBTRACTION);
    return computed(signed ? MySqlTypes.BIGINT : type);
  }

  private ColumnType quotient(ColumnType a, ColumnType b) {
    return NumericTypes.quotient(
        a, b, session.variable(Variables.DIV_PRECISION_INCREMENT).intValue());
  }

  /** The type of an operand in numeric context, where 0x41 is an integer. */
  private ColumnType number(SqlNode operand) {
    if (operand instanceof SqlLiteral literal && Expressions.constant(literal) instanceof byte[]) {
      return MySqlTypes.UNSIGNED_BIGINT;
    }
    return NumericTypes.operand(column(operand));
  }

  private ColumnType negated(SqlNode operand) {
    ColumnType type = NumericTypes.unaryOperand(column(operand));
    if (!MySqlTypes.isInteger(type)) {
      return type;
    }
    return type.unsigned() && !(operand instanceof SqlIdentifier)
        ? MySqlTypes.decimal(20, 0)
        : MySqlTypes.BIGINT;
  }

  private RelDataType shifted(SqlNode date, SqlCall interval) {
    return computed(
        TemporalTypes.shifted(
            column(date), column(interval.operand(0)), Expressions.text(interval.operand(1))));
  }

  // Strings, casts and choices

  private ColumnType cast(SqlCall call) {
    SqlDataTypeSpec spec = call.operand(1);
    ColumnType type = ((CastType) spec.getTypeNameSpec()).type();
    return CastType.isPlainString(type) ? strings.cast(column(call.operand(0)), type) : type;
  }

  private RelDataType collated(SqlCall call) {
    Collation collation = Collations.byName(Expressions.text(call.operand(1)));
    return MySqlTypes.of(
        strings.collate(column(call.operand(0)), collation), type(call.operand(0)).isNullable());
  }

  private RelDataType common(List<SqlNode> values, String operation) {
    // Reports conflicting collations under the name of this operation.
    Derivation.combine(values.stream().map(this::column).toList(), operation);
    RelDataType type = MySqlTypes.union(values.stream().map(this::type).toList());
    return MySqlTypes.of(strings.derived(local(MySqlTypes.columnType(type))), type.isNullable());
  }

  /** A computed TIMESTAMP is a DATETIME in the session's time zone. */
  private static ColumnType local(ColumnType type) {
    return type.kind() == TypeKind.TIMESTAMP
        ? MySqlTypes.temporal(TypeKind.DATETIME, type.scale())
        : NumericTypes.withoutZerofill(type);
  }

  // Aggregates

  private RelDataType window(WindowCall call) {
    List<SqlNode> arguments = call.arguments();
    return switch (call.function()) {
      case "ROW_NUMBER", "RANK", "DENSE_RANK", "NTILE" ->
          MySqlTypes.of(MySqlTypes.UNSIGNED_BIGINT, false);
      case "PERCENT_RANK", "CUME_DIST" -> MySqlTypes.of(MySqlTypes.DOUBLE, false);
      case "LAG", "LEAD", "FIRST_VALUE", "LAST_VALUE", "NTH_VALUE" ->
          arguments.size() == 3
              ? common(
                  List.of(arguments.getFirst(), arguments.getLast()),
                  call.function().toLowerCase(Locale.ROOT))
              : aggregate("ANY_VALUE", arguments);
      default -> aggregate(call.function(), arguments);
    };
  }

  private RelDataType aggregate(String name, List<SqlNode> operands) {
    if (name.startsWith("JSON_")) {
      return library("JSON_ARRAY", List.of());
    }
    if (name.equals("COUNT") || name.equals("GROUPING")) {
      return MySqlTypes.of(MySqlTypes.BIGINT, false);
    }
    List<SqlNode> arguments = operands.stream().filter(a -> !(a instanceof SqlNodeList)).toList();
    if (name.equals("GROUP_CONCAT")) {
      List<ColumnType> parts =
          arguments.stream()
              .filter(a -> a.getKind() != SqlKind.SEPARATOR)
              .map(this::column)
              .toList();
      return computed(
          strings.derived(Derivation.combine(parts, "group_concat").string(GROUP_CONCAT_LENGTH)));
    }
    return MySqlTypes.of(aggregate(name, arguments.get(0)), !name.startsWith("BIT_"));
  }

  private ColumnType aggregate(String name, SqlNode argument) {
    ColumnType type = column(argument);
    if (type.kind() == TypeKind.GEOMETRY
        && !name.equals("ANY_VALUE")
        && !name.equals("ST_COLLECT")) {
      throw SqlError.WRONG_ARGUMENTS.with(name.toLowerCase(Locale.ROOT));
    }
    ColumnType number = number(argument);
    boolean exact = number.kind() != TypeKind.DOUBLE;
    return switch (name) {
      case "SUM" ->
          exact
              ? NumericTypes.decimal(MySqlTypes.digits(number) + 22, MySqlTypes.scale(number))
              : number;
      case "AVG" -> quotient(number, MySqlTypes.BIGINT);

      case "BIT_AND", "BIT_OR", "BIT_XOR" ->
          MySqlTypes.isBinary(type) && !(argument instanceof SqlLiteral)
              ? MySqlTypes.binary(MySqlTypes.length(type))
              : MySqlTypes.UNSIGNED_BIGINT;
      case "ST_COLLECT" -> GeometryType.GEOMETRY.columnType();
      case "MIN", "MAX", "ANY_VALUE" -> NumericTypes.withoutZerofill(type);
      default -> MySqlTypes.DOUBLE;
    };
  }
}
