package io.polarj.sql.plan;

import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.ast.IndexHint;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.validate.PolarTable;
import java.util.List;

/** The indexes that a table's index hints leave to the planner. */
record IndexChoice(List<IndexHint> hints) {
  static IndexChoice of(PolarTable table) {
    for (IndexHint hint : table.indexHints()) {
      for (String name : hint.indexes()) {
        if (table.def().indexes().stream()
            .noneMatch(index -> index.name().equalsIgnoreCase(name))) {
          throw SqlError.KEY_DOES_NOT_EXIST.with(name, table.def().name());
        }
      }
    }
    return new IndexChoice(table.indexHints());
  }

  boolean allows(IndexDef index) {
    boolean restricted = false;
    boolean listed = false;
    for (IndexHint hint : hints) {
      if (hint.kind() != IndexHint.Kind.IGNORE) {
        restricted = true;
        listed |= hint.names(index.name());
      } else if (hint.names(index.name())) {
        return false;
      }
    }
    return listed || !restricted;
  }

  /** Whether a table scan is the last resort. */
  boolean forced() {
    return hints.stream().anyMatch(hint -> hint.kind() == IndexHint.Kind.FORCE);
  }
}
