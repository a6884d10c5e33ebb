package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.sql.bind.BoundAssignment;
import io.polarj.sql.exec.write.WriteTarget;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.plan.analysis.References;
import java.util.List;
import java.util.Set;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An UPDATE of a range of rows that decodes only the columns that it names, and writes only the
 * {@code assigned} ones.
 */
@NullMarked
record PartialUpdate(ScanNode source, int[] assigned) {
  /** Null if anything but the scan's condition and the SET list may read or change a column. */
  static @Nullable PartialUpdate of(
      PlanNode source, List<BoundAssignment> assignments, WriteTarget target, RowChange change) {
    if (!(source instanceof ScanNode scan)
        || scan.access().point()
        || change.actsOnUnchangedRows()
        || !target.checks().checks().isEmpty()
        || target.table().columns().stream().anyMatch(ColumnDef::onUpdateNow)) {
      return null;
    }
    ImmutableBitSet.Builder named = ImmutableBitSet.builder();
    for (BoundAssignment assignment : assignments) {
      References read =
          assignment.value() == null ? null : References.of(assignment.value(), Set.of());
      if (read == null || read.hasSubQuery()) {
        return null;
      }
      named.set(assignment.column());
      named.addAll(read.fields());
    }
    return new PartialUpdate(
        new ScanNode(scan.access().decodingOnly(named.build()::get)),
        assignments.stream().mapToInt(BoundAssignment::column).distinct().toArray());
  }
}
