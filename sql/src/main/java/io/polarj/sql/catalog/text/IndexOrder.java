package io.polarj.sql.catalog.text;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import java.util.Comparator;
import java.util.List;

/** The order in which MySQL lists a table's indexes and checks their uniqueness. */
public final class IndexOrder {
  private IndexOrder() {}

  public static Comparator<IndexDef> of(List<ColumnDef> columns) {
    return Comparator.comparingInt((IndexDef index) -> rank(index, columns))
        .thenComparing(index ->
            index.columns().stream().anyMatch(part -> columns.get(part.column()).virtual()));
  }

  private static int rank(IndexDef index, List<ColumnDef> columns) {
    if (index.primary()) {
      return 0;
    }
    if (!index.unique()) {
      return index.kind() == IndexKind.FULLTEXT ? 6 : 5;
    }
    boolean nullable =
        index.columns().stream().anyMatch(part -> columns.get(part.column()).nullable());
    boolean prefix = index.columns().stream().anyMatch(part -> part.prefixLength() > 0);
    return (nullable ? 3 : 1) + (prefix ? 1 : 0);
  }
}
