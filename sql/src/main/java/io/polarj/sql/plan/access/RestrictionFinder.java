package io.polarj.sql.plan.access;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.plan.analysis.Disjunctions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.Restriction;
import io.polarj.sql.plan.estimate.SubQueryPlanner;
import io.polarj.sql.plan.range.KeyConversion;
import io.polarj.sql.value.type.MySqlTypeFactory;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;

/** Translates conditions into {@link Restriction}s on a table that is at an offset in the row. */
final class RestrictionFinder {
  private static final RexBuilder REX = new RexBuilder(new MySqlTypeFactory());

  /**
   * Deeper conditions become a {@link Cover}, because each level is analyzed again for those above.
   */
  private static final int MAX_DEPTH = 24;

  /** A flat OR of predicates that a condition implies, and a guess of the keys that it reads. */
  private record Cover(Restriction restriction, double keys) {}

  private final TableDef table;
  private final int offset;
  private final ImmutableBitSet known;
  private final Compilation compilation;
  private int depth;

  /** {@code known}: the fields of the row that have values before the table is read. */
  RestrictionFinder(TableDef table, int offset, ImmutableBitSet known, Compilation compilation) {
    this.table = table;
    this.offset = offset;
    this.known = known;
    this.compilation = compilation;
  }

  /** The terms of the conditions that restrict anything. */
  List<Term> terms(List<RexNode> conditions) {
    List<Term> terms = new ArrayList<>();
    for (RexNode condition : conditions) {
      Restriction restriction =
          isConstant(condition, true)
              ? new Restriction.Constant(condition)
              : condition instanceof RexSubQuery in ? inSubQuery(in) : ofCall(condition, false);
      if (!(restriction instanceof Restriction.Unknown)) {
        terms.add(new Term(condition, restriction));
      }
    }
    return terms;
  }

  /** A part of a condition is evaluated twice, for the ranges and for the filter. */
  private boolean isConstant(RexNode node, boolean allowSubQuery) {
    References references = compilation.references(node);
    return references.movable()
        && known.contains(references.fields())
        && ((allowSubQuery && !references.callsStoredFunction()) || References.canBeRepeated(node));
  }

  /** The rows for which the condition is true, or with {@code negated} false; never NULL. */
  private Restriction of(RexNode condition, boolean negated) {
    if (!isConstant(condition, false)) {
      return nested(() ->
          depth <= MAX_DEPTH
              ? ofCall(condition, negated)
              : Restriction.and(
                  List.of(cover(condition, negated).restriction, Restriction.unknown())));
    }
    return new Restriction.Constant(
        negated
            ? REX.makeCall(condition.getType(), SqlStdOperatorTable.NOT, List.of(condition))
            : condition);
  }

  private Restriction nested(Supplier<Restriction> analysis) {
    if (depth > MAX_DEPTH) {
      return Restriction.unknown();
    }
    depth++;
    Restriction restriction = analysis.get();
    depth--;
    return restriction;
  }

  /** Keeps only the narrowest operand of each AND, and visits each node once. */
  private Cover cover(RexNode condition, boolean negated) {
    if (condition.isA(SqlKind.NOT)) {
      return cover(((RexCall) condition).getOperands().getFirst(), !negated);
    }
    if (!condition.isA(SqlKind.AND) && !condition.isA(SqlKind.OR)) {
      Restriction predicate = ofCall(condition, negated);
      return new Cover(
          predicate,
          predicate.equals(Restriction.always())
              ? Double.POSITIVE_INFINITY
              : predicate.leaves().mapToDouble(this::keys).sum());
    }
    List<Cover> operands =
        ((RexCall) condition).getOperands().stream().map(each -> cover(each, negated)).toList();
    return condition.isA(SqlKind.AND) != negated
        ? Collections.min(operands, Comparator.comparingDouble(Cover::keys))
        : new Cover(
            Restriction.or(operands, Cover::restriction),
            operands.stream().mapToDouble(Cover::keys).sum());
  }

  /**
   * Any number of equalities ranks before a range, and a range before a column without an index.
   */
  private double keys(Restriction leaf) {
    if (!(leaf instanceof Restriction.OnColumn predicate)) {
      return Double.POSITIVE_INFINITY;
    }
    boolean indexed =
        table.indexes().stream()
            .flatMap(index -> index.columns().stream().limit(1))
            .anyMatch(part -> part.column() == predicate.column());
    return !indexed ? 1e12 : predicate.isEquality() ? 1 : 1e6;
  }

  private Restriction ofCall(RexNode condition, boolean negated) {
    if (!(condition instanceof RexCall call) || condition instanceof RexSubQuery) {
      return Restriction.unknown();
    }
    List<RexNode> operands = call.getOperands();
    if (call.getOperator().equals(MySqlFunction.IN_LIST)) {
      return in(operands.getFirst(), operands.subList(1, operands.size()), negated);
    }
    if (call.getOperator().equals(MySqlFunction.KEY_RANGES) && !negated) {
      return of(operands.getFirst(), false);
    }
    if (call.getOperator().equals(MySqlFunction.TRUTH)) {
      return nonZero(operands.getFirst(), negated);
    }
    return switch (call.getKind()) {
      case AND, OR ->
          connected(
              Disjunctions.flatten(call, call.getKind()),
              operand -> of(operand, negated),
              call.isA(SqlKind.AND) != negated);
      case NOT -> of(operands.getFirst(), !negated);
      case IS_TRUE, IS_FALSE -> truthTest(operands.getFirst(), call.isA(SqlKind.IS_TRUE), negated);
      case IS_NOT_TRUE, IS_NOT_FALSE ->
          truthTest(operands.getFirst(), call.isA(SqlKind.IS_NOT_TRUE), !negated);
      case IS_NULL, IS_NOT_NULL ->
          nullTest(operands.getFirst(), call.isA(SqlKind.IS_NULL) != negated);
      case EQUALS,
          NOT_EQUALS,
          LESS_THAN,
          LESS_THAN_OR_EQUAL,
          GREATER_THAN,
          GREATER_THAN_OR_EQUAL,
          IS_NOT_DISTINCT_FROM ->
          comparison(
              negated ? negation(call.getKind()) : call.getKind(),
              operands.get(0),
              operands.get(1));
      case LIKE -> negated ? Restriction.unknown() : like(operands);
      default -> Restriction.unknown();
    };
  }

  /** {@code condition IS value}, or with {@code negated} {@code condition IS NOT value}. */
  private Restriction truthTest(RexNode condition, boolean value, boolean negated) {
    return negated ? orNull(condition, value) : of(condition, !value);
  }

  /** Like {@link #of}, and also the rows for which the condition is NULL. */
  private Restriction orNull(RexNode condition, boolean negated) {
    if (!(condition instanceof RexCall call) || isConstant(condition, false)) {
      return orAnyNull(of(condition, negated), List.of(condition));
    }
    return switch (call.getKind()) {
      case AND, OR ->
          connected(
              Disjunctions.flatten(call, call.getKind()),
              operand -> nested(() -> orNull(operand, negated)),
              call.isA(SqlKind.AND) != negated);
      case NOT -> nested(() -> orNull(call.getOperands().getFirst(), !negated));
      case IS_TRUE,
          IS_FALSE,
          IS_NOT_TRUE,
          IS_NOT_FALSE,
          IS_NULL,
          IS_NOT_NULL,
          IS_NOT_DISTINCT_FROM ->
          of(call, negated);
      // A predicate is NULL only if an operand is, but an IN list can then still be true.
      default ->
          Restriction.and(
              List.of(orAnyNull(of(call, negated), call.getOperands()), Restriction.unknown()));
    };
  }

  private Restriction orAnyNull(Restriction restriction, List<RexNode> operands) {
    if (restriction instanceof Restriction.Unknown) {
      return restriction;
    }
    Restriction anyNull =
        Restriction.or(
            operands, operand -> of(REX.makeCall(SqlStdOperatorTable.IS_NULL, operand), false));
    return Restriction.or(List.of(restriction, anyNull), branch -> branch);
  }

  private static SqlKind negation(SqlKind comparison) {
    return comparison == SqlKind.IS_NOT_DISTINCT_FROM
        ? SqlKind.IS_DISTINCT_FROM
        : comparison.negateNullSafe();
  }

  private static <T> Restriction connected(
      List<T> sources, Function<T, Restriction> restrictionOf, boolean and) {
    return and
        ? Restriction.and(sources.stream().map(restrictionOf).toList())
        : Restriction.or(sources, restrictionOf);
  }

  private Restriction nullTest(RexNode operand, boolean isNull) {
    int column = column(operand);
    if (column < 0) {
      return Restriction.unknown();
    }
    if (table.columns().get(column).nullable()) {
      return new Restriction.NullTest(column, isNull);
    }
    return isNull ? Restriction.never() : Restriction.always();
  }

  /** An integer column as a condition, as in {@code WHERE NOT archived}. */
  private Restriction nonZero(RexNode operand, boolean negated) {
    return column(operand) >= 0 && MySqlTypes.isInteger(type(column(operand)))
        ? comparison(
            negated ? SqlKind.EQUALS : SqlKind.NOT_EQUALS,
            operand,
            REX.makeExactLiteral(BigDecimal.ZERO))
        : Restriction.unknown();
  }

  private Restriction comparison(SqlKind operator, RexNode left, RexNode right) {
    if (column(left) < 0) {
      return column(right) < 0
          ? Restriction.unknown()
          : comparison(operator.reverse(), right, left);
    }
    return isValue(right)
        ? comparison(column(left), operator, right, ComparisonType.of(left, right))
        : Restriction.unknown();
  }

  private Restriction comparison(int column, SqlKind operator, RexNode value, ComparisonType type) {
    boolean nullSafe =
        operator == SqlKind.IS_NOT_DISTINCT_FROM || operator == SqlKind.IS_DISTINCT_FROM;
    if (!nullSafe && MySqlTypes.isNull(value.getType())) {
      return Restriction.never();
    }
    KeyConversion conversion = new KeyConversion(type(column), type);
    Restriction.Operand operand = new Restriction.Operand(value, conversion);
    boolean equality = operator == SqlKind.EQUALS || operator == SqlKind.IS_NOT_DISTINCT_FROM;
    if (conversion.usable() && (equality || !conversion.onlyEqualities())) {
      return new Restriction.Comparison(column, operator, operand);
    }
    return operator == SqlKind.EQUALS && conversion.stricter()
        ? new Restriction.Like(column, operand, null, true)
        : Restriction.unknown();
  }

  private Restriction in(RexNode left, List<RexNode> items, boolean negated) {
    int column = column(left);
    if (column < 0) {
      return Restriction.unknown();
    }
    SqlKind operator = negated ? SqlKind.NOT_EQUALS : SqlKind.EQUALS;
    List<ComparisonType> types = ComparisonType.ofList(left, items);
    return connected(
        IntStream.range(0, items.size()).boxed().toList(),
        i ->
            isValue(items.get(i))
                ? comparison(column, operator, items.get(i), types.get(i))
                : Restriction.unknown(),
        negated);
  }

  private Restriction like(List<RexNode> operands) {
    int column = column(operands.getFirst());
    if (column < 0
        || !type(column).members().isEmpty()
        || !operands.stream().skip(1).allMatch(this::isValue)) {
      return Restriction.unknown();
    }
    RexNode pattern = operands.get(1);
    KeyConversion conversion =
        new KeyConversion(type(column), ComparisonType.of(operands.getFirst(), pattern));
    boolean text = conversion.comparison().domain() == ComparisonType.Domain.STRING;
    return text && (conversion.usable() || conversion.stricter())
        ? new Restriction.Like(
            column,
            new Restriction.Operand(pattern, conversion),
            operands.size() > 2 ? operands.get(2) : null,
            false)
        : Restriction.unknown();
  }

  private Restriction inSubQuery(RexSubQuery in) {
    int column =
        in.isA(SqlKind.IN) && in.getOperands().size() == 1
            ? column(in.getOperands().getFirst())
            : -1;
    if (column < 0 || !compilation.references(in).movable()) {
      return Restriction.unknown();
    }
    KeyConversion conversion =
        new KeyConversion(type(column), SubQueryPlanner.comparisons(in).getFirst());
    return conversion.usable()
        ? new Restriction.InSubQuery(column, new Restriction.Operand(in, conversion))
        : Restriction.unknown();
  }

  private ColumnType type(int column) {
    return table.columns().get(column).type();
  }

  /** The column of the table that the expression is, or -1. */
  private int column(RexNode node) {
    int column = node instanceof RexInputRef field ? field.getIndex() - offset : -1;
    return column >= 0 && column < table.columns().size() ? column : -1;
  }

  /** Assigning a fixed value has the same effect once as for each row. */
  private boolean isValue(RexNode node) {
    RexNode assigned = Volatility.assignedValue(node);
    if (assigned != null) {
      return compilation.references(assigned).fields().isEmpty() && isValue(assigned);
    }
    References references = compilation.references(node);
    return references.movable() && known.contains(references.fields());
  }
}
