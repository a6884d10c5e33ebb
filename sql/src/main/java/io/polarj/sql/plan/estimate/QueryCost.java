package io.polarj.sql.plan.estimate;

import io.polarj.sql.operator.Operator;
import io.polarj.sql.operator.PlanNode;
import java.util.Collection;
import java.util.IdentityHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates the work of one execution of a query, in rows of a table scan. {@link Planned#cost}
 * only ranks the alternatives for one operator: it covers all rows even below a LIMIT or EXISTS,
 * and omits the subqueries in expressions. One thread, one statement.
 */
@NullMarked
public final class QueryCost {
  private final IdentityHashMap<PlanNode, Double> savings = new IdentityHashMap<>(0);
  private final IdentityHashMap<PlanNode, Double> savingsOfBatches = new IdentityHashMap<>(0);

  /** Notes that the operator's consumer stops early, so that it costs only {@code cost}. */
  public Planned stopsEarly(Planned planned, double cost) {
    if (cost < planned.cost()) {
      savings.put(planned.node(), planned.cost() - cost);
    }
    return planned;
  }

  /** Notes that the operator runs on batches, and would have this {@link #work} on rows. */
  public Planned replacesRows(Planned planned, double workOnRows) {
    savingsOfBatches.put(planned.node(), Math.max(0, workOnRows - planned.cost()));
    return planned;
  }

  /** The outer rows of a correlated subquery are unknown, so the largest row count stands in. */
  public double work(Planned root, Collection<SubQueryPlan> subQueries) {
    double own = work(root);
    double total = own;
    double outerRows =
        subQueries.isEmpty() ? 1 : Math.max(1, Math.min(own, largestRowCount(root.node())));
    for (SubQueryPlan subQuery : subQueries) {
      total += Math.min(outerRows * subQuery.perRowCost(), subQuery.materializedCost());
    }
    return total;
  }

  /** Like {@link #work(Planned, Collection)}, but batches count with their own cost. */
  public double asPlanned(Planned root, Collection<SubQueryPlan> subQueries) {
    double total = work(root, subQueries) - saved(root.node(), savingsOfBatches);
    for (SubQueryPlan subQuery : subQueries) {
      if (subQuery.perRow() == null) {
        total -= saved(subQuery.materialized(), savingsOfBatches);
      }
    }
    return Math.max(of(root), total);
  }

  /** Like {@link #of}, but batches count as the rows that they replace. */
  public double work(Planned planned) {
    return of(planned) + saved(planned.node(), savingsOfBatches);
  }

  /** The cost of one run, without subqueries. */
  public double of(Planned planned) {
    return savings.isEmpty()
        ? planned.cost()
        : Math.max(1, planned.cost() - saved(planned.node(), savings));
  }

  /** An operator's saving includes those of its inputs. */
  private static double saved(PlanNode node, IdentityHashMap<PlanNode, Double> amounts) {
    Double own = amounts.isEmpty() ? (Double) 0.0 : amounts.get(node);
    return own != null
        ? own
        : node.inputs().stream().mapToDouble(input -> saved(input, amounts)).sum();
  }

  private static double largestRowCount(Operator node) {
    return node.shownInputs().stream()
        .mapToDouble(QueryCost::largestRowCount)
        .reduce(node.estimatedRows(), Math::max);
  }
}
