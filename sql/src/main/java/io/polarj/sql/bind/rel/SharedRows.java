package io.polarj.sql.bind.rel;

import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;

/** Rows that a statement reads several times, and that can be computed once for all readers. */
public final class SharedRows extends SingleRel {
  private final RelNode key;
  private final int references;
  private final boolean repeatable;

  private SharedRows(RelNode input, RelNode key, int references, boolean repeatable) {
    super(input.getCluster(), input.getTraitSet(), input);
    this.key = key;
    this.references = references;
    this.repeatable = repeatable;
  }

  /** For references that must all see the same rows. {@code key} is the same for all of them. */
  public static SharedRows ofVolatile(RelNode query, RelNode key, int references) {
    return new SharedRows(query, key, references, false);
  }

  /** For a query that has the same rows whenever it runs. */
  public static SharedRows of(RelNode query, RelNode key, int references) {
    return new SharedRows(query, key, references, true);
  }

  /**
   * Offers {@code share} the largest parts of a query whose rows cost more than reading them. If it
   * returns a part unchanged, the parts within that one follow. The joins and filters of tables
   * remain outside, because each reader can search those by its own indexes.
   */
  public static RelNode inCostlyParts(RelNode query, UnaryOperator<RelNode> share) {
    if (query instanceof SharedRows) {
      return query;
    }
    RelNode shared = isCostly(query) ? share.apply(query) : query;
    if (shared != query) {
      return shared;
    }
    List<RelNode> inputs =
        query.getInputs().stream().map(input -> inCostlyParts(input, share)).toList();
    return inputs.equals(query.getInputs()) ? query : query.copy(query.getTraitSet(), inputs);
  }

  private static boolean isCostly(RelNode query) {
    return switch (query) {
      case Aggregate _, WindowRel _, RecursiveUnion _ -> true;
      case Sort sort -> sort.fetch != null || isCostly(sort.getInput());
      case SetOp operation -> !(operation instanceof Union && operation.all);
      case Project _, Filter _ -> isCostly(query.getInput(0));
      default -> false;
    };
  }

  /** Whether the query returns the groups of an aggregation. */
  public static boolean returnsGroups(RelNode query) {
    return query instanceof Aggregate
        || ((query instanceof Project || query instanceof Filter || query instanceof WindowRel)
            && returnsGroups(query.getInput(0)));
  }

  public RelNode key() {
    return key;
  }

  /** The number of places in the statement that read the rows. */
  public int references() {
    return references;
  }

  /** Whether a reader may compute the rows that it needs by itself. */
  public boolean repeatable() {
    return repeatable;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new SharedRows(sole(inputs), key, references, repeatable);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("key", key.getId());
  }
}
