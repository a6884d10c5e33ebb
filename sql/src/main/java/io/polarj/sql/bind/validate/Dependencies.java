package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.bind.validate.FromColumns.Column;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * The columns of FROM that are functionally dependent on some known expressions. Dependencies come
 * from equalities in WHERE and ON, from unique keys on NOT NULL columns, and from the queries of
 * derived tables.
 */
final class Dependencies {
  private final QueryScope scope;
  private final ExpressionSet known;
  private final Set<Column> determined = new HashSet<>();

  /** {@code where} may be null. */
  Dependencies(QueryScope scope, SqlNode where, List<SqlNode> known) {
    this.scope = scope;
    this.known = new ExpressionSet(known);
    known.stream().map(this::column).filter(Objects::nonNull).forEach(determined::add);
    int before;
    do {
      before = determined.size();
      if (where != null) {
        equalities(where, scope.from.items());
      }
      scope.from.conditions().forEach(this::join);
      scope.from.items().forEach(this::table);
    } while (determined.size() > before);
  }

  boolean determined(SqlNode expression) {
    return undetermined(expression).isEmpty();
  }

  /** The columns outside of aggregates that can give the expression several values. */
  List<Column> undetermined(SqlNode expression) {
    if (Expressions.isAggregate(expression) || known.contains(expression)) {
      return List.of();
    }
    Column column = column(expression);
    if (column != null) {
      return determined.contains(column) ? List.of() : List.of(column);
    }
    List<Column> columns = new ArrayList<>();
    for (SqlNode input : scope.inputs(expression)) {
      columns.addAll(undetermined(input));
    }
    return columns;
  }

  private Column column(SqlNode expression) {
    return expression instanceof SqlIdentifier id ? scope.from.find(id) : null;
  }

  /**
   * The equalities of an outer join hold only for matched rows. They apply once the columns that
   * the condition reads from the preserved side are determined, because all rows then match or none
   * does.
   */
  private void join(FromColumns.JoinCondition join) {
    if (undetermined(join.condition()).stream()
        .allMatch(column -> join.filtered().contains(column.item()))) {
      equalities(join.condition(), join.filtered());
      join.nested().forEach(this::join);
    }
  }

  private void equalities(SqlNode condition, List<FromColumns.Item> filtered) {
    List<SqlNode> operands = Expressions.children(condition);
    switch (condition.getKind()) {
      case AND -> operands.forEach(operand -> equalities(operand, filtered));
      case EQUALS -> equal(operands.get(0), operands.get(1), filtered);
      case IN -> {
        if (operands.get(1) instanceof SqlNodeList list && list.size() == 1) {
          equal(operands.get(0), list.get(0), filtered);
        }
      }
      default -> {}
    }
  }

  private void equal(SqlNode left, SqlNode right, List<FromColumns.Item> filtered) {
    if (left.getKind() == SqlKind.ROW && right.getKind() == SqlKind.ROW) {
      List<SqlNode> a = Expressions.children(left);
      List<SqlNode> b = Expressions.children(right);
      for (int i = 0; i < Math.min(a.size(), b.size()); i++) {
        equal(a.get(i), b.get(i), filtered);
      }
    } else if (determined(left) || determined(right)) {
      Stream.of(column(left), column(right))
          .filter(column -> column != null && filtered.contains(column.item()))
          .forEach(determined::add);
    }
  }

  private void table(FromColumns.Item item) {
    if (item.query() != null) {
      List<Integer> given =
          determined.stream()
              .filter(column -> column.item().equals(item))
              .map(Column::ordinal)
              .toList();
      item.query()
          .determinedColumns(ImmutableBitSet.of(given))
          .forEach(i -> determined.add(new Column(item, i)));
    } else if (item.table() != null
        && item.table().def().indexes().stream().anyMatch(index -> identifiesRow(item, index))) {
      determined.addAll(FromColumns.of(item).star());
    }
  }

  private boolean identifiesRow(FromColumns.Item item, IndexDef index) {
    return index.unique()
        && !index.columns().isEmpty()
        && index.columns().stream()
            .allMatch(part ->
                !item.table().def().columns().get(part.column()).nullable()
                    && determined.contains(new Column(item, part.column())));
  }
}
