package io.polarj.sql.bind;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.rel.WindowRel;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.aggregate.MySqlAggregate;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.parse.ast.WindowCall;
import io.polarj.sql.parse.ast.WindowFrame;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ParameterType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexLocalRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Collects the window functions of one SELECT. Their results follow the grouped row, whose width is
 * known only after all clauses are bound. Until then, a local reference stands for each result.
 */
final class WindowScope implements ExpressionBinder.Hook {
  private record Pending(
      WindowCall window,
      RelDataType type,
      List<RexNode> arguments,
      List<Key> partition,
      List<Key> order,
      List<RexNode> offsets) {}

  private record Key(RexNode value, boolean descending) {}

  private final BindSession bind;
  private final AggregateScope grouping;
  private final ExpressionBinder input;
  private final List<Pending> pending = new ArrayList<>();
  private final List<RexNode> inputs = new ArrayList<>();
  private final Numbering<RexNode> inputFields = new Numbering<>(inputs);

  /** {@code grouping} is null in a query without aggregation. */
  WindowScope(BindSession bind, AggregateScope grouping, ExpressionBinder input) {
    this.bind = bind;
    this.grouping = grouping;
    this.input = input;
  }

  @Override
  public RexNode bind(SqlNode expression) {
    if (!WindowCall.is(expression)) {
      return grouping == null ? null : grouping.bind(expression);
    }
    WindowCall window = WindowCall.of(expression);
    RelDataType type = bind.validator.typeOf(expression);
    if (window.frame() != null && window.frame().rows()) {
      window.offsets().forEach(bind.validator.parameters()::counts);
    }
    Pending call =
        new Pending(
            window,
            type,
            arguments(window, type),
            keys(window.partition()),
            keys(window.order()),
            window.offsets().stream()
                .map(offset ->
                    input.bind(
                        Expressions.isInterval(offset) ? ((SqlCall) offset).operand(0) : offset))
                .toList());
    if (!call.offsets.stream().allMatch(Volatility::isConstant)) {
      throw SqlError.WINDOW_BOUND_NOT_CONSTANT.with(window.label());
    }
    if (call.offsets.stream().anyMatch(this::isNull)) {
      throw SqlError.WINDOW_FRAME_ILLEGAL.with(window.label());
    }
    pending.add(call);
    return new RexLocalRef(pending.size() - 1, type);
  }

  private boolean isNull(RexNode offset) {
    ParameterType bound =
        offset instanceof RexDynamicParam parameter
            ? bind.validator.parameter(parameter.getIndex())
            : null;
    return bound == null ? RexLiteral.isNullLiteral(offset) : bound.isNull();
  }

  private List<RexNode> arguments(WindowCall window, RelDataType type) {
    int count =
        switch (window.function()) {
          case "NTILE" -> 0;
          case "LAG", "LEAD", "NTH_VALUE" -> 1;
          default -> window.arguments().size();
        };
    if (count < window.arguments().size()) {
      bind.validator.parameters().counts(window.arguments().get(count));
    }
    List<RexNode> arguments = input.bindAll(window.arguments());
    if (count < arguments.size() && !Volatility.isConstant(arguments.get(count))) {
      throw SqlError.WRONG_ARGUMENTS.with(window.function().toLowerCase(Locale.ROOT));
    }
    if (arguments.size() == 3) { // LAG or LEAD with a default
      return List.of(
          aligned(arguments.get(0), type), arguments.get(1), aligned(arguments.get(2), type));
    }
    return AggregateScope.converted(
        bind.rex, AggregateScope.canonical(window.function()), arguments, type);
  }

  private RexNode aligned(RexNode value, RelDataType result) {
    ColumnType type = MySqlTypes.columnType(result);
    return MySqlTypes.isNull(value.getType())
            || ColumnAlignment.sameClass(MySqlTypes.columnType(value.getType()), type)
        ? value
        : bind.rex.align(value, type);
  }

  private List<Key> keys(List<SqlNode> written) {
    return Ordering.keys(written).stream()
        .map(key -> new Key(input.bind(key.expression()), key.descending()))
        .toList();
  }

  /**
   * Adds the windows above {@code rel}, and points the references in {@code projected} at their
   * results.
   */
  RelNode rel(RelNode rel, Set<CorrelationId> correlations, List<RexNode> projected) {
    if (pending.isEmpty()) {
      return rel;
    }
    inputs.addAll(bind.rex.identityProjects(rel.getRowType()));
    List<WindowRel.Call> calls = pending.stream().map(this::call).toList();
    Map<List<List<RelFieldCollation>>, List<Integer>> bySort = new LinkedHashMap<>();
    for (int i = 0; i < pending.size(); i++) {
      bySort
          .computeIfAbsent(
              List.of(collations(pending.get(i).partition), collations(pending.get(i).order)),
              _ -> new ArrayList<>())
          .add(i);
    }
    if (bySort.size() > StatementLimits.MAX_WINDOWS) {
      throw SqlError.TOO_MANY_WINDOWS.with(bySort.size(), StatementLimits.MAX_WINDOWS);
    }
    RelNode result =
        inputs.size() == rel.getRowType().getFieldCount()
            ? rel
            : LogicalProject.create(rel, List.of(), inputs, (List<String>) null, correlations);
    List<Integer> appended = new ArrayList<>();
    for (var sort : bySort.entrySet()) {
      result =
          new WindowRel(
              result,
              sort.getKey().get(0),
              sort.getKey().get(1),
              sort.getValue().stream().map(calls::get).toList());
      appended.addAll(sort.getValue());
    }
    Numbering<Integer> resultFields = new Numbering<>(appended);
    RexShuttle results =
        new RexShuttle() {
          @Override
          public RexNode visitLocalRef(RexLocalRef call) {
            return new RexInputRef(
                inputs.size() + resultFields.indexOf(call.getIndex()), call.getType());
          }
        };
    projected.replaceAll(expression -> expression.accept(results));
    return result;
  }

  /** Whether no window sorts the rows, although their order decides a result. */
  boolean followsInputOrder() {
    return pending.stream().allMatch(call -> call.partition.isEmpty() && call.order.isEmpty())
        && pending.stream()
            .map(call -> call.window)
            .anyMatch(call ->
                Expressions.WINDOW_FUNCTIONS.contains(call.function())
                    || (call.frame() != null && call.frame().rows()));
  }

  private List<RelFieldCollation> collations(List<Key> keys) {
    return keys.stream()
        .map(key -> QueryBinder.collation(field(key.value), key.descending))
        .toList();
  }

  private int field(RexNode value) {
    return inputFields.intern(value);
  }

  private WindowRel.Call call(Pending call) {
    AggregateCall function =
        AggregateCall.create(
            new MySqlAggregate(AggregateScope.canonical(call.window.function()), call.type, null),
            false,
            false,
            false,
            List.of(),
            call.arguments.stream().map(this::field).toList(),
            -1,
            null,
            RelCollations.EMPTY,
            call.type,
            null);
    WindowFrame frame = Objects.requireNonNullElse(call.window.frame(), WindowFrame.DEFAULT);
    RexNode key =
        frame.rows() || call.offsets.isEmpty() ? null : widened(call.order.getFirst().value);
    return new WindowRel.Call(
        function,
        call.window.label(),
        frame,
        bound(call, frame.start(), 0, key),
        bound(call, frame.end(), call.offsets.size() - 1, key),
        key == null ? -1 : field(key));
  }

  /** The key in a type that also holds the key plus or minus an offset. */
  private RexNode widened(RexNode key) {
    return bind.rex.coerce(
        key,
        switch (MySqlTypes.columnType(key.getType()).kind()) {
          case FLOAT, DOUBLE -> MySqlTypes.DOUBLE;
          case TIME -> MySqlTypes.temporal(TypeKind.TIME, 6);
          case DATE, DATETIME, TIMESTAMP -> MySqlTypes.temporal(TypeKind.DATETIME, 6);
          default -> MySqlTypes.decimal(65, MySqlTypes.MAX_SCALE);
        });
  }

  private int bound(Pending call, WindowFrame.Bound bound, int index, RexNode key) {
    if (!bound.hasOffset()) {
      return -1;
    }
    RexNode offset = call.offsets.get(index);
    if (key == null) {
      return field(offset);
    }
    ColumnType type = MySqlTypes.columnType(key.getType());
    boolean add = (bound == WindowFrame.Bound.FOLLOWING) != call.order.getFirst().descending;
    if (call.window.offsets().get(index) instanceof SqlCall interval) {
      return field(
          bind.rex.call(
              type,
              FunctionLibrary.find(add ? "DATE_ADD" : "DATE_SUB"),
              key,
              offset,
              bind.rex.constant(Expressions.text(interval.operand(1)))));
    }
    return field(
        bind.rex.call(
            type,
            add ? SqlStdOperatorTable.PLUS : SqlStdOperatorTable.MINUS,
            key,
            bind.rex.coerce(offset, type)));
  }
}
