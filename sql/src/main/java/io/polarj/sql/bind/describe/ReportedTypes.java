package io.polarj.sql.bind.describe;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.bind.validate.MySqlValidator;
import io.polarj.sql.context.UserVariable;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.CastType;
import io.polarj.sql.parse.ast.WindowCall;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import io.polarj.sql.value.type.ReportedType;
import io.polarj.sql.value.type.ReportedType.Code;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlCase;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Describes the validated expressions of one statement. An expression without a rule is reported in
 * the type of its values, and so is one whose rule gives a type that cannot carry them.
 */
@NullMarked
public final class ReportedTypes {
  /** The type of a column of FROM as an operand, if the name refers to one. */
  public interface Columns extends Function<SqlIdentifier, Optional<ReportedType>> {}

  private final MySqlValidator validator;
  private final BindInputs session;
  private final IdentityHashMap<SqlNode, List<ReportedType>> queries = new IdentityHashMap<>(0);

  public ReportedTypes(MySqlValidator validator, BindInputs session) {
    this.validator = validator;
    this.session = session;
  }

  /** Notes the columns of a query as operands, for the expression or set operation around it. */
  public void remember(SqlNode query, List<ReportedType> columns) {
    queries.putIfAbsent(query, columns);
  }

  /** The columns of a set operation whose operands are known, and whose values have these types. */
  public List<ReportedType> ofSetOperation(SqlCall operation, List<ColumnType> values) {
    List<ReportedType> left = queries.getOrDefault(operation.operand(0), List.of());
    List<ReportedType> right = queries.getOrDefault(operation.operand(1), List.of());
    List<ReportedType> common = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      common.add(common(List.of(left.get(i), right.get(i)), values.get(i)));
    }
    remember(operation, common);
    return common.stream().map(ReportedType::asStored).toList();
  }

  public ReportedType common(List<ReportedType> choices, ColumnType values) {
    return CommonType.of(choices, collation(values)).carrying(values);
  }

  /** The subqueries of the expression must have been {@linkplain #remember remembered}. */
  public ReportedType of(SqlNode expression, Columns columns) {
    if (expression.getKind() == SqlKind.ROW || Expressions.isInterval(expression)) {
      return ReportedType.NULL;
    }
    ColumnType values = MySqlTypes.columnType(validator.typeOf(expression));
    ReportedType plain = ReportedType.ofValues(values);
    ReportedType refined =
        switch (expression) {
          case SqlLiteral literal -> literal(Expressions.constant(literal), plain);
          case SqlIdentifier name -> columns.apply(name).orElse(plain);
          case SqlCall query when Expressions.isQuery(query) ->
              queries.getOrDefault(query, List.of(plain)).getFirst();
          case SqlCase choice -> {
            List<SqlNode> results = new ArrayList<>(choice.getThenOperands());
            results.add(choice.getElseOperand());
            yield common(all(results, columns), values);
          }
          case SqlCall call when values == MySqlTypes.TRUTH && Expressions.function(call) == null ->
              plain;
          case SqlCall call when call.getKind() == SqlKind.CAST -> cast(call, values, columns);
          case SqlCall call when WindowCall.is(call) -> {
            WindowCall window = WindowCall.of(call);
            yield call(window.function(), window.arguments(), values, columns);
          }
          case SqlCall call when call.getOperator() instanceof ProgramOperator -> plain;
          case SqlCall call ->
              call(call.getOperator().getName(), call.getOperandList(), values, columns);
          default -> plain;
        };
    return refined.carrying(values);
  }

  private List<ReportedType> all(List<SqlNode> expressions, Columns columns) {
    List<ReportedType> types = new ArrayList<>(expressions.size());
    for (SqlNode expression : expressions) { // A stream would need several frames for each level.
      types.add(of(expression, columns));
    }
    return types;
  }

  private Collation collation(ColumnType values) {
    return MySqlTypes.isString(values)
        ? values.collation()
        : session.variable(CharsetVariables.COLLATION_CONNECTION);
  }

  private static ReportedType literal(@Nullable Object value, ReportedType plain) {
    return switch (value) {
      case Long number -> plain.withLength(number.toString().length() + (number < 0 ? 0 : 1));
      case byte[] bytes -> ReportedType.number(plain.code(), bytes.length, 0, true);
      case null, default -> plain;
    };
  }

  private ReportedType cast(SqlCall cast, ColumnType values, Columns columns) {
    ColumnType written = ((CastType) cast.<SqlDataTypeSpec>operand(1).getTypeNameSpec()).type();
    if (!CastType.isPlainString(written)) {
      return call("CAST", List.of(), values, columns);
    }
    return ReportedType.string(
        written.length() < 0
            ? of(cast.operand(0), columns).lengthAs(values.collation())
            : written.length(),
        values.collation());
  }

  private ReportedType call(
      String name, List<SqlNode> operands, ColumnType values, Columns columns) {
    List<SqlNode> arguments =
        operands.stream()
            .filter(a -> !(a instanceof SqlNodeList) && a.getKind() != SqlKind.SEPARATOR)
            .toList();
    List<@Nullable Object> constants = new ArrayList<>();
    for (SqlNode argument : arguments) {
      constants.add(constant(argument));
    }
    String upper = name.toUpperCase(Locale.ROOT);
    boolean described =
        !upper.equals("COUNT") && !upper.equals("DEFAULT") && !upper.equals("VALUES");
    return of(
        new Call(
            upper,
            described ? all(arguments, columns) : List.of(),
            constants,
            values,
            collation(values)));
  }

  /** The value of a literal or of a negative integer; otherwise null. */
  private static @Nullable Object constant(SqlNode argument) {
    if (argument instanceof SqlCall call && call.getKind() == SqlKind.MINUS_PREFIX) {
      return call.operand(0) instanceof SqlLiteral literal
              && constant(literal) instanceof Long number
          ? (Object) (-number)
          : null;
    }
    return argument instanceof SqlLiteral literal ? Expressions.constant(literal) : null;
  }

  /** LEAST and GREATEST compare documents as text, and return that. */
  private ReportedType extreme(Call call) {
    ReportedType common = CommonType.of(call.arguments(), collation(call.values()));
    return common.code() == Code.JSON
        ? call.string(ReportedType.MAX_LENGTH / 4).with(Code.VARCHAR)
        : common;
  }

  private ReportedType of(Call call) {
    List<ReportedType> arguments = call.arguments();
    return switch (call.name()) {
      case "COALESCE", "IFNULL" -> common(arguments, call.values());
      case "LEAST", "GREATEST" -> extreme(call);
      case "IF" -> common(arguments.subList(1, 3), call.values());
      case "LAG", "LEAD" ->
          common(
              call.count() == 3
                  ? List.of(call.first(), arguments.getLast())
                  : List.of(call.first()),
              call.values());
      case "MIN", "MAX", "FIRST_VALUE", "LAST_VALUE", "NTH_VALUE" -> call.first();
      case "NULLIF" ->
          call.first().isTemporal() || call.first().code() == Code.YEAR
              ? call.string(call.length(0)).withSign(call.first().unsigned())
              : call.first();
      case "NAME_CONST" -> arguments.getLast();
      case "@:=" -> assignment(call, arguments.getLast());
      case "@" -> variable(call, session.userVariable(String.valueOf(call.constants().getFirst())));
      case "GROUP_CONCAT" -> concatenation(call);
      case "CURTIME", "CURRENT_TIME", "UTC_TIME" -> // The time of day has no sign and two digits.
          call.unrefined().withLength(call.unrefined().length() - 2);
      case "ST_COLLECT" -> call.unrefined().asOperand().withLength(StringLengths.UNBOUNDED);
      case "DEFAULT", "VALUES" -> call.unrefined();
      default ->
          MySqlTypes.isNumeric(call.values())
              ? NumberSizes.of(call)
              : call.returnsString() ? StringLengths.of(call) : call.unrefined();
    };
  }

  /** A user variable holds a BIGINT, a DECIMAL, a DOUBLE or a string. */
  private static ReportedType assignment(Call call, ReportedType value) {
    return switch (value.code()) {
      case FLOAT, DOUBLE -> ReportedType.approximate(Code.DOUBLE, NumericTypes.FLOATING_SCALE);
      case DECIMAL -> ReportedType.decimal(value.digits(), value.decimals(), false);
      default -> value.isNumber() ? value.with(Code.BIGINT) : call.string(call.length(1));
    };
  }

  private static ReportedType variable(Call call, UserVariable variable) {
    return switch (call.values().kind()) {
      case DECIMAL -> ReportedType.decimal(ReportedType.MAX_PRECISION, MySqlTypes.MAX_SCALE, false);
      case BIGINT, DOUBLE -> NumberSizes.of(call);
      default ->
          variable.value() == null ? call.unrefined() : call.string(StringLengths.UNBOUNDED - 1);
    };
  }

  private ReportedType concatenation(Call call) {
    long limit = session.variable(Variables.GROUP_CONCAT_MAX_LEN);
    long characters =
        limit < 0 ? ReportedType.MAX_LENGTH : Math.min(limit, ReportedType.MAX_LENGTH);
    return characters <= ReportedType.MAX_BUFFERED_VARCHAR
        ? call.string(characters)
        : call.string(characters * call.collation().characterSet().maxBytes()).with(Code.LONG_BLOB);
  }
}
