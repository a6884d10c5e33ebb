package io.polarj.sql.plan;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.ComparisonType;
import io.polarj.sql.operator.KeyConversion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * A condition on one column that an index can answer: the column equals one of {@code values}, or
 * lies above or below at least one. {@code origin} is the condition it comes from, which need not
 * be evaluated again if {@code exact}.
 */
record Sarg(
    int column,
    Kind kind,
    List<Sarg.Value> values,
    boolean inclusive,
    RexNode origin,
    boolean exact) {
  /** An expression that the column is compared with. */
  record Value(RexNode node, KeyConversion conversion) {}

  /** What the column is to its values. */
  enum Kind {
    EQUAL,
    NULL_SAFE_EQUAL,
    /** The column equals a row of the subquery that is the {@code origin}. */
    IN_SUBQUERY,
    LOW,
    HIGH,
    NOT_NULL
  }

  /** The conditions on columns of a table that stands at an offset in the row. */
  static final class Finder {
    private record Restriction(int column, Kind kind) {}

    private static final String IN_LIST = "$IN";
    private final int offset;
    private final List<ColumnType> columns;
    private final ImmutableBitSet known;
    private final Set<Integer> outer;

    /** {@code known}: fields of the row that have values before the table is read. */
    Finder(int offset, List<ColumnType> columns, ImmutableBitSet known, Set<Integer> outer) {
      this.offset = offset;
      this.columns = columns;
      this.known = known;
      this.outer = outer;
    }

    List<Sarg> find(List<RexNode> conditions) {
      List<Sarg> found = new ArrayList<>();
      for (RexNode condition : conditions) {
        find(condition, condition, found);
      }
      // A path uses the first bound of a column, and one derived from an OR is usually the loosest.
      found.sort(Comparator.comparing(sarg -> sarg.origin.isA(SqlKind.OR)));
      return found;
    }

    private void find(RexNode node, RexNode origin, List<Sarg> found) {
      if (!(node instanceof RexCall call) || node instanceof RexSubQuery) {
        return;
      }
      List<RexNode> operands = call.getOperands();
      switch (call.getKind()) {
        case EQUALS,
            LESS_THAN,
            LESS_THAN_OR_EQUAL,
            GREATER_THAN,
            GREATER_THAN_OR_EQUAL,
            IS_NOT_DISTINCT_FROM -> {
          comparison(call.getKind(), operands.get(0), operands.get(1), origin, found);
          comparison(call.getKind().reverse(), operands.get(1), operands.get(0), origin, found);
        }

        case IS_NULL -> {
          int column = column(operands.get(0));
          if (column >= 0) {
            found.add(new Sarg(column, Kind.NULL_SAFE_EQUAL, List.of(), true, origin, true));
          }
        }
        case IS_NOT_NULL -> {
          int column = column(operands.get(0));
          if (column >= 0) {
            found.add(new Sarg(column, Kind.NOT_NULL, List.of(), false, origin, true));
          }
        }
        case IN -> in(operands.get(0), operands.subList(1, operands.size()), origin, found);
        case OR -> or(call, origin, found);
        default -> {
          if (call.getOperator().getName().equals(IN_LIST)) {
            in(operands.get(0), operands.subList(1, operands.size()), origin, found);
          }
        }
      }
    }

    /** Conditions {@code column IN (subquery)} that index lookups answer exactly. */
    List<Sarg> findSubQueries(List<RexNode> conditions) {
      List<Sarg> found = new ArrayList<>();
      for (RexNode condition : conditions) {
        if (condition instanceof RexSubQuery in
            && in.getKind() == SqlKind.IN
            && in.getOperands().size() == 1
            && column(in.getOperands().getFirst()) >= 0
            && References.of(in, outer).movable()) {
          int column = column(in.getOperands().getFirst());
          KeyConversion conversion =
              new KeyConversion(columns.get(column), SubQueries.comparisons(in).getFirst());
          if (conversion.usable() && conversion.exact()) {
            found.add(
                new Sarg(
                    column, Kind.IN_SUBQUERY, List.of(new Value(in, conversion)), true, in, true));
          }
        }
      }
      return found;
    }

    private void comparison(
        SqlKind kind, RexNode left, RexNode right, RexNode origin, List<Sarg> found) {
      int column = column(left);
      if (column < 0 || !value(right)) {
        return;
      }
      KeyConversion conversion =
          new KeyConversion(columns.get(column), ComparisonType.of(left, right));
      if (!conversion.usable()) {
        return;
      }
      Kind sarg =
          switch (kind) {
            case EQUALS -> Kind.EQUAL;
            case IS_NOT_DISTINCT_FROM -> Kind.NULL_SAFE_EQUAL;
            case LESS_THAN, LESS_THAN_OR_EQUAL -> Kind.HIGH;
            default -> Kind.LOW;
          };
      boolean inclusive =
          kind == SqlKind.LESS_THAN_OR_EQUAL || kind == SqlKind.GREATER_THAN_OR_EQUAL;
      found.add(
          new Sarg(
              column,
              sarg,
              List.of(new Value(right, conversion)),
              inclusive,
              origin,
              conversion.exact()));
    }

    private void in(RexNode left, List<RexNode> values, RexNode origin, List<Sarg> found) {
      int column = column(left);
      if (column < 0 || values.isEmpty()) {
        return;
      }
      boolean exact = true;
      List<ComparisonType> comparisons = ComparisonType.ofList(left, values);
      List<Value> items = new ArrayList<>();
      for (int i = 0; i < values.size(); i++) {
        KeyConversion conversion = new KeyConversion(columns.get(column), comparisons.get(i));
        if (!value(values.get(i)) || !conversion.usable()) {
          return;
        }
        exact &= conversion.exact();
        items.add(new Value(values.get(i), conversion));
      }
      found.add(new Sarg(column, Kind.EQUAL, items, true, origin, exact));
    }

    /**
     * Finds the columns that every branch restricts in the same way. The result is exact only for a
     * list of equalities, such as {@code a = 1 OR a IN (3, 4)}.
     */
    private void or(RexCall call, RexNode origin, List<Sarg> found) {
      Map<Restriction, List<Value>> common = null;
      boolean exact = origin == call;
      for (RexNode operand : call.getOperands()) {
        List<Sarg> inner = find(Disjunctions.flatten(operand, SqlKind.AND));
        exact &= !operand.isA(SqlKind.AND) && inner.size() == 1 && inner.getFirst().exact;
        Map<Restriction, List<Value>> branch = new LinkedHashMap<>();
        inner.stream()
            .filter(
                sarg -> sarg.kind == Kind.EQUAL || sarg.kind == Kind.LOW || sarg.kind == Kind.HIGH)
            .forEach(sarg ->
                branch.putIfAbsent(
                    new Restriction(sarg.column, sarg.kind), new ArrayList<>(sarg.values)));
        if (common == null) {
          common = branch;
        } else {
          common.keySet().retainAll(branch.keySet());
          common.forEach((restriction, values) -> values.addAll(branch.get(restriction)));
        }
        if (common.isEmpty()) {
          return;
        }
      }
      for (Map.Entry<Restriction, List<Value>> entry : common.entrySet()) {
        Kind kind = entry.getKey().kind;
        List<Value> values = List.copyOf(entry.getValue());
        if (kind == Kind.EQUAL || comparable(values)) {
          found.add(
              new Sarg(
                  entry.getKey().column, kind, values, true, origin, exact && kind == Kind.EQUAL));
        }
      }
    }

    /** Whether the converted values can be compared with each other. */
    private static boolean comparable(List<Value> values) {
      ComparisonType first = values.getFirst().conversion.comparison();
      return values.stream()
          .map(value -> value.conversion.comparison())
          .allMatch(type ->
              type.domain() == first.domain()
                  && type.collation() == first.collation()
                  && type.hashable());
    }

    private int column(RexNode node) {
      if (!(node instanceof RexInputRef ref)) {
        return -1;
      }
      int column = ref.getIndex() - offset;
      return column >= 0 && column < columns.size() ? column : -1;
    }

    private boolean value(RexNode node) {
      References references = References.of(node, outer);
      return references.movable() && known.contains(references.fields());
    }
  }
}
