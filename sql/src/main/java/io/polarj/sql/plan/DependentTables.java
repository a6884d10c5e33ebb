package io.polarj.sql.plan;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.bind.rel.JsonTableRel;
import io.polarj.sql.bind.rel.LateralJoin;
import io.polarj.sql.bind.rel.Materialized;
import io.polarj.sql.bind.rel.RecursiveUnion;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.operator.join.LateralJoinNode;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.subquery.JsonTableNode;
import io.polarj.sql.operator.subquery.RecursiveNode;
import io.polarj.sql.operator.subquery.SharedRowsNode;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans the tables whose rows are computed from other rows: LATERAL, JSON_TABLE and recursion. */
final class DependentTables {
  private static final int EXPECTED_ITERATIONS = 10;

  private final LevelPlanner planner;

  DependentTables(LevelPlanner planner) {
    this.planner = planner;
  }

  Planned lateral(LateralJoin join, Request request) {
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    List<RexNode> leftOnly = new ArrayList<>();
    List<RexNode> above = new ArrayList<>();
    for (RexNode condition : request.conditions()) {
      References references = planner.compilation().references(condition);
      (references.movable() && references.fields().length() <= leftWidth ? leftOnly : above)
          .add(condition);
    }
    List<RexNode> on = Conditions.split(join.condition());
    RequiredFields needs =
        request
            .needs()
            .plus(planner.fields(above))
            .plus(planner.fields(on))
            .slice(0, leftWidth)
            .plus(
                References.freeVariables(join.getRight())
                    .getOrDefault(join.variable(), ImmutableBitSet.of()));
    boolean orderOnLeft = request.order().stream().allMatch(key -> key.field() < leftWidth);
    Planned left =
        planner.plan(
            join.getLeft(),
            new Request(
                needs,
                leftOnly,
                orderOnLeft ? request.order() : List.of(),
                Double.POSITIVE_INFINITY));
    Set<Integer> visible = new HashSet<>(planner.compilation().outer());
    visible.add(join.variable());
    Planned right =
        QueryPlanner.subQuery(
            planner.context(), join.getRight(), visible, Double.POSITIVE_INFINITY);
    double rows = left.rows() * Math.max(1, right.rows());
    PlanNode node =
        new LateralJoinNode(
            left.node(),
            right.node(),
            join.variable(),
            join.getRowType().getFieldCount(),
            planner.conjunction(on),
            join.outer(),
            rows);
    return planner.filtered(
        new Planned(
            node, rows, left.cost() + left.rows() * right.cost(), orderOnLeft && left.ordered()),
        above);
  }

  Planned jsonTable(JsonTableRel table, Request request) {
    Planned document = allFields(table.getInput());
    return unordered(
        new JsonTableNode(document.node(), type(table.getInput(), 0), table.definition()),
        document.cost(),
        request);
  }

  Planned materialized(Materialized rows, Request request) {
    Planned input = allFields(rows.getInput());
    PlanNode node =
        References.freeVariables(rows).isEmpty()
            ? new SharedRowsNode(input.node(), planner.context().newSlot())
            : input.node();
    return unordered(node, input.cost(), request);
  }

  Planned workingTable(RecursiveUnion.WorkingTable table, Request request) {
    return unordered(new RecursiveNode.WorkingScan(planner.context().slotOf(table)), 1, request);
  }

  Planned recursion(RecursiveUnion union, Request request) {
    Planned seed = allFields(union.getLeft());
    Planned step = allFields(union.getRight());
    int width = union.getRowType().getFieldCount();
    int[] computed = new int[width];
    Arrays.fill(computed, -1);
    PlanNode stored =
        new ProjectNode(
            step.node(),
            computed,
            IntStream.range(0, width).mapToObj(field -> stored(union, field)).toArray(Expr[]::new));
    RowOrder distinct =
        union.distinct()
            ? Orders.rowOrder(
                union.getRowType(),
                IntStream.range(0, width)
                    .mapToObj(field -> new Request.FieldOrder(field, false))
                    .toList())
            : null;
    return unordered(
        new RecursiveNode(
            seed.node(),
            stored,
            planner.context().slotOf(union.working()),
            distinct,
            seed.rows() + EXPECTED_ITERATIONS * step.rows()),
        seed.cost() + EXPECTED_ITERATIONS * step.cost(),
        request);
  }

  /** The seed alone decides the column types. Later values are converted as INSERT would. */
  private static Expr stored(RecursiveUnion union, int field) {
    ColumnType source = type(union.getRight(), field);
    ColumnDef column =
        ColumnDef.of(union.getRowType().getFieldNames().get(field), type(union, field), true);
    return (row, context) ->
        StoreConversion.toColumn(row[field], source, column, context.session(), 1, false);
  }

  private static ColumnType type(RelNode rel, int field) {
    return MySqlTypes.columnType(rel.getRowType().getFieldList().get(field).getType());
  }

  private Planned allFields(RelNode rel) {
    return planner.plan(
        rel,
        Request.of(
            RequiredFields.evaluated(ImmutableBitSet.range(rel.getRowType().getFieldCount()))));
  }

  private Planned unordered(PlanNode node, double cost, Request request) {
    return planner.filtered(
        new Planned(node, node.estimatedRows(), cost, false), request.conditions());
  }
}
