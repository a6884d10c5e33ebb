package io.polarj.sql.plan.access;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.range.SpatialKeys.Metric;
import io.polarj.sql.plan.range.SpatialKeys.Probe;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes the conditions that hold only for geometries near a known shape.
 *
 * @param field the indexed column
 * @param known the fields that have values before the table is read
 */
@NullMarked
record SpatialConditions(int field, ImmutableBitSet known, Compilation compilation) {
  /** Each is true only if both arguments are empty, or their bounding rectangles meet. */
  private static final Set<String> PREDICATES =
      Set.of(
          "MBRCONTAINS",
          "MBRCOVEREDBY",
          "MBRCOVERS",
          "MBREQUALS",
          "MBRINTERSECTS",
          "MBROVERLAPS",
          "MBRTOUCHES",
          "MBRWITHIN",
          "ST_CONTAINS",
          "ST_CROSSES",
          "ST_EQUALS",
          "ST_INTERSECTS",
          "ST_OVERLAPS",
          "ST_TOUCHES",
          "ST_WITHIN");

  /** A probe, which is compiled on demand, and the expressions that it evaluates. */
  record Call(List<RexNode> values, Supplier<Probe> probe) {}

  /** A distance, which is compiled on demand, and the expressions that it evaluates. */
  private record Limit(List<RexNode> values, Supplier<Expr> distance) {
    static final Limit ZERO = new Limit(List.of(), () -> (_, _) -> 0.0);
  }

  /** One of the calls holds whenever the condition does. Empty if there are no such calls. */
  List<Call> calls(RexNode condition) {
    if (!(condition instanceof RexCall call)) {
      return List.of();
    }
    List<RexNode> operands = call.getOperands();
    if (call.getOperator().equals(MySqlFunction.TRUTH)) {
      return calls(operands.getFirst());
    }
    return switch (call.getKind()) {
      case IS_TRUE -> calls(operands.getFirst());
      case AND ->
          operands.stream()
              .map(this::calls)
              .filter(calls -> !calls.isEmpty())
              .findFirst()
              .orElse(List.of());
      case OR -> {
        List<List<Call>> branches = operands.stream().map(this::calls).toList();
        yield branches.stream().anyMatch(List::isEmpty)
            ? List.of()
            : branches.stream().flatMap(List::stream).toList();
      }
      case EQUALS, LESS_THAN, LESS_THAN_OR_EQUAL, GREATER_THAN, GREATER_THAN_OR_EQUAL ->
          compared(operands.getFirst(), call.getKind(), operands.getLast())
              .or(() -> compared(operands.getLast(), call.getKind().reverse(), operands.getFirst()))
              .stream()
              .toList();
      default -> predicate(call, Limit.ZERO).stream().toList();
    };
  }

  private Optional<Call> compared(RexNode left, SqlKind comparison, RexNode right) {
    if (!(left instanceof RexCall call) || !isKnownNumber(right)) {
      return Optional.empty();
    }
    if (PREDICATES.contains(call.getOperator().getName())) {
      return predicate(
          call,
          limit(
              Limit.ZERO,
              right,
              (zero, value) -> holdsForFalse(comparison, value) ? Double.POSITIVE_INFINITY : zero));
    }
    return comparison == SqlKind.GREATER_THAN || comparison == SqlKind.GREATER_THAN_OR_EQUAL
        ? Optional.empty()
        : atMost(call, limit(Limit.ZERO, right, (_, value) -> value));
  }

  /** Whether a predicate that is false satisfies the comparison with this value. */
  private static boolean holdsForFalse(SqlKind comparison, double value) {
    return switch (comparison) {
      case EQUALS -> value == 0;
      case GREATER_THAN -> value < 0;
      case GREATER_THAN_OR_EQUAL -> value <= 0;
      default -> true;
    };
  }

  private Optional<Call> predicate(RexCall call, Limit limit) {
    return PREDICATES.contains(call.getOperator().getName())
        ? near(call, Metric.ST_DISTANCE, limit)
        : Optional.empty();
  }

  /** A distance with an upper limit. It may be multiplied or divided, as for another unit. */
  private Optional<Call> atMost(RexNode node, Limit limit) {
    if (!(node instanceof RexCall call)) {
      return Optional.empty();
    }
    List<RexNode> operands = call.getOperands();
    return switch (call.getOperator().getName()) {
      case "ST_DISTANCE" -> near(call, Metric.ST_DISTANCE, limit);
      case "ST_DISTANCE_SPHERE" -> near(call, Metric.ST_DISTANCE_SPHERE, limit);
      case "/" -> scaled(operands, limit, (distance, divisor) -> distance * divisor);
      case "*" ->
          scaled(operands, limit, (distance, factor) -> distance / factor)
              .or(() ->
                  scaled(operands.reversed(), limit, (distance, factor) -> distance / factor));
      default -> Optional.empty();
    };
  }

  private Optional<Call> scaled(List<RexNode> operands, Limit limit, DoubleBinaryOperator inverse) {
    return isKnownNumber(operands.getLast())
        ? atMost(
            operands.getFirst(),
            limit(
                limit,
                operands.getLast(),
                (distance, by) ->
                    by > 0 ? inverse.applyAsDouble(distance, by) : Double.POSITIVE_INFINITY))
        : Optional.empty();
  }

  /** Combines a limit with a number. The result is NULL if one of them is. */
  private Limit limit(Limit earlier, RexNode number, DoubleBinaryOperator combine) {
    return new Limit(
        Stream.concat(earlier.values.stream(), Stream.of(number)).toList(),
        () -> {
          Expr first = earlier.distance.get();
          Expr second = compile(number, Coercion.DOUBLE);
          return (row, context) ->
              first.eval(row, context) instanceof Double a
                      && second.eval(row, context) instanceof Double b
                  ? (Object) combine.applyAsDouble(a, b)
                  : null;
        });
  }

  private Optional<Call> near(RexCall call, Metric metric, Limit limit) {
    List<RexNode> others = new ArrayList<>(call.getOperands());
    int position = isColumn(others.getFirst()) ? 0 : 1;
    if (!isColumn(others.remove(position)) || !others.stream().allMatch(this::isKnown)) {
      return Optional.empty();
    }
    Coercion option = metric == Metric.ST_DISTANCE ? Coercion.TEXT : Coercion.DOUBLE;
    return Optional.of(
        new Call(
            Stream.concat(others.stream(), limit.values.stream()).toList(),
            () ->
                new Probe(
                    compile(others.getFirst(), Coercion.BYTES),
                    limit.distance.get(),
                    metric,
                    others.size() > 1 ? compile(others.getLast(), option) : null)));
  }

  private Expr compile(RexNode value, Coercion coercion) {
    return coercion.apply(value, compilation.compile(value));
  }

  private boolean isColumn(RexNode node) {
    return node instanceof RexInputRef column && column.getIndex() == field;
  }

  private boolean isKnown(RexNode value) {
    return compilation.references(value).movable()
        && known.contains(compilation.references(value).fields());
  }

  /** A text is compared with a number as a DOUBLE. Other types have rules of their own. */
  private boolean isKnownNumber(RexNode value) {
    ColumnType type = MySqlTypes.columnType(value.getType());
    return (MySqlTypes.isNumeric(type) || MySqlTypes.isText(type.kind())) && isKnown(value);
  }
}
