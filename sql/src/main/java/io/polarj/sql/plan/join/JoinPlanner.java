package io.polarj.sql.plan.join;

import io.polarj.sql.operator.PlaceNode;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Plans a tree of joins. Unless unique keys select a single row, it first finds the cheapest order
 * for all rows. If the rows are wanted in an order, or only a few of them, it compares that plan
 * with those that need no sort and can stop early. Single-use.
 */
public final class JoinPlanner {
  /** A plan that stops early reads everything if rows are rarer than estimated. */
  private static final double EARLY_STOP_MARGIN = 2;

  /** Descending an index, and reading a row. */
  private static final double LEAST_LOOKUP_COST = 3;

  /** Converting one row from a batch. */
  private static final double LEAST_ROW_COST = 0.5;

  /** The costs for the search. */
  private final class Costs implements JoinOrder.Model<PartialJoin> {
    @Override
    public PartialJoin extend(PartialJoin prefix, int input) {
      JoinStep step = step(input, prefix.joined());
      return prefix.extend(input, step, step.choose(prefix.rows()), 1);
    }

    @Override
    public double growth(ImmutableBitSet joined, int input) {
      return step(input, joined).growth();
    }

    @Override
    public double laterCost(PartialJoin prefix, int input) {
      return prefix.rows() + Math.min(alone(input).cost(), prefix.rows() * LEAST_LOOKUP_COST);
    }
  }

  private final LevelPlanner planner;
  private final Join join;
  private final Request request;
  private final JoinGraph graph;
  private final int width;
  private final RequiredFields needs;
  private final Planned[] alone;
  private final JoinFeedback feedback;
  private final BiFunction<ImmutableBitSet, Integer, JoinStep> steps;

  public JoinPlanner(LevelPlanner planner, Join join, Request request) {
    this.planner = planner;
    this.join = join;
    this.request = request;
    this.graph = new JoinGraph(planner.compilation(), join, request.conditions());
    this.width = join.getRowType().getFieldCount();
    this.needs = request.needs().plus(graph.fieldsOfConditions());
    this.alone = new Planned[graph.inputs().size()];
    this.feedback = new JoinFeedback(planner, graph);
    this.steps = graph.steps((joined, input) -> new JoinStep(this, input, joined));
  }

  JoinFeedback feedback() {
    return feedback;
  }

  LevelPlanner planner() {
    return planner;
  }

  JoinGraph graph() {
    return graph;
  }

  int width() {
    return width;
  }

  /** The fields that the join's conditions or its consumer read. */
  RequiredFields needs() {
    return needs;
  }

  public Planned plan() {
    PartialJoin constant = singleRow();
    if (constant != null && constant.joined().cardinality() == alone.length) {
      Planned row = constant.build();
      return planner.filtered(
          new Planned(row.node(), row.rows(), row.cost(), true), graph.afterJoin());
    }
    JoinOrder<PartialJoin> search = new JoinOrder<>(graph, new Costs(), graph.significantInputs());
    PartialJoin complete =
        search.cheapest(firstInputs().mapToObj(i -> start(i, alone(i), 1)).toList());
    double rowsRead = request.rowsRead() / Conditions.selectivity(graph.afterJoin());
    double share = Math.min(1, EARLY_STOP_MARGIN * rowsRead / complete.rows());
    double cost = complete.cost() + sortCost(complete.rows(), rowsRead);
    PartialJoin early = search.cheapest(streamingStarts(constant, share));
    boolean streams =
        early != null && early.cost() < cost && early.crossProducts() <= complete.crossProducts();
    Planned planned =
        new Planned(
            (streams ? early : complete).build().node(),
            complete.rows(),
            complete.cost(),
            streams && !request.order().isEmpty());
    Planned filtered = planner.filtered(planned, graph.afterJoin());
    return streams ? planner.context().queryCost().stopsEarly(filtered, early.cost()) : filtered;
  }

  private PartialJoin start(int input, Planned planned, double share) {
    return PartialJoin.start(input, hasAtMostOneRow(input), planned, share);
  }

  /** Whether that holds by construction, and not only by an estimate. */
  boolean hasAtMostOneRow(int input) {
    return graph.inputs().get(input).hasAtMostOneRow()
        || (alone(input).node() instanceof ScanNode scan && scan.access().point());
  }

  private double sortCost(double rows, double rowsRead) {
    return request.order().isEmpty() ? 0 : Orders.sortCost(rows, Math.min(rows, rowsRead));
  }

  private IntStream firstInputs() {
    return IntStream.range(0, alone.length).filter(i -> graph.mayFollow(ImmutableBitSet.of(), i));
  }

  /** The beginnings that deliver rows in the requested order, costed for a share of their rows. */
  private List<PartialJoin> streamingStarts(PartialJoin constant, double share) {
    List<PartialJoin> starts = new ArrayList<>();
    if (request.order().isEmpty() && share == 1) {
      return starts;
    }
    for (int i : firstInputs().toArray()) {
      List<Request.FieldOrder> order = orderOn(i, ImmutableBitSet.of());
      if (order != null && Subtree.allowsChoice(graph.inputs().get(i).rel())) {
        Planned first = order.isEmpty() ? alone(i) : plan(i, order, alone(i).rows() * share);
        if (order.isEmpty() || first.ordered()) {
          boolean streams = Subtree.joinsTables(graph.inputs().get(i).rel());
          starts.add(start(i, first, streams ? share : 1));
        } else if (share < 1 && maySortFirstTable()) {
          Optional.ofNullable(SortedStart.of(this, i, order, share)).ifPresent(starts::add);
        }
      }
    }
    if (constant != null && !request.order().isEmpty()) {
      addOrderedLookups(constant, share, starts);
    }
    return starts;
  }

  /** Only a sort compares the cost of such a plan with that of batches. */
  private boolean maySortFirstTable() {
    PlanContext context = planner.context();
    return context.isSortedPage(join) && context.rewrites() && context.feedback().isRepeatable();
  }

  /** The join of all tables of which unique keys select at most one row, or null. */
  private PartialJoin singleRow() {
    PartialJoin partial =
        firstInputs()
            .filter(i -> alone(i).node() instanceof ScanNode scan && scan.access().point())
            .mapToObj(i -> start(i, alone(i), 1))
            .findFirst()
            .orElse(null);
    for (int i = 0; partial != null && i < alone.length; i++) {
      if (graph.mayFollow(partial.joined(), i)) {
        JoinStep step = step(i, partial.joined());
        JoinStep.Lookup lookup = step.choose(1);
        if (lookup != null && lookup.single()) {
          partial = partial.extend(i, step, lookup, 1);
          i = -1;
        }
      }
    }
    return partial;
  }

  /** After a single row, the next table's index decides the order. */
  private void addOrderedLookups(PartialJoin constant, double share, List<PartialJoin> starts) {
    ImmutableBitSet fixed = graph.fields(constant.joined());
    if (request.order().stream().allMatch(key -> fixed.get(key.field()))) {
      starts.add(constant);
      return;
    }
    for (int i = 0; i < alone.length; i++) {
      List<Request.FieldOrder> order = orderOn(i, fixed);
      if (order != null && graph.mayFollow(constant.joined(), i)) {
        JoinStep step = step(i, constant.joined());
        JoinStep.Lookup lookup = step.indexLookup(order, step.rows(1) * share);
        if (lookup != null) {
          starts.add(constant.extend(i, step, lookup, share));
        }
      }
    }
  }

  /** The requested order, without the fixed fields, in fields of the input; or null. */
  private List<Request.FieldOrder> orderOn(int input, ImmutableBitSet fixed) {
    ImmutableBitSet fields = graph.inputs().get(input).fields();
    List<Request.FieldOrder> order = new ArrayList<>();
    for (Request.FieldOrder key : request.order()) {
      if (!fixed.get(key.field())) {
        OptionalInt own = graph.equalColumns().equalField(key.field(), fields);
        if (own.isEmpty()) {
          return null;
        }
        order.add(new Request.FieldOrder(own.getAsInt(), key.descending()));
      }
    }
    return order;
  }

  private JoinStep step(int input, ImmutableBitSet joined) {
    planner.context().step();
    return steps.apply(joined, input);
  }

  /** The plan for all rows of an input that satisfy its own conditions. */
  Planned alone(int input) {
    if (alone[input] == null) {
      alone[input] = plan(input, List.of(), Double.POSITIVE_INFINITY);
    }
    return alone[input];
  }

  private Planned plan(int position, List<Request.FieldOrder> order, double rowsRead) {
    Planned planned = estimated(position, order, rowsRead);
    double rows = feedback.rows(position, planned.rows());
    return rows == planned.rows()
        ? planned
        : new Planned(
            planned.node(),
            rows,
            Math.max(planned.cost(), rows * LEAST_ROW_COST),
            planned.ordered());
  }

  private Planned estimated(int position, List<Request.FieldOrder> order, double rowsRead) {
    JoinInput input = graph.inputs().get(position);
    List<RexNode> conditions =
        input.optional()
            ? input.on().stream().filter(on -> readsOnly(on, input.fields())).toList()
            : graph.newConditions(ImmutableBitSet.of(), position);
    int offset = input.offset();
    if (input.rel() instanceof TableScan scan) {
      return planner.scan(scan, offset, width, new Request(needs, conditions, order, rowsRead));
    }
    Planned planned =
        planner.plan(
            input.rel(),
            new Request(
                needs.slice(offset, input.width()),
                Conditions.shift(conditions, -offset),
                order.stream()
                    .map(key -> new Request.FieldOrder(key.field() - offset, key.descending()))
                    .toList(),
                rowsRead));
    return new Planned(
        new PlaceNode(planned.node(), width, offset),
        planned.rows(),
        planned.cost(),
        planned.ordered());
  }

  /** Whether the expression is movable and reads some of these fields, but no others. */
  boolean readsOnly(RexNode node, ImmutableBitSet fields) {
    References references = planner.compilation().references(node);
    return references.movable()
        && !references.fields().isEmpty()
        && fields.contains(references.fields());
  }
}
