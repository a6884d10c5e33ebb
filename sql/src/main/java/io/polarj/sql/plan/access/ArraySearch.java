package io.polarj.sql.plan.access;

import io.polarj.engine.schema.ArrayValues;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.expr.convert.ArrayElements;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.operator.KeyUse;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.RangeSize;
import io.polarj.sql.plan.range.ArrayKeys;
import io.polarj.sql.plan.range.KeyLayout;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/**
 * The lookups in a multi-valued index for MEMBER OF, JSON_CONTAINS, JSON_OVERLAPS, or an OR of
 * them. They only narrow the rows: the condition is still evaluated on each.
 *
 * @param others the ranges of the index's other columns, or null
 */
record ArraySearch(TableDef table, IndexDef index, List<Call> calls, IndexRanges others)
    implements IndexSearch {
  /** The share of a table that one call is assumed to find. */
  private static final double SELECTIVITY = 0.01;

  /** A function call with the indexed array and this value. */
  record Call(ArrayKeys.Test test, RexNode value) {}

  /** Recognizes the calls that one index serves. */
  record Finder(Predicate<RexNode> isArray, Predicate<RexNode> isKnown) {
    /** One of the calls holds whenever the condition does. Empty if there are no such calls. */
    List<Call> calls(RexNode condition) {
      if (!(condition instanceof RexCall call)) {
        return List.of();
      }
      List<RexNode> operands = call.getOperands();
      if (call.isA(SqlKind.OR)) {
        List<List<Call>> branches = operands.stream().map(this::calls).toList();
        return branches.contains(List.<Call>of())
            ? List.of()
            : branches.stream().flatMap(List::stream).toList();
      }
      if (call.getOperator().equals(MySqlFunction.TRUTH) || call.isA(SqlKind.IS_TRUE)) {
        return calls(operands.getFirst());
      }
      return switch (operands.size() == 2 ? call.getOperator().getName() : "") {
        case "MEMBER OF" -> call(ArrayKeys.Test.MEMBER_OF, operands.getLast(), operands.getFirst());
        case "JSON_CONTAINS" ->
            call(ArrayKeys.Test.JSON_CONTAINS, operands.getFirst(), operands.getLast());
        case "JSON_OVERLAPS" ->
            Stream.of(operands, operands.reversed())
                .flatMap(pair ->
                    call(ArrayKeys.Test.JSON_OVERLAPS, pair.getFirst(), pair.getLast()).stream())
                .toList();
        default -> List.of();
      };
    }

    private List<Call> call(ArrayKeys.Test test, RexNode array, RexNode value) {
      return isKnown.test(value) && isArray.test(array)
          ? List.of(new Call(test, value))
          : List.of();
    }
  }

  /** One search for each condition that the index serves. */
  static Stream<ArraySearch> in(
      AccessPaths.Goal goal, TableDef table, IndexDef index, Finder finder) {
    List<IndexColumn> parts = ArrayValues.storedParts(table, index);
    IndexDef rest =
        new IndexDef(index.id(), index.name(), false, true, parts.subList(1, parts.size()));
    IndexRanges others = new IndexRanges(new KeyLayout(table, rest), goal.plainTerms(), 0);
    return goal.conditions().stream()
        .map(finder::calls)
        .filter(calls -> !calls.isEmpty())
        .map(calls -> new ArraySearch(table, index, calls, others.keyed() ? others : null));
  }

  static int arrayColumn(TableDef table, IndexDef index) {
    return ArrayValues.storedParts(table, index).getFirst().column();
  }

  private boolean isLookup() {
    return others == null && calls.size() == 1 && calls.getFirst().test == ArrayKeys.Test.MEMBER_OF;
  }

  AccessPath path(AccessPaths.Goal goal, double tableRows, double rowCost) {
    double rows = tableRows * Math.min(1, SELECTIVITY * calls.size()) / (others == null ? 1 : 10);
    return new AccessPath(
        index,
        isLookup() ? AccessType.LOOKUP : AccessType.RANGE,
        null,
        List.of(),
        this,
        false,
        false,
        false,
        goal.plainTerms(),
        goal.conditions(),
        new RangeSize(rows, calls.size(), false),
        Math.max(0.1, rows),
        AccessPaths.DIVE_COST + rows * rowCost);
  }

  KeyPlan compile(Compilation compilation) {
    ColumnType element =
        TableExpressions.elementType(
            table.columns().get(arrayColumn(table, index)).generation().sql());
    return new ArrayKeys(
        new ArrayElements(element, index.name()),
        calls.stream()
            .map(call ->
                new ArrayKeys.Probe(
                    call.test,
                    compilation.compile(call.value),
                    MySqlTypes.columnType(call.value.getType())))
            .toList(),
        others == null ? null : others.compile(compilation));
  }

  KeyUse keyUse(Compilation compilation) {
    int source = compilation.peekable(calls.getFirst().value) ? KeyUse.CONSTANT : KeyUse.EXPRESSION;
    return new KeyUse(
        ArrayValues.storedParts(table, index).subList(0, 1),
        isLookup() ? List.of(source) : List.of());
  }
}
