package io.polarj.sql.bind;

import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.bind.rel.Materialized;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.expr.SharedOperand;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil.InputFinder;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Marks where one SELECT calls the stored functions of its select list early, because MySQL fills a
 * temporary table there. The planner makes all other calls last.
 */
final class EarlyCalls {
  private final MySqlRexBuilder rex;
  private final SqlSelect select;
  private final FromResult from;
  private final List<RexNode> items;
  private final List<RelFieldCollation> order;

  /** {@code items} has the select list and then the other sort keys. This class may change it. */
  EarlyCalls(
      MySqlRexBuilder rex,
      SqlSelect select,
      FromResult from,
      List<RexNode> items,
      List<RelFieldCollation> order) {
    this.rex = rex;
    this.select = select;
    this.from = from;
    this.items = items;
    this.order = order;
  }

  /**
   * Makes the calls that read no aggregate for all groups, before HAVING, unless an index delivers
   * the groups in their final order. Their values are appended to the grouped row.
   */
  RelNode afterGrouping(RelNode grouped, List<RexNode> keys, Set<CorrelationId> correlations) {
    if (!StoredCalls.inAny(items)
        || keys.isEmpty()
        || Expressions.hasWindow(select.getSelectList())
        || (followIndex(keys) && isOrderedByKeys(keys.size()))) {
      return grouped;
    }
    List<RexNode> row = new ArrayList<>(rex.identityProjects(grouped.getRowType()));
    ImmutableBitSet aggregates = aggregateFields((Aggregate) grouped);
    items.replaceAll(item -> extractCalls(item, aggregates, row));
    List<RexNode> calls = row.subList(grouped.getRowType().getFieldCount(), row.size());
    boolean perInputRow =
        aggregates.isEmpty() && correlations.isEmpty() && Aggregate.isSimple((Aggregate) grouped);
    return new Materialized(
        perInputRow
            ? withCallsPerInputRow((Aggregate) grouped, calls)
            : LogicalProject.create(grouped, List.of(), row, (List<String>) null, correlations),
        ImmutableBitSet.range(keys.size()));
  }

  /**
   * Without aggregates, MySQL computes a result row for each input row and keeps a group's first.
   */
  private RelNode withCallsPerInputRow(Aggregate grouped, List<RexNode> calls) {
    RelNode input = grouped.getInput();
    List<AggregateCall> values = new ArrayList<>(grouped.getAggCallList());
    RexShuttle overInput =
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef field) {
            int value = field.getIndex() - grouped.getGroupCount();
            return rex.makeInputRef(
                input, value < 0 ? field.getIndex() : values.get(value).getArgList().getFirst());
          }
        };
    List<RexNode> row = new ArrayList<>(rex.identityProjects(input.getRowType()));
    for (RexNode call : calls) {
      values.add(AggregateScope.anyValue(row.size(), call.getType()));
      row.add(overInput.apply(call));
    }
    return LogicalAggregate.create(
        LogicalProject.create(input, List.of(), row, (List<String>) null, Set.of()),
        List.of(),
        grouped.getGroupSet(),
        null,
        values);
  }

  /** Moves the largest parts that call functions and read no aggregate to the end of the row. */
  private RexNode extractCalls(RexNode node, ImmutableBitSet aggregates, List<RexNode> row) {
    if (!StoredCalls.in(node)) {
      return node;
    }
    if (!InputFinder.bits(node).intersects(aggregates)) {
      row.add(node);
      return rex.makeInputRef(node.getType(), row.size() - 1);
    }
    RexCall call = (RexCall) node;
    if (call.getOperator() instanceof SharedOperand) {
      return call;
    }
    List<RexNode> operands = new ArrayList<>(call.getOperands());
    operands.replaceAll(operand -> extractCalls(operand, aggregates, row));
    return call.clone(call.getType(), operands);
  }

  /** ANY_VALUE stands for a column that is not a key. */
  private static ImmutableBitSet aggregateFields(Aggregate grouped) {
    List<AggregateCall> calls = grouped.getAggCallList();
    return ImmutableBitSet.of(
            IntStream.range(0, calls.size())
                .filter(i -> !calls.get(i).getAggregation().getName().equals("ANY_VALUE"))
                .toArray())
        .shift(grouped.getGroupCount());
  }

  /** The rows of window functions are complete before ORDER BY sorts them. */
  RelNode beforeSorting(RelNode projected) {
    return !order.isEmpty()
            && StoredCalls.inAny(items)
            && Expressions.hasWindow(select.getSelectList())
        ? new Materialized(projected, ImmutableBitSet.of())
        : projected;
  }

  /** Whether DISTINCT would only make the calls early, because a primary key is selected. */
  boolean distinctIsRedundant() {
    if (!StoredCalls.inAny(items) || from == null || from.sources().size() != 1) {
      return false;
    }
    Source source = from.sources().getFirst();
    return source.table() != null
        && source.table().def().hasPrimaryKey()
        && columns(items.subList(0, select.getSelectList().size()), source)
            .containsAll(prefix(source.table().def().primary(), Integer.MAX_VALUE));
  }

  private boolean followIndex(List<RexNode> keys) {
    return from != null
        && from.sources().stream()
            .filter(source -> source.table() != null)
            .anyMatch(source ->
                source.table().def().indexes().stream()
                    .filter(index -> index.columns().size() >= keys.size())
                    .anyMatch(index -> prefix(index, keys.size()).equals(columns(keys, source))));
  }

  private boolean isOrderedByKeys(int keyCount) {
    return order.stream()
        .map(key -> items.get(key.getFieldIndex()))
        .allMatch(key -> key instanceof RexInputRef field && field.getIndex() < keyCount);
  }

  private static Set<Integer> columns(List<RexNode> nodes, Source source) {
    return nodes.stream()
        .filter(RexInputRef.class::isInstance)
        .map(node -> ((RexInputRef) node).getIndex() - source.offset())
        .collect(Collectors.toSet());
  }

  private static Set<Integer> prefix(IndexDef index, int length) {
    return index.columns().stream()
        .limit(length)
        .map(IndexColumn::column)
        .collect(Collectors.toSet());
  }
}
