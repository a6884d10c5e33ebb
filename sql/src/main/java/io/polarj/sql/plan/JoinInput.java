package io.polarj.sql.plan;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.ast.TableHints;
import io.polarj.sql.validate.PolarTable;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * An input of a join and its positions in the joined row.
 *
 * @param on the ON conditions of the optional side of an outer join; null for any other input
 */
record JoinInput(RelNode rel, int offset, List<RexNode> on) {
  int width() {
    return rel.getRowType().getFieldCount();
  }

  ImmutableBitSet fields() {
    return ImmutableBitSet.range(offset, offset + width());
  }

  boolean optional() {
    return on != null;
  }

  /** The stored table that the input is, or null. */
  TableDef table() {
    return definition(false);
  }

  /** The virtual table that the input is, or null. */
  TableDef virtualTable() {
    return definition(true);
  }

  private TableDef definition(boolean virtual) {
    PolarTable table =
        rel instanceof TableScan scan ? scan.getTable().unwrap(PolarTable.class) : null;
    return table != null && table.virtual() == virtual ? table.def() : null;
  }

  /** The hints of the input's tables. */
  Stream<TableHints> hints() {
    return Subtree.tables(rel).map(PolarTable::hints);
  }
}
