package io.polarj.sql.plan.join;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.operator.PlaceNode;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.order.PagedSortNode;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.FirstRows;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.analysis.UniqueKeys;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelFieldCollation.Direction;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Begins a join under ORDER BY and LIMIT with a sort of the table that has the sort keys. */
@NullMarked
final class SortedStart {
  /** A cheap join is not worth the risk of reading its first table again. */
  private static final double STARTUP_COST = 2000;

  private static final int SPARE_ROWS = 32;

  private SortedStart() {}

  /**
   * Null unless the input is a table with a primary key, which breaks ties. {@code share} is the
   * fraction of its rows that the join is expected to read.
   */
  static @Nullable PartialJoin of(
      JoinPlanner joins, int position, List<Request.FieldOrder> requested, double share) {
    JoinInput input = joins.graph().inputs().get(position);
    TableDef table = input.table();
    List<RexNode> conditions = joins.graph().newConditions(ImmutableBitSet.of(), position);
    if (table == null
        || !table.hasPrimaryKey()
        || !UniqueKeys.areUnique(input.rel(), ImmutableBitSet.of(table.rowKeyColumns()))
        || !conditions.stream().allMatch(LogicalRewrites::plain)) {
      return null;
    }
    List<Request.FieldOrder> order = new ArrayList<>();
    requested.forEach(key -> add(order, key.field() - input.offset(), key.descending()));
    for (int column : table.rowKeyColumns()) {
      add(order, column, false);
    }
    RequiredFields needs =
        joins
            .needs()
            .slice(input.offset(), input.width())
            .plus(ImmutableBitSet.of(order.stream().map(Request.FieldOrder::field).toList()));
    double rows = joins.alone(position).rows();
    long pageRows = (long) (2 * rows * share) + SPARE_ROWS;
    LevelPlanner planner = joins.planner();
    List<RexNode> own = Conditions.shift(conditions, -input.offset());
    Planned first =
        planner.plan(
            firstRows(Conditions.filter(input.rel(), own), order, pageRows), Request.of(needs));
    Planned all =
        planner.scan((TableScan) input.rel(), 0, input.width(), Request.of(needs).conditions(own));
    PlanNode node =
        new PlaceNode(
            new PagedSortNode(
                first.node(),
                all.node(),
                Orders.rowOrder(input.rel().getRowType(), order),
                pageRows),
            joins.width(),
            input.offset());
    double onRows = all.cost() + Orders.sortCost(rows, (double) pageRows);
    double cost = STARTUP_COST + Math.min(onRows, first.cost());
    Planned sorted = new Planned(node, rows, cost, true);
    return new PartialJoin(
        ImmutableBitSet.of(position), false, 0, Math.max(1, rows * share), cost, () -> sorted);
  }

  private static void add(List<Request.FieldOrder> order, int field, boolean descending) {
    if (order.stream().noneMatch(key -> key.field() == field)) {
      order.add(new Request.FieldOrder(field, descending));
    }
  }

  private static RelNode firstRows(RelNode rel, List<Request.FieldOrder> order, long count) {
    List<RelFieldCollation> keys =
        order.stream()
            .map(key ->
                new RelFieldCollation(
                    key.field(), key.descending() ? Direction.DESCENDING : Direction.ASCENDING))
            .toList();
    RexNode fetch =
        rel.getCluster()
            .getRexBuilder()
            .makeExactLiteral(BigDecimal.valueOf(count), MySqlTypes.of(MySqlTypes.BIGINT, false));
    return new FirstRows(rel, RelCollations.of(keys), null, fetch);
  }
}
