package io.polarj.sql.bind;

import io.polarj.sql.bind.rel.ComputedTable;
import io.polarj.sql.bind.rel.SharedRows;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.bind.validate.ReusedWithItem;
import io.polarj.sql.bind.validate.ViewAlias;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.metadata.view.ViewDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets the references to one common table expression or view share work. Each reference has its own
 * copy of the query, so that the planner can merge it, and {@link SharedRows} in the costly parts.
 * Copies of copies multiply, so a query with too many becomes a {@link ComputedTable}.
 */
@NullMarked
final class ReusedTables {
  private final MergedColumns columns;

  /** The shared parts of each table's first reference. */
  private final Map<Object, List<RelNode>> firstParts = new HashMap<>(0);

  private final Map<Object, FromResult> computed = new HashMap<>(0);
  private int copies;

  ReusedTables(MergedColumns columns) {
    this.columns = columns;
  }

  /** The rows of a table that an earlier reference has found too large to bind again, or null. */
  @Nullable FromResult computed(Object table) {
    FromResult first = computed.get(table);
    if (first == null) {
      return null;
    }
    copies++;
    return replace(first, ((ComputedTable) first.rel()).again());
  }

  /**
   * Binds a reference. {@code ordered} keeps the ORDER BY, for rows that other references may read.
   */
  FromResult commonTable(
      ReusedWithItem table, Supplier<FromResult> own, Supplier<FromResult> ordered) {
    int before = copies++;
    FromResult result = own.get();
    if (isTooLarge(result, before)) {
      return computeOnce(table, result, ordered.get(), before);
    }
    if (Volatility.of(result.rel()) == Volatility.VOLATILE) {
      RelNode rows = ordered.get().rel();
      RelNode key = firstParts.computeIfAbsent(table, _ -> List.of(rows)).getFirst();
      return new FromResult(SharedRows.ofVolatile(rows, key, table.references()), result.sources());
    }
    return withSharedParts(table, table.references(), result);
  }

  /** Unlike a common table expression, a view need not have the same rows for all references. */
  FromResult view(
      ViewAlias alias, int references, Supplier<FromResult> own, Supplier<FromResult> ordered) {
    if (references < 2) {
      return own.get();
    }
    int before = copies++;
    FromResult result = own.get();
    if (alias.view().security() != ViewDefinition.Security.DEFINER
        || !Volatility.of(result.rel()).isFixed()) {
      return result;
    }
    return isTooLarge(result, before)
        ? computeOnce(alias.use(), result, ordered.get(), before)
        : withSharedParts(alias.use(), references, result);
  }

  private boolean isTooLarge(FromResult result, int copiesBefore) {
    return copies - copiesBefore > StatementLimits.MAX_COPIES
        && !StoredCalls.in(result.rel())
        && RelOptUtil.getVariablesUsed(result.rel()).isEmpty();
  }

  private FromResult computeOnce(
      Object table, FromResult reference, FromResult ordered, int copiesBefore) {
    RelNode rows = new ComputedTable(ordered.rel());
    copies = copiesBefore + 1;
    computed.put(table, replace(ordered, rows));
    return replace(reference, rows);
  }

  /** All references have the same parts in the same order. */
  private FromResult withSharedParts(Object table, int references, FromResult result) {
    if (StoredCalls.in(result.rel())) {
      return result;
    }
    List<RelNode> keys = firstParts.computeIfAbsent(table, _ -> new ArrayList<>());
    int[] next = {0};
    UnaryOperator<RelNode> share =
        part -> {
          if (next[0] == keys.size()) {
            keys.add(part);
          }
          return SharedRows.of(part, keys.get(next[0]++), references);
        };
    return replace(result, SharedRows.inCostlyParts(result.rel(), share));
  }

  private FromResult replace(FromResult result, RelNode rows) {
    columns.replaced(result.rel(), rows);
    return new FromResult(rows, result.sources());
  }
}
