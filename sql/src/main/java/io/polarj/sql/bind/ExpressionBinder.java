package io.polarj.sql.bind;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.validate.ColumnName;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.bind.validate.MySqlValidator;
import io.polarj.sql.bind.validate.OuterExpression;
import io.polarj.sql.context.FunctionContext;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.SharedOperand;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.expr.vector.VectorFunctions;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.CastType;
import io.polarj.sql.parse.ast.MySqlOperators;
import io.polarj.sql.value.type.MySqlType;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlBetweenOperator;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlLikeOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;

/** Binds the expressions of one clause of a query. Not thread-safe. */
final class ExpressionBinder {
  /** Intercepts expressions whose meaning depends on the clause: aggregates and inserted values. */
  interface Hook {
    /** The bound expression, or null to leave it to the binder. */
    RexNode bind(SqlNode expression);
  }

  private final BindSession bind;
  private final RowScope scope;
  private final Hook hook;
  private final SubQueryBinder subQueries;
  private final FunctionBinder functions;
  private final ComparisonBinder comparisons;
  private final IdentityHashMap<SqlNode, RexNode> sharedOperands = new IdentityHashMap<>(0);

  /** Null unless the binder is {@link #remembering}. */
  private IdentityHashMap<SqlNode, RexNode> remembered;

  ExpressionBinder(BindSession bind, QueryBinder queries, RowScope scope) {
    this(bind, queries, scope, null);
  }

  ExpressionBinder(BindSession bind, QueryBinder queries, RowScope scope, Hook hook) {
    this.bind = bind;
    this.scope = scope;
    this.hook = hook;
    this.subQueries = new SubQueryBinder(queries, scope, this);
    this.comparisons = new ComparisonBinder(bind.rex, scope, this, subQueries);
    this.functions = new FunctionBinder(bind, this);
  }

  List<RexNode> bindAll(List<? extends SqlNode> expressions) {
    List<RexNode> bound = new ArrayList<>(expressions.size());
    for (SqlNode expression : expressions) {
      bound.add(bind(expression));
    }
    return bound;
  }

  /**
   * Binds a condition, with Calcite's BOOLEAN type. A JSON value is true unless it is the number 0.
   */
  RexNode condition(SqlNode expression) {
    RexNode value = bind(expression);
    return MySqlTypes.columnType(value.getType()).kind() == TypeKind.JSON
        ? bind.rex.truth(SqlStdOperatorTable.NOT_EQUALS, value, bind.rex.constant(0L))
        : truth(value);
  }

  /**
   * Binds a WHERE clause. Under sql_auto_is_null, one that only tests an AUTO_INCREMENT column for
   * NULL finds the last inserted row.
   */
  RexNode where(SqlNode expression) {
    if (bind.session.variable(Variables.SQL_AUTO_IS_NULL)
        && expression instanceof SqlCall test
        && (test.getKind() == SqlKind.IS_NULL || "ISNULL".equals(Expressions.function(test)))
        && test.operand(0) instanceof SqlIdentifier column) {
      RexNode value = bind(column);
      if (!value.getType().isNullable() && scope.isAutoIncrement(ColumnName.of(column))) {
        return bind.rex.truth(
            SqlStdOperatorTable.EQUALS,
            value,
            bind.rex.call(MySqlTypes.UNSIGNED_BIGINT, FunctionLibrary.find("LAST_INSERT_ID")));
      }
    }
    return condition(expression);
  }

  /** Binds the value that is assigned to a column. Returns null for DEFAULT. */
  RexNode assigned(SqlNode value, ColumnType column) {
    bind.validator.parameters().assigned(value, column);
    return value.getKind() == SqlKind.DEFAULT ? null : bind(value);
  }

  RexNode truth(RexNode node) {
    if (node.getType().getSqlTypeName() == SqlTypeName.BOOLEAN) {
      return node;
    }
    return bind.rex.truth(MySqlFunction.TRUTH, node);
  }

  /** A binder of the same row for a caller that binds each subexpression again. */
  ExpressionBinder remembering() {
    ExpressionBinder copy = new ExpressionBinder(bind, new QueryBinder(bind), scope, hook);
    copy.remembered = new IdentityHashMap<>();
    return copy;
  }

  RexNode bind(SqlNode expression) {
    bind.step();
    if (remembered == null || sharedOperands.containsKey(expression)) {
      return bindAnew(expression);
    }
    if (!remembered.containsKey(expression)) {
      remembered.put(expression, bindAnew(expression));
    }
    return remembered.get(expression);
  }

  private RexNode bindAnew(SqlNode expression) {
    if (sharedOperands.containsKey(expression)) {
      return sharedOperands.get(expression);
    }
    if (hook != null) {
      RexNode taken = hook.bind(expression);
      if (taken != null) {
        return taken;
      }
    }
    if (Expressions.isQuery(expression)) {
      return subQueries.scalar(expression);
    }
    if (expression instanceof SqlCall call) {
      bind.validator.parameters().visit(call);
    }
    bind.countNodes(1);
    return switch (expression) {
      case SqlLiteral e -> bind.rex.constant(Expressions.constant(e), bind.validator.typeOf(e));
      case SqlDynamicParam e -> bind.parameter(e.getIndex());
      case SqlIdentifier e -> scope.resolve(ColumnName.of(e));
      case OuterExpression e -> scope.resolve(e);
      case SqlCase e -> choice(e);
      case SqlCall e when e.getOperator().equals(MySqlOperators.CASE_MATCH) ->
          comparisons.caseMatch(e.operand(0), e.operand(1));
      case SqlCall e when MatchBinder.accepts(e) -> new MatchBinder(bind, scope, this).match(e);
      case SqlCall e when e.getOperator() instanceof ProgramOperator operator ->
          bind.rex.makeCall(operator, bindAll(e.getOperandList()));
      case SqlCall e when VectorFunctions.BY_INDEX.equals(Expressions.function(e)) ->
          new MatchBinder(bind, scope, this).distance(e);
      case SqlCall e -> call(e);
      default -> throw SqlError.OPERAND_COLUMNS.with(1);
    };
  }

  private RexNode call(SqlCall e) {
    return switch (e.getKind()) {
      case AND, OR -> logical(e);
      case NOT -> not(condition(e.operand(0)));
      case EQUALS,
          IS_NOT_DISTINCT_FROM,
          NOT_EQUALS,
          LESS_THAN,
          LESS_THAN_OR_EQUAL,
          GREATER_THAN,
          GREATER_THAN_OR_EQUAL ->
          comparison(e.getKind(), e.operand(0), e.operand(1));
      case LIKE -> like(e);
      case BETWEEN -> between(e);
      case IN -> in(e);
      case NOT_IN -> not(in(e));
      case SOME, ALL -> subQueries.quantified(e);
      case EXISTS -> subQueries.exists(e.operand(0));
      case IS_NULL, IS_NOT_NULL -> is(e.getKind(), bind(e.operand(0)));
      case IS_TRUE, IS_NOT_TRUE, IS_FALSE, IS_NOT_FALSE -> is(e.getKind(), condition(e.operand(0)));
      case PLUS, MINUS, TIMES, DIVIDE, MOD -> arithmetic(e);
      case MINUS_PREFIX ->
          bind.rex.call(bind.typeOf(e), SqlStdOperatorTable.UNARY_MINUS, bind(e.operand(0)));
      case CAST -> cast(e);
      case ROW -> throw SqlError.OPERAND_COLUMNS.with(1);
      case DEFAULT -> throw SqlError.NOT_SUPPORTED_YET.with("DEFAULT in an expression");
      default -> {
        if (Expressions.function(e) != null) {
          yield functions.call(e);
        }
        yield own(e);
      }
    };
  }

  /** Binds the MySQL operators that Calcite lacks. */
  private RexNode own(SqlCall e) {
    String name = e.getOperator().getName();
    if (e.getOperator() == MySqlOperators.DEFAULT_OF) {
      return columnDefault(e);
    }
    if (e.getOperator() == MySqlOperators.INSERTED_VALUE) {
      throw SqlError.NOT_SUPPORTED_YET.with("VALUES() outside of ON DUPLICATE KEY UPDATE");
    }
    return switch (name) {
      case "XOR" -> {
        RexNode left = condition(e.operand(0));
        yield bind.rex.truth(FunctionLibrary.find("XOR"), left, condition(e.operand(1)));
      }
      case "REGEXP" -> regexp(e);
      case "NOT REGEXP" -> not(regexp(e));
      case "DIV" -> {
        RexNode left = bind(e.operand(0));
        RexNode right = bind(e.operand(1));
        yield bind.rex.call(bind.typeOf(e), FunctionLibrary.find("DIV"), left, right);
      }
      case "|", "&", "^", "<<", ">>", "~", "||", "->" -> function(Expressions.libraryName(name), e);
      case "->>" ->
          bind.rex.call(
              bind.typeOf(e),
              FunctionLibrary.find("JSON_UNQUOTE"),
              bind.rex.makeCall(FunctionLibrary.find("JSON_EXTRACT"), bindAll(e.getOperandList())));
      case "BINARY" -> bind.rex.cast(bind(e.operand(0)), bind.typeOf(e));
      case "COLLATE" ->
          bind.rex.makeCall(
              bind.validator.typeOf(e), MySqlFunction.COLLATE, List.of(bind(e.operand(0))));
      case "@" -> functions.userVariable(e);
      case "@:=" -> {
        bind.assignedVariables.add(Expressions.text(e.operand(0)).toLowerCase(Locale.ROOT));
        RexNode variable = bind.rex.constant(Expressions.text(e.operand(0)));
        yield bind.rex.call(
            bind.typeOf(e), FunctionLibrary.find(name), variable, bind(e.operand(1)));
      }
      case "@@" -> functions.systemVariable(e);
      default -> throw SqlError.NOT_SUPPORTED_YET.with(name);
    };
  }

  private RexNode cast(SqlCall e) {
    ColumnType type = bind.typeOf(e);
    RexNode cast = bind.rex.cast(bind(e.operand(0)), type);
    long length = ((CastType) e.<SqlDataTypeSpec>operand(1).getTypeNameSpec()).type().length();
    return CastType.isPlainString(type) && length >= 0
        ? bind.rex.call(
            type, FunctionLibrary.find(MySqlFunction.CAST_LENGTH), cast, bind.rex.constant(length))
        : cast;
  }

  private RexNode columnDefault(SqlCall e) {
    MySqlValidator.DefaultSource source = bind.validator.defaultSource(e);
    if (source == null) {
      throw SqlError.NOT_SUPPORTED_YET.with("DEFAULT of anything but a column of a table in FROM");
    }
    ColumnDef column = source.table().columns().get(source.column());
    if (column.hasExpressionDefault()) {
      throw SqlError.DEFAULT_OF_EXPRESSION.with();
    }
    RexNode value =
        new DmlBinder(bind, new QueryBinder(bind)).defaultFunction(source.table(), source.column());
    return bind.rex.cast(value, column.type());
  }

  private RexNode regexp(SqlCall e) {
    RexNode value = bind(e.operand(0));
    return bind.rex.truth(FunctionLibrary.find("REGEXP_LIKE"), value, bind(e.operand(1)));
  }

  RexNode not(RexNode condition) {
    return bind.rex.truth(SqlStdOperatorTable.NOT, condition);
  }

  /** Binds a call to the named library function. */
  RexNode function(String name, SqlCall e) {
    if (FunctionContext.LOCK_FUNCTIONS.contains(name)) {
      bind.session.requirePrimary();
    }
    List<SqlNode> operands = name.equals("JSON_SEARCH") ? withEscape(e, 3) : e.getOperandList();
    return bind.rex.makeCall(
        bind.validator.typeOf(e), FunctionLibrary.find(name), bindAll(operands));
  }

  private RexNode logical(SqlCall e) {
    List<RexNode> operands = new ArrayList<>();
    flatten(e.getKind(), e, operands);
    return bind.rex.truth(
        e.getKind() == SqlKind.AND ? SqlStdOperatorTable.AND : SqlStdOperatorTable.OR, operands);
  }

  private void flatten(SqlKind kind, SqlNode e, List<RexNode> operands) {
    if (e.getKind() == kind) {
      ((SqlCall) e).getOperandList().forEach(operand -> flatten(kind, operand, operands));
    } else {
      operands.add(condition(e));
    }
  }

  RexNode arithmetic(SqlCall e) {
    SqlNode left = e.operand(0);
    SqlNode right = e.operand(1);
    boolean sum = e.getKind() == SqlKind.PLUS;
    if (Expressions.isInterval(right) && (sum || e.getKind() == SqlKind.MINUS)) {
      return functions.dateArithmetic(e, sum ? "DATE_ADD" : "DATE_SUB", left, (SqlCall) right);
    }
    if (Expressions.isInterval(left) && sum) {
      return functions.dateArithmetic(e, "DATE_ADD", right, (SqlCall) left);
    }
    SqlOperator operator =
        switch (e.getKind()) {
          case PLUS -> SqlStdOperatorTable.PLUS;
          case MINUS -> SqlStdOperatorTable.MINUS;
          case TIMES -> SqlStdOperatorTable.MULTIPLY;
          case DIVIDE -> SqlStdOperatorTable.DIVIDE;
          default -> SqlStdOperatorTable.MOD;
        };
    return bind.rex.call(bind.typeOf(e), operator, bind(left), bind(right));
  }

  RexNode comparison(SqlKind kind, SqlNode left, SqlNode right) {
    return comparisons.comparison(kind, left, right);
  }

  private RexNode like(SqlCall e) {
    RexNode like = bind.rex.truth(SqlStdOperatorTable.LIKE, bindAll(withEscape(e, 2)));
    return ((SqlLikeOperator) e.getOperator()).isNegated() ? not(like) : like;
  }

  /** The operands, with an empty escape character if it is omitted under NO_BACKSLASH_ESCAPES. */
  private List<SqlNode> withEscape(SqlCall e, int position) {
    List<SqlNode> operands = new ArrayList<>(e.getOperandList());
    if (operands.size() == position && !bind.session.escapesPatterns()) {
      operands.add(SqlLiteral.createCharString("", e.getParserPosition()));
    }
    return operands;
  }

  private RexNode between(SqlCall e) {
    RexNode both = withSharedOperand(List.of(e.operand(0)), () -> comparisons.between(e));
    return ((SqlBetweenOperator) e.getOperator()).isNegated() ? not(both) : both;
  }

  private RexNode choice(SqlCase e) {
    Supplier<RexNode> choice =
        () -> functions.caseOf(e, e.getWhenOperands(), e.getThenOperands(), e.getElseOperand());
    List<SqlNode> operandCopies = new ArrayList<>();
    for (SqlNode when : e.getWhenOperands()) {
      if (when instanceof SqlCall match && match.getOperator().equals(MySqlOperators.CASE_MATCH)) {
        operandCopies.add(match.operand(0));
      }
    }
    return operandCopies.size() > 1 ? withSharedOperand(operandCopies, choice) : choice.get();
  }

  /** Binds an expression that uses copies of one operand, which must be evaluated only once. */
  private RexNode withSharedOperand(List<SqlNode> copies, Supplier<RexNode> expression) {
    SqlNode operand = copies.getFirst();
    if (operand.getKind() == SqlKind.ROW || Expressions.isQuery(operand)) {
      return expression.get();
    }
    RexNode value = bind(operand);
    boolean varies = Volatility.of(value) == Volatility.VOLATILE;
    RexNode use =
        varies ? bind.rex.makeCall(value.getType(), SharedOperand.READ, List.of(value)) : value;
    copies.forEach(copy -> sharedOperands.put(copy, use));
    RexNode body = expression.get();
    copies.forEach(sharedOperands::remove);
    return varies
        ? bind.rex.makeCall(body.getType(), SharedOperand.DEFINE, List.of(value, body))
        : body;
  }

  private RexNode in(SqlCall e) {
    SqlNode value = e.operand(0);
    if (Expressions.isQuery(e.operand(1))) {
      return subQueries.in(value, e.operand(1));
    }
    return comparisons.in(value, ((SqlNodeList) e.operand(1)).getList());
  }

  RexNode is(SqlKind kind, RexNode operand) {
    SqlOperator operator =
        switch (kind) {
          case IS_TRUE -> SqlStdOperatorTable.IS_TRUE;
          case IS_NOT_TRUE -> SqlStdOperatorTable.IS_NOT_TRUE;
          case IS_FALSE -> SqlStdOperatorTable.IS_FALSE;
          case IS_NOT_FALSE -> SqlStdOperatorTable.IS_NOT_FALSE;
          case IS_NOT_NULL -> SqlStdOperatorTable.IS_NOT_NULL;
          default -> SqlStdOperatorTable.IS_NULL;
        };
    return bind.rex.makeCall(MySqlType.truth(false), operator, List.of(operand));
  }
}
