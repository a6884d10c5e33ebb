package io.polarj.sql.operator;

import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import org.jspecify.annotations.NullMarked;

/** Reads the rows that an index finds by other means than ranges of keys. */
@NullMarked
public sealed interface SearchScan permits FullTextScan, VectorScan {
  RowCursor open(Execution execution, Table table, ReadMode mode);
}
