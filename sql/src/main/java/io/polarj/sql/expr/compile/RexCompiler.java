package io.polarj.sql.expr.compile;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.LargeValues;
import io.polarj.sql.expr.Logic;
import io.polarj.sql.expr.MatchFunction;
import io.polarj.sql.expr.SharedOperand;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.builtin.LikePattern;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.expr.compare.Comparisons;
import io.polarj.sql.expr.convert.Casts;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.convert.OperandForm;
import io.polarj.sql.expr.convert.StringConversion;
import io.polarj.sql.expr.convert.TypedValue;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.function.Numbers;
import io.polarj.sql.expr.function.Operands;
import io.polarj.sql.expr.function.ProgramCalls;
import io.polarj.sql.expr.function.StatementConstant;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.expr.spatial.GeometryCast;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.value.type.MySqlType;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.avatica.util.ByteString;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.NlsString;

/**
 * Compiles Calcite row expressions to {@link Expr}s. Intermediate values are represented as {@link
 * Values} describes, and the root converts its result to the column type's representation.
 * Stateless and thread-safe.
 */
public final class RexCompiler {
  private final SubQueryCompiler subQueries;
  private final boolean inCondition;

  /** {@code subQueries} compiles each {@code RexSubQuery}, and may be null if there are none. */
  public RexCompiler(SubQueryCompiler subQueries) {
    this(subQueries, false);
  }

  private RexCompiler(SubQueryCompiler subQueries, boolean inCondition) {
    this.subQueries = subQueries;
    this.inCondition = inCondition;
  }

  /** A compiler for filters and keys. See {@link Volatility#STABLE_IN_CONDITIONS}. */
  public RexCompiler forConditions() {
    return new RexCompiler(subQueries, true);
  }

  /** Compiles an expression whose results have the Java class of its column type. */
  public Expr compile(RexNode node) {
    if (node instanceof RexInputRef reference) {
      return Operands.column(reference);
    }
    if (node instanceof RexFieldAccess access
        && access.getReferenceExpr() instanceof RexCorrelVariable) {
      return Operands.outer(access);
    }
    Expr expr = value(node);
    ColumnType type = MySqlTypes.columnType(node.getType());
    if (MySqlTypes.isUnsigned64(type)) {
      return (row, context) -> {
        Object value = expr.eval(row, context);
        return value == null ? null : (Object) Values.toBits(value);
      };
    }
    return switch (type.kind()) {
      case DECIMAL -> decimal(expr, type.scale());
      case FLOAT ->
          (row, context) -> {
            Object value = expr.eval(row, context);
            return value == null ? null : (Object) (float) Values.toDouble(value);
          };
      case TIMESTAMP -> (row, context) -> toUtc(expr.eval(row, context), context);
      default -> expr;
    };
  }

  /**
   * Compiles an expression whose results go to {@code StoreConversion}. Unsigned integers have
   * their numeric value, and timestamps are instants or in the session's time zone.
   */
  public Expr toStore(RexNode node) {
    Expr expr = Operands.instant(node, value(node));
    ColumnType type = MySqlTypes.columnType(node.getType());
    boolean hexLiteral = Coercion.isHexLiteral(node);
    Converter typed = (value, context) -> new TypedValue(value, type, hexLiteral);
    return hexLiteral || TypedValue.isNeeded(type) ? typed.applyTo(expr) : expr;
  }

  /**
   * The expression as an operand of a comparison, with a converter of its {@link ComparisonType}.
   */
  public Expr comparand(RexNode node, Converter converter) {
    return converter.applyTo(value(node));
  }

  /** Pads a number to the scale of its type. The further digits of a quotient are kept. */
  private static Expr decimal(Expr expr, int scale) {
    Converter padded =
        (value, context) -> {
          BigDecimal number = Values.toDecimal(value);
          return number.scale() < scale ? number.setScale(scale) : number;
        };
    return padded.applyTo(expr);
  }

  private static Object toUtc(Object value, EvalContext context) {
    LocalDateTime local = (LocalDateTime) value;
    return local == null ? null : Temporals.utc(local, context.settings().timeZone());
  }

  /** Compiles an expression whose results stay in the intermediate representation. */
  Expr value(RexNode node) {
    return switch (node) {
      case RexLiteral literal -> literal(literal);
      case RexInputRef reference -> input(Operands.column(reference), reference.getType());
      case RexDynamicParam parameter -> {
        int index = parameter.getIndex();
        yield (row, context) -> context.parameter(index);
      }
      case RexFieldAccess access -> input(Operands.outer(access), access.getType());
      case RexSubQuery subQuery -> subQuery(subQuery);
      case RexCall call when call.getOperator() instanceof ProgramOperator operator ->
          input(programCall(call, operator), call.getType());
      case RexCall call when call.getOperator() instanceof SharedOperand ->
          SharedOperand.compile(call, this::value);
      case RexCall call when OperandForm.isMarked(call) ->
          input(compile(call.getOperands().getFirst()), call.getType());
      case RexCall call -> call(call);
      default -> throw SqlError.INTERNAL.with("cannot compile " + node);
    };
  }

  private Expr programCall(RexCall call, ProgramOperator operator) {
    Expr expr =
        ProgramCalls.compile(operator, call.getOperands().stream().map(this::toStore).toList());
    return operator instanceof ProgramOperator.FunctionCall function && function.isCached()
        ? StatementConstant.shared(call, LargeValues.counted(expr))
        : LargeValues.counted(expr);
  }

  private Expr subQuery(RexSubQuery subQuery) {
    if (subQueries == null) {
      throw SqlError.NOT_SUPPORTED_YET.with("a subquery in this position");
    }
    return input(
        LargeValues.counted(subQueries.compile(subQuery, operands(subQuery))), subQuery.getType());
  }

  /** Converts a row value to the intermediate representation. */
  private static Expr input(Expr expr, RelDataType relType) {
    ColumnType type = MySqlTypes.columnType(relType);
    if (MySqlTypes.isUnsigned64(type)) {
      return (row, context) ->
          expr.eval(row, context) instanceof Long bits ? Values.unsigned(bits) : null;
    }
    return switch (type.kind()) {
      case FLOAT ->
          (row, context) ->
              expr.eval(row, context) instanceof Number number
                  ? (Object) number.doubleValue()
                  : null;
      case TIMESTAMP ->
          (row, context) ->
              expr.eval(row, context) instanceof LocalDateTime utc
                  ? Temporals.local(utc, context.settings().timeZone())
                  : null;
      default -> expr;
    };
  }

  private static Expr literal(RexLiteral literal) {
    Object value = literalValue(literal);
    return (row, context) -> value;
  }

  private static Object literalValue(RexLiteral literal) {
    return switch (literal.getValue4()) {
      case null -> null;
      case Boolean bool -> Truth.of(bool);
      case NlsString text -> text.getValue();
      case ByteString bytes -> bytes.getBytes();
      case BigDecimal number ->
          MySqlTypes.columnType(literal.getType()).kind() == TypeKind.DECIMAL
              ? number
              : MySqlTypes.columnType(literal.getType()).kind() == TypeKind.DOUBLE
                  ? (Object) number.doubleValue()
                  : Values.integer(number.toBigInteger());
      case Double number -> number;
      default -> throw SqlError.INTERNAL.with("cannot compile literal " + literal);
    };
  }

  /** The operands in the form that functions and {@link SubQueryCompiler} take. */
  public List<Expr> operands(RexCall call) {
    List<Expr> operands = new ArrayList<>(call.getOperands().size());
    for (RexNode operand : call.getOperands()) {
      operands.add(value(operand));
    }
    return operands;
  }

  private Expr call(RexCall call) {
    Expr expr = counted(call);
    return switch (Volatility.ofCall(call)) {
      case IMMUTABLE ->
          call.getOperands().stream().allMatch(RexLiteral.class::isInstance) ? folded(expr) : expr;
      case STABLE_IN_CONDITIONS ->
          inCondition && Volatility.isConstant(call) ? StatementConstant.shared(call, expr) : expr;
      case STABLE, VOLATILE -> expr;
    };
  }

  /** Compiles a call so that the strings and documents that it builds are counted. */
  private Expr counted(RexCall call) {
    List<Expr> operands = operands(call);
    cacheConstantGeometries(call, operands);
    if (call.getOperator().getName().startsWith("JSON_")
        || (call.isA(SqlKind.CAST) && isJson(call.getType()))) {
      operands.replaceAll(LargeValues::parsedAsJson);
      return LargeValues.counted(uncached(call, operands));
    }
    Expr expr = uncached(call, operands);
    return MySqlTypes.isString(MySqlTypes.columnType(call.getType()))
        ? LargeValues.counted(expr)
        : expr;
  }

  /** Parsing or computing a geometry costs much more than testing a row against it. */
  private void cacheConstantGeometries(RexCall call, List<Expr> operands) {
    for (int i = 0; i < operands.size(); i++) {
      if (call.getOperands().get(i) instanceof RexCall operand
          && operand.getType() instanceof MySqlType type
          && MySqlTypes.columnType(type).kind() == TypeKind.GEOMETRY
          && Volatility.isConstant(operand)
          && !Volatility.isConstant(call)) {
        Expr expr = operands.get(i);
        operands.set(
            i,
            inCondition
                ? StatementConstant.once(operand, expr)
                : StatementConstant.cacheIfConstant(operand, expr));
      }
    }
  }

  private static boolean isJson(RelDataType type) {
    return MySqlTypes.columnType(type).kind() == TypeKind.JSON;
  }

  /**
   * Folds an expression of literals to a constant, unless it fails, is slow or needs the session.
   */
  private static Expr folded(Expr expr) {
    try {
      Object value = expr.eval(new Object[0], new FoldingContext());
      return (row, context) -> value;
    } catch (RuntimeException e) {
      // Defer the error until the expression is evaluated, which may never happen.
      return expr;
    }
  }

  private Expr uncached(RexCall call, List<Expr> operands) {
    if (call.getOperator() instanceof MatchFunction match) {
      return match.compile(operands);
    }
    if (call.getOperator() instanceof MySqlFunction function) {
      return function(call, function, operands);
    }
    Expr first = operands.isEmpty() ? null : operands.get(0);
    return switch (call.getKind()) {
      case AND -> Logic.and(operands);
      case OR -> Logic.or(operands);
      case NOT -> Logic.not(first);
      case IS_NULL -> (row, context) -> Truth.of(first.eval(row, context) == null);
      case IS_NOT_NULL -> (row, context) -> Truth.of(first.eval(row, context) != null);
      case IS_TRUE -> (row, context) -> Truth.of(first.holds(row, context));
      case IS_NOT_TRUE -> (row, context) -> Truth.of(!first.holds(row, context));
      case IS_FALSE, IS_NOT_FALSE -> {
        boolean wanted = call.getKind() == SqlKind.IS_FALSE;
        yield (row, context) -> {
          Object value = first.eval(row, context);
          return Truth.of((value != null && !Truth.isTrue(value)) == wanted);
        };
      }
      case EQUALS,
          NOT_EQUALS,
          LESS_THAN,
          LESS_THAN_OR_EQUAL,
          GREATER_THAN,
          GREATER_THAN_OR_EQUAL,
          IS_NOT_DISTINCT_FROM,
          IS_DISTINCT_FROM ->
          Comparisons.operator(call, operands);
      case PLUS, MINUS, TIMES, DIVIDE, MOD -> Numbers.operator(call, operands);
      case MINUS_PREFIX -> Numbers.negation(call, operands);
      case CAST, SAFE_CAST, REINTERPRET -> cast(call, first);
      case CASE -> Logic.caseOf(operands);
      case COALESCE -> Logic.coalesce(operands);
      case LIKE -> LikePattern.OPERATOR.compile(call, operands);
      default -> throw SqlError.INTERNAL.with("cannot compile " + call.getOperator());
    };
  }

  private static Expr cast(RexCall call, Expr given) {
    if (call.getType().getSqlTypeName() == SqlTypeName.BOOLEAN) {
      return (row, context) -> {
        Object value = given.eval(row, context);
        return value == null ? null : Truth.of(Truth.isTrue(value));
      };
    }
    ColumnType type = MySqlTypes.columnType(call.getType());
    return GeometryCast.converts(type)
        ? GeometryCast.compile(call, given, type)
        : Casts.converter(call.getOperands().getFirst(), type).applyTo(given);
  }

  private static Expr function(RexCall call, MySqlFunction function, List<Expr> operands) {
    if (function == MySqlFunction.IN_LIST) {
      return Comparisons.in(call, operands);
    }
    Expr first = operands.isEmpty() ? null : operands.get(0);
    if (function == MySqlFunction.KEY_RANGES) {
      return (_, _) -> Truth.of(true);
    }
    if (function == MySqlFunction.TRUTH) {
      Expr number = Coercion.NUMBER.apply(call.getOperands().get(0), first);
      return (row, context) -> {
        Object value = number.eval(row, context);
        return value == null ? null : Truth.of(Truth.isTrue(value));
      };
    }
    if (function == MySqlFunction.COLLATE) {
      return StringConversion.implicit(
              MySqlTypes.columnType(call.getOperands().get(0).getType()),
              MySqlTypes.columnType(call.getType()).collation(),
              "convert")
          .applyTo(first);
    }
    ColumnType type = MySqlTypes.columnType(call.getType());
    if (function == MySqlFunction.BETWEEN_BOUND) {
      return ComparisonType.toBound(call.getOperands().get(0), type).applyTo(first);
    }
    if (function == MySqlFunction.AS_DECIMAL) {
      return decimal(Coercion.DECIMAL.apply(call.getOperands().get(0), first), type.scale());
    }
    if (function.def().implementation() instanceof CallCompiler compiler) {
      return compiler.compile(call, operands);
    }
    FunctionDef.Implementation implementation =
        (FunctionDef.Implementation) function.def().implementation();
    boolean strict = function.def().strict();
    Expr[] arguments = operands.toArray(new Expr[0]);

    return (row, context) -> {
      Object[] values = new Object[arguments.length];
      for (int i = 0; i < values.length; i++) {
        values[i] = arguments[i].eval(row, context);
        if (strict && values[i] == null) {
          return null;
        }
      }
      return implementation.apply(values, context);
    };
  }
}
