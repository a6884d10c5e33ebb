package io.polarj.sql.exec.statement;

import io.polarj.sql.bind.rel.ComputedTable;
import io.polarj.sql.bind.validate.PolarTable;
import java.util.Collection;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/** Counts the scans of one table in a statement, including its subqueries. Single-use. */
final class TableScans extends RexShuttle {
  private final PolarTable table;
  private final Set<RelNode> visited = new HashSet<>(0);
  private int found;

  private TableScans(PolarTable table) {
    this.table = table;
  }

  /** {@code source} may be null, and so may each expression. */
  static int of(PolarTable table, RelNode source, Collection<RexNode> expressions) {
    TableScans scans = new TableScans(table);
    if (source != null) {
      scans.count(source);
    }
    expressions.stream().filter(Objects::nonNull).forEach(node -> node.accept(scans));
    return scans.found;
  }

  private void count(RelNode rel) {
    if (rel instanceof TableScan scan && table.equals(scan.getTable().unwrap(PolarTable.class))) {
      found++;
    }
    if (rel instanceof ComputedTable computed && visited.add(computed.query())) {
      count(computed.query());
    }
    rel.accept(this);
    rel.getInputs().forEach(this::count);
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subQuery) {
    count(subQuery.rel);
    return super.visitSubQuery(subQuery);
  }
}
