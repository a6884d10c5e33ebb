package io.polarj.sql.plan.estimate;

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

  /** Notes that the operator's consumer stops early, so that it costs only {@code cost}. */
  public Planned stopsEarly(Planned planned, double cost) {
    if (cost < planned.cost()) {
      savings.put(planned.node(), planned.cost() - cost);
    }
    return planned;
  }

  /** The outer rows of a correlated subquery are unknown, so the largest row count stands in. */
  public double of(Planned root, Collection<SubQueryPlan> subQueries) {
    double own = of(root);
    double total = own;
    double outerRows =
        subQueries.isEmpty() ? 1 : Math.max(1, Math.min(own, largestRowCount(root.node())));
    for (SubQueryPlan subQuery : subQueries) {
      total += Math.min(outerRows * subQuery.perRowCost(), subQuery.materializedCost());
    }
    return total;
  }

  /** The cost of one run, without subqueries. */
  public double of(Planned planned) {
    return savings.isEmpty() ? planned.cost() : Math.max(1, planned.cost() - saved(planned.node()));
  }

  /** An operator's saving includes those of its inputs. */
  private double saved(PlanNode node) {
    Double own = savings.get(node);
    return own != null ? own : node.inputs().stream().mapToDouble(this::saved).sum();
  }

  private static double largestRowCount(PlanNode node) {
    return node.inputs().stream()
        .mapToDouble(QueryCost::largestRowCount)
        .reduce(node.estimatedRows(), Math::max);
  }
}
