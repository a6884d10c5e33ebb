package io.polarj.sql.bind.rel;

import io.polarj.engine.schema.IndexColumn;
import io.polarj.sql.bind.validate.PolarTable;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Calls the stored functions of a select list as MySQL does when it copies the result to a
 * temporary table. LIMIT then applies to the copy, so it saves no call if the rows must be sorted,
 * and the rows that OFFSET skips are computed too.
 */
public final class BufferedResult {
  private BufferedResult() {}

  /** Returns the query itself unless it has a LIMIT, calls a stored function and does not group. */
  public static RelNode of(RelNode query) {
    if (query instanceof Project trimming && trimming.getInput() instanceof Sort sort) {
      RelNode input = of(sort);
      return input.equals(sort) ? query : query.copy(query.getTraitSet(), List.of(input));
    }
    if (!(query instanceof Sort sort && sort.fetch != null && StoredCalls.in(sort))) {
      return query;
    }
    RelNode list = sort.getInput();
    if (!(source(list) instanceof TableScan || source(list) instanceof Join)) {
      return query;
    }
    List<RelFieldCollation> keys = sort.getCollation().getFieldCollations();
    RelNode sorted =
        keys.isEmpty() ? list : LogicalSort.create(list, sort.getCollation(), null, null);
    // A UNION ALL of one input computes each row on demand, and keeps the calls below the limit.
    RelNode copied =
        keys.isEmpty() || followIndex(keys, list)
            ? LogicalUnion.create(List.of(sorted), true)
            : new Materialized(sorted, ImmutableBitSet.of());
    return LogicalSort.create(copied, RelCollations.EMPTY, sort.offset, sort.fetch);
  }

  private static RelNode source(RelNode rel) {
    return rel instanceof Project || rel instanceof Filter ? source(rel.getInput(0)) : rel;
  }

  private static boolean followIndex(List<RelFieldCollation> keys, RelNode list) {
    List<Integer> columns = keys.stream().map(key -> column(list, key.getFieldIndex())).toList();
    return source(list) instanceof TableScan scan
        && scan.getTable().unwrap(PolarTable.class).def().indexes().stream()
            .map(index -> index.columns().stream().map(IndexColumn::column).limit(keys.size()))
            .anyMatch(prefix -> prefix.toList().equals(columns));
  }

  /** The field of the source that a field passes on, or -1 if it is computed. */
  private static int column(RelNode rel, int field) {
    return switch (rel) {
      case Filter filter -> column(filter.getInput(), field);
      case Project project ->
          project.getProjects().get(field) instanceof RexInputRef input
              ? column(project.getInput(), input.getIndex())
              : -1;
      default -> field;
    };
  }
}
